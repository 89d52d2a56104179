#include "sim/store/real/etcd_requests.h"

#include <gtest/gtest.h>

#include <string>
#include <variant>

namespace paxosstore::sim::real {
namespace {

using model::Reply;

model::Command Parse(std::vector<std::string> argv) {
  return std::get<model::Command>(model::ParseCommand(std::move(argv)));
}

const std::string kPutFive = R"(success { request_put { key: "k" value: "5" } })";
const std::string kDelete = R"(success { request_delete_range { key: "k" } })";

std::string Unchanged(int64_t revision) {
  return R"(compare { target: MOD key: "k" mod_revision: )" + std::to_string(revision) + " } ";
}

TEST(EtcdRequests, AKeyIsReadFromTheAnswer) {
  EXPECT_EQ(RangeRequest(Parse({"GET", "k"})).key(), "k");
  etcd::RangeResponse answer;
  EXPECT_EQ(KeyIn(answer).revision, 0);
  answer.add_kvs()->set_mod_revision(7);
  EXPECT_EQ(KeyIn(answer).revision, 7);
  EXPECT_EQ(KeyIn(answer).value, "");
  answer.mutable_kvs(0)->set_value("5");
  EXPECT_EQ(KeyIn(answer).value, "5");
}

TEST(EtcdRequests, ASetIsWrittenWithoutAskingFirst) {
  EXPECT_FALSE(ReadsFirst(Parse({"SET", "k", "5"})));
  const EtcdStep step = StepOf(Parse({"SET", "k", "5"}), std::nullopt);
  EXPECT_EQ(step.reply, Reply::Ok());
  EXPECT_EQ(step.transaction.value().ShortDebugString(), kPutFive);
}

TEST(EtcdRequests, WhatDependsOnTheKeyIsWrittenOnlyIfItHasNotChanged) {
  const struct {
    std::vector<std::string> argv;
    EtcdKey key;
    Reply reply;
    std::string writes;  // empty: nothing
  } cases[] = {
      {{"GET", "k"}, {}, Reply::Null(), {}},
      {{"GET", "k"}, {3, "4"}, Reply::Bulk("4"), {}},
      {{"EXISTS", "k"}, {3, ""}, Reply::Integer(1), {}},
      {{"STRLEN", "k"}, {3, "four"}, Reply::Integer(4), {}},
      {{"SETNX", "k", "5"}, {}, Reply::Integer(1), kPutFive},
      {{"SETNX", "k", "5"}, {3, "4"}, Reply::Integer(0), {}},
      {{"GETSET", "k", "5"}, {3, "4"}, Reply::Bulk("4"), kPutFive},
      {{"INCRBY", "k", "1"}, {3, "4"}, Reply::Integer(5), kPutFive},
      {{"APPEND", "k", "5"}, {}, Reply::Integer(1), kPutFive},
      {{"GETDEL", "k"}, {3, "4"}, Reply::Bulk("4"), kDelete},
      {{"DEL", "k"}, {3, "4"}, Reply::Integer(1), kDelete},
      {{"DEL", "k"}, {}, Reply::Integer(0), {}},
  };
  for (const auto& one : cases) {
    SCOPED_TRACE(one.argv.front());
    const model::Command command = Parse(one.argv);
    EXPECT_TRUE(ReadsFirst(command));
    const EtcdStep step = StepOf(command, one.key);
    EXPECT_EQ(step.reply, one.reply);
    ASSERT_EQ(step.transaction.has_value(), !one.writes.empty());
    if (one.writes.empty()) continue;
    EXPECT_EQ(step.transaction->ShortDebugString(), Unchanged(one.key.revision) + one.writes);
  }
}

TEST(EtcdRequests, CollectionsAreRefused) {
  sim::WorkloadSpec workload;
  EXPECT_EQ(WhyNotEtcd(workload), "");
  workload.of_ten[static_cast<size_t>(model::KeyType::kHash)] = 1;
  EXPECT_NE(WhyNotEtcd(workload), "");
}

}  // namespace
}  // namespace paxosstore::sim::real
