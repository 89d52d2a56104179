#include "core/replica/requests/requests.h"

#include <gtest/gtest.h>

#include "core/replica/context/shard_options.h"
#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

TEST(Requests, AFullDiskTakesOnlyWhatAddsNoData) {
  ServingReplica replica;
  ASSERT_EQ(replica.AskAndExchange("SET k v"), "OK");
  replica.SetRoom(false);
  EXPECT_EQ(replica.AskAndExchange("SET k w"), "refused");
  EXPECT_EQ(replica.AskAndExchange("GET k"), "\"v\"");
  EXPECT_EQ(replica.AskAndExchange("DEL k"), "(integer) 1");
  replica.SetRoom(true);
  EXPECT_EQ(replica.AskAndExchange("SET k w"), "OK");
}

TEST(Requests, NothingIsAddedWhileTheOtherDisksAreFull) {
  ServingReplica replica;
  Heartbeat full;
  full.hears = full.votes = true;
  replica.members.Receive(n2, Generation(), full);
  replica.members.Receive(n3, Generation(), full);
  EXPECT_EQ(replica.AskAndExchange("SET k v"), "refused");
  EXPECT_EQ(replica.AskAndExchange("DEL k"), "(integer) 0");
}

TEST(Requests, TooManyForOneObjectAreRefusedUntilSomeHaveEnded) {
  ShardOptions options;
  options.queue_per_object_max = 2;
  ServingReplica replica(options);
  const std::string& first = replica.Ask("SET k 1");
  const std::string& second = replica.Ask("SET k 2");
  const std::string& third = replica.Ask("SET k 3");
  const std::string& other = replica.Ask("SET other 1");
  replica.Exchange();
  EXPECT_EQ(first + second + third + other, "OKOKrefusedOK");
  const std::string& later = replica.Ask("SET k 4");
  const std::string& last = replica.Ask("SET k 5");
  replica.Exchange();
  EXPECT_EQ(later + last, "OKOK") << "a refused one keeps no place";
}

TEST(Requests, AFailedStoreLeavesOpenOnlyWhatWasProposed) {
  ServingReplica replica;
  const std::string& proposed = replica.Ask("SET k 1");
  const std::string& read = replica.Ask("GET other");
  replica.Run(Milliseconds(1));
  const std::string& queued = replica.Ask("SET k 2");
  replica.core.Fail(absl::UnavailableError("the disk is gone"));
  replica.Run(Milliseconds(1));
  EXPECT_EQ(proposed, "");
  { Turn turn(&replica.core); }
  replica.Run(Milliseconds(1));
  EXPECT_EQ(proposed, "unknown");
  EXPECT_EQ(read, "refused");
  EXPECT_EQ(queued, "refused");
}

TEST(Requests, WritesToManyObjectsLetOtherEventsRun) {
  constexpr uint64_t kObjects = 100;
  ServingReplica replica;
  std::string fields;
  for (int i = 0; i < 200; ++i) fields += " f" + std::to_string(i) + " v";
  for (uint64_t i = 0; i < kObjects; ++i) replica.Ask("HSET k" + std::to_string(i) + fields);
  uint64_t proposed_before = 0;
  replica.core.seam.executor->Post([&] { proposed_before = replica.core.stats.entries_proposed; });
  replica.Run(Milliseconds(1));
  EXPECT_GT(proposed_before, 0u);
  EXPECT_LT(proposed_before, kObjects);
  EXPECT_EQ(replica.core.stats.entries_proposed, kObjects);
}

}  // namespace
}  // namespace paxosstore
