#include "core/replica/requests/deadlines.h"

#include <gtest/gtest.h>

#include "core/replica/context/shard_options.h"
#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

// Deadlines are checked a few times per time-out.
Duration Late(const ServingReplica& replica) { return replica.core.options.request_timeout / 4; }

TEST(Deadlines, OnlyWhatWasNotProposedIsRefused) {
  ServingReplica replica;
  const std::string& proposed = replica.Ask("SET k 1");
  const std::string& read = replica.Ask("GET other");
  replica.Run(Milliseconds(1));
  const std::string& queued = replica.Ask("SET k 2");
  replica.Run(replica.core.options.request_timeout - Milliseconds(2));
  EXPECT_EQ(proposed + read + queued, "") << "they still have time";
  replica.Run(Late(replica));
  EXPECT_EQ(proposed, "unknown") << "it may be chosen later";
  EXPECT_EQ(read, "refused");
  EXPECT_EQ(queued, "refused");
}

TEST(Deadlines, AProposedRequestThatTimedOutMayStillTakeEffect) {
  ServingReplica replica;
  const std::string& late = replica.Ask("SET k v");
  replica.Run(replica.core.options.request_timeout + Late(replica));
  EXPECT_EQ(late, "unknown");
  EXPECT_EQ(replica.AskAndExchange("GET k"), "\"v\"");
}

TEST(Deadlines, ForAReadThatTimedOutNobodyIsAskedAnyMore) {
  ServingReplica replica;
  const std::string& answer = replica.Ask("GET k");
  replica.Run(replica.core.options.request_timeout + Late(replica));
  EXPECT_EQ(answer, "refused");
  EXPECT_TRUE(replica.requests.idle());
  replica.Run(Seconds(1));
  replica.network.TakeAll();
  replica.Run(Seconds(10));
  EXPECT_TRUE(replica.network.TakeAll().empty());
}

TEST(Deadlines, WritesAreRefusedWhileManyProposalsHang) {
  ShardOptions options;
  options.backlog_bytes_max = 800'000;
  ServingReplica replica(options);
  const auto hang = [&](const std::string& key) {
    replica.Ask("SET " + key + " " + std::string(60'000, 'v'));
    replica.Run(options.request_timeout + Late(replica));
  };
  hang("a");
  hang("b");
  const std::string& write = replica.Ask("SET c v");
  const std::string& read = replica.Ask("GET c");
  replica.Sync();
  EXPECT_EQ(write, "refused");
  EXPECT_EQ(read, "");
  EXPECT_EQ(replica.AskAndExchange("STRLEN b"), "(integer) 60000") << "it was not refused";
  replica.Run(Late(replica));
  EXPECT_EQ(replica.AskAndExchange("SET c v"), "OK");
}

TEST(Deadlines, EachRequestHasItsOwn) {
  ServingReplica replica;
  const std::string& first = replica.Ask("GET k");
  replica.Run(Seconds(1));
  const std::string& second = replica.Ask("GET other");
  replica.Run(replica.core.options.request_timeout - Seconds(1) + Late(replica));
  EXPECT_EQ(first, "refused");
  EXPECT_EQ(second, "");
  EXPECT_EQ(replica.AskAndExchange("GET k"), "(nil)");
  EXPECT_EQ(second, "(nil)");
  EXPECT_TRUE(replica.requests.idle());
}

TEST(Deadlines, ARefusalNamesTheCopyThatTheRequestHasWaitedFor) {
  ServingReplica replica;
  replica.AskAndExchange("HSET k a 1");
  replica.AskAndExchange("HSET k b 2");
  auto later = std::make_shared<Value>(*replica.objects.Get("k")->log().chosen_value());
  later->id.proposer = n2;
  replica.Learn("k", 9, std::move(later));
  Request request;
  request.object = "k";
  request.commands = {std::get<model::Command>(model::ParseCommand({"HSET", "k", "c", "3"}))};
  std::string reason;
  replica.requests.Submit(std::move(request),
                          [&](const Result& result) { reason = result.reason; });
  replica.Run(replica.core.options.request_timeout + Late(replica));
  EXPECT_NE(reason.find("is copying the key"), std::string::npos) << reason;
}

}  // namespace
}  // namespace paxosstore
