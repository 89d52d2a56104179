#include "sim/store/real/etcd_requests.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <variant>

namespace paxosstore::paxsim::real {
namespace {

using model::Reply;
using nlohmann::json;

model::Command Parse(std::vector<std::string> argv) {
  return std::get<model::Command>(model::ParseCommand(std::move(argv)));
}

// "k" is "aw==" and "5" is "NQ==" in base 64.
const json kPutFive = {{"request_put", {{"key", "aw=="}, {"value", "NQ=="}}}};
const json kDelete = {{"request_delete_range", {{"key", "aw=="}}}};

json Unchanged(const std::string& revision) {
  return json::array({{{"key", "aw=="}, {"target", "MOD"}, {"mod_revision", revision}}});
}

TEST(EtcdRequests, AKeyIsReadFromTheAnswer) {
  EXPECT_EQ(RangeRequest(Parse({"GET", "k"})), R"({"key":"aw=="})");
  const EtcdKey found =
      KeyIn(json::parse(R"({"kvs":[{"key":"aw==","mod_revision":"7","value":"NQ=="}]})"));
  EXPECT_EQ(found.revision, 7);
  EXPECT_EQ(found.value, "5");
  EXPECT_EQ(KeyIn(json::parse(R"({"kvs":[{"key":"aw==","mod_revision":"7"}]})")).value, "");
  EXPECT_EQ(KeyIn(json::parse(R"({"header":{}})")).revision, 0);
}

TEST(EtcdRequests, ASetIsWrittenWithoutAskingFirst) {
  EXPECT_FALSE(ReadsFirst(Parse({"SET", "k", "5"})));
  const EtcdStep step = StepOf(Parse({"SET", "k", "5"}), std::nullopt);
  EXPECT_EQ(step.reply, Reply::Ok());
  EXPECT_EQ(json::parse(step.transaction), json({{"success", json::array({kPutFive})}}));
}

TEST(EtcdRequests, WhatDependsOnTheKeyIsWrittenOnlyIfItHasNotChanged) {
  const struct {
    std::vector<std::string> argv;
    EtcdKey key;
    Reply reply;
    json writes;  // null: nothing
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
    ASSERT_EQ(step.transaction.empty(), one.writes.is_null());
    if (one.writes.is_null()) continue;
    EXPECT_EQ(json::parse(step.transaction),
              json({{"success", json::array({one.writes})},
                    {"compare", Unchanged(std::to_string(one.key.revision))}}));
  }
}

TEST(EtcdRequests, CollectionsAreRefused) {
  sim::WorkloadSpec workload;
  EXPECT_EQ(WhyNotEtcd(workload), "");
  workload.of_ten[static_cast<size_t>(model::KeyType::kHash)] = 1;
  EXPECT_NE(WhyNotEtcd(workload), "");
}

}  // namespace
}  // namespace paxosstore::paxsim::real
