// In a store with many keys, a round of anti-entropy takes hours. No client may have to wait for
// it.
#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "core/replica/context/shard_options.h"
#include "sim/store/run/thresholds.h"
#include "tests/core/replica/planted_bug_cases.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

// Copies of more than 128 bytes are imported.
class WithoutAntiEntropy : public testing::Test {
  const ScopedThresholds thresholds_{
      {{"GatheredBytes", 128}, {"OwnPieces", 2}, {"EntriesBehind", 2}}};
};

// Copies take many seconds unless a request waits.
WorldOptions SlowRepair() {
  WorldOptions options = Cluster::Options(3, /*repair=*/true);
  options.engines_differ = false;
  options.engines.lsm.memtable_bytes = 256;
  *options.shard = {.anti_entropy_every = Seconds(3600),
                    .kept_entries = 0,
                    .copy_piece_bytes = 64,
                    .copy_bytes_per_second = 500};
  return options;
}

TEST_F(WithoutAntiEntropy, TwoLaggingReplicasRebuildTheElementsWhileTheThirdStaysAway) {
  for (const bool both_copy : {false, true}) {
    for (const NodeId reader : {n2, n3}) {
      Cluster cluster(SlowRepair(), 1);
      int fields = 0;
      const auto write = [&](int count) {
        for (int i = 0; i < count; ++i) {
          const std::string field = std::to_string(++fields) + " " + std::string(100, 'x');
          ASSERT_EQ(cluster.Ask(n1, "HSET k " + field), "(integer) 1");
          cluster.RunFor(Milliseconds(50));
        }
      };
      write(60);
      cluster.Crash(n2);
      write(10);
      cluster.Crash(n3);
      cluster.Start(n2);
      write(30);
      if (!both_copy) cluster.Crash(n1);
      cluster.Start(n3);
      cluster.AwaitServing(n3);
      if (both_copy) {
        write(30);
        cluster.Crash(n1);
      }
      ASSERT_EQ(cluster.Ask(reader, "HLEN k"), "(integer) " + std::to_string(fields));
      EXPECT_EQ(cluster.Do(reader, "HKEYS k")->replies.at(0).items.size(), size_t(fields));
    }
  }
}

// The oracles are not told of the blocked link, so to them the proposer has forgotten a replica.
TEST_F(WithoutAntiEntropy, TheOracleReportsAHealthyReplicaThatMissesAnEntry) {
  for (const bool misses : {false, true}) {
    Cluster cluster(SlowRepair(), 1);
    cluster.MayFail();
    cluster.oracles().Enable(Needs::kKnownFaults, {"entries spread by themselves"});
    cluster.RunFor(Seconds(2));
    if (misses) cluster.BlockOneWay(n1, n3);
    ASSERT_EQ(cluster.Ask(n1, "SET k v"), "OK");
    cluster.RunFor(Seconds(5));
    EXPECT_EQ(cluster.judge().failed(), misses);
  }
}

TEST_F(WithoutAntiEntropy, AWaiterGetsAJobWhoseMessagesItsNodeHasMissed) {
  for (const bool keeps_majority : {false, true}) {
    Cluster cluster(SlowRepair(), 1);
    cluster.Ask(n1, "RPUSH k first");
    cluster.Ask(n1, "LPOP k");
    std::optional<Result> popped;
    cluster.HostOf(n3, "k").Submit({"k", {MakeCommand("BLPOP k 0")}, {}, /*waiter=*/1},
                                   [&](Result result) { popped = std::move(result); });
    cluster.RunFor(Milliseconds(100));
    keeps_majority ? cluster.BlockOneWay(n1, n3) : cluster.Isolate(n3);
    ASSERT_EQ(cluster.Ask(n1, "RPUSH k job"), "(integer) 1");
    if (!keeps_majority) {
      cluster.RunFor(Seconds(1));
      cluster.HealNetwork();
    }
    ASSERT_TRUE(cluster.RunUntil([&] { return popped.has_value(); }, Seconds(2)));
    EXPECT_EQ(ToString(popped->replies.at(0)), "[\"k\", \"job\"]");
  }
}

// The power cut leaves the write pending on both disks that survive it.
TEST_F(WithoutAntiEntropy, AReplicaWithAnEmptyDiskServesAnObjectThatIsPendingAtTheOthers) {
  Cluster cluster(SlowRepair(), 1);
  cluster.WriteSome("v");
  cluster.BlockOneWay(n1, n3);
  cluster.BlockOneWay(n2, n1);
  cluster.Begin(n1, "SET k pending");
  cluster.RunFor(Milliseconds(20));
  cluster.CrashAll();
  cluster.HealNetwork();
  cluster.HostOf(n3, "k").WipeDisk();
  cluster.StartAll();
  cluster.AwaitServing(n3);
  EXPECT_EQ(cluster.Ask(n3, "GET k"), "\"pending\"");
}

INSTANTIATE_TEST_SUITE_P(
    WithoutAntiEntropy, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kCopyWaitsForLostDonor",
         "WithoutAntiEntropy.TwoLaggingReplicasRebuildTheElementsWhileTheThirdStaysAway"},
        {"kWaitersMissLostEntry",
         "WithoutAntiEntropy.AWaiterGetsAJobWhoseMessagesItsNodeHasMissed"},
    }),
    PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore::sim
