// Requests for strings whose values are neither in the shard's memory nor in the page cache.
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

class ColdKeys : public testing::Test {
 protected:
  static constexpr Duration kReadTakes = Milliseconds(100);

  static WorldOptions Options() {
    WorldOptions options = Cluster::Options(3, /*repair=*/false);
    options.shard->resident_objects_max = 8;
    options.disk.cache_misses = {1, 1};
    options.disk.read_delay = kReadTakes;
    return options;
  }

  ColdKeys() {
    for (int i = 0; i < 40; ++i)
      EXPECT_EQ(cluster_.Ask(n1, "SET key" + std::to_string(i) + " old"), "OK");
    EXPECT_EQ(cluster_.Ask(n1, "SET warm old"), "OK");
    cluster_.RunFor(Milliseconds(10));
  }
  ShardStats Stats() { return cluster_.host(n1, ShardId()).replica().stats(); }
  uint64_t Reads(NodeId node) { return cluster_.host(node, ShardId()).disk().reads(); }

  Cluster cluster_{Options(), 1};
};

TEST_F(ColdKeys, AreReadInParallelAndDoNotDelayAWarmKey) {
  const Instant begun = cluster_.now();
  const Cluster::Answer get = cluster_.Begin(n1, "GET key1");
  const Cluster::Answer set = cluster_.Begin(n1, "SET key2 new GET");
  EXPECT_EQ(cluster_.Ask(n1, "SET warm new"), "OK");
  EXPECT_EQ(cluster_.Ask(n1, "GET warm"), "\"new\"");
  EXPECT_LT(cluster_.now() - begun, Milliseconds(10));
  ASSERT_TRUE(cluster_.RunUntil([&] { return *get || *set; }, Seconds(1)));
  EXPECT_GE(cluster_.now() - begun, kReadTakes);
  ASSERT_TRUE(cluster_.RunUntil([&] { return *get && *set; }, Milliseconds(10)));
  EXPECT_EQ(ToString((*get)->replies.at(0)), "\"old\"");
  EXPECT_EQ(ToString((*set)->replies.at(0)), "\"old\"");
}

TEST_F(ColdKeys, AreWrittenOnTheFastPathAndOnlyTheProposerReads) {
  const ShardStats before = Stats();
  const uint64_t at_proposer = Reads(n1), at_acceptors = Reads(n2) + Reads(n3);
  EXPECT_EQ(cluster_.Ask(n1, "SET key1 new"), "OK");
  cluster_.RunFor(Milliseconds(10));
  EXPECT_EQ(Reads(n1), at_proposer + 1);
  EXPECT_EQ(Reads(n2) + Reads(n3), at_acceptors);
  EXPECT_EQ(Stats().cold_reads, before.cold_reads + 1);
  EXPECT_EQ(Stats().fast_proposals, before.fast_proposals + 1);
  EXPECT_EQ(Stats().prepares, before.prepares);
}

}  // namespace
}  // namespace paxosstore::sim
