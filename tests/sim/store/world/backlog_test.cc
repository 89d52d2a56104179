#include <string>

#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "tests/core/replica/planted_bug_cases.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

WorldOptions WithSmallBacklog() {
  WorldOptions options = Cluster::Options(3, /*repair=*/false);
  options.shard->backlog_bytes_max = 16 << 10;
  return options;
}

TEST(SlowDisk, ItsNodeKeepsLittleSaysSoAndCatchesUp) {
  Cluster cluster(WithSmallBacklog(), 1);
  const auto stats = [&] { return cluster.host(n3, ShardId()).replica().stats(); };
  cluster.StallDisk(n3, Seconds(2));
  for (int i = 0; i < 50; ++i) {
    EXPECT_EQ(cluster.Ask(n1, "SET k " + std::string(2000, 'v') + std::to_string(i)), "OK");
  }
  EXPECT_GT(stats().backlog_bytes, 16u << 10);
  EXPECT_LT(stats().backlog_bytes, 22u << 10) << "one message brings two values at most";
  EXPECT_EQ(stats().shards_stalled, 1u);
  cluster.RunFor(Seconds(6));
  EXPECT_EQ(stats().backlog_bytes + stats().shards_stalled, 0u);
  EXPECT_TRUE(cluster.Converges());
}

TEST(SlowDisk, WritesAtItsNodeWaitForIt) {
  Cluster cluster(WithSmallBacklog(), 1);
  EXPECT_EQ(cluster.Ask(n1, "SET k v"), "OK");
  cluster.RunFor(Seconds(1));
  cluster.StallDisk(n1, Milliseconds(100));
  EXPECT_EQ(cluster.Ask(n2, "SET large " + std::string(10'000, 'v')), "OK");
  const Cluster::Answer answer = cluster.Begin(n1, "SET k w");
  cluster.RunFor(Milliseconds(20));
  EXPECT_EQ(cluster.Ask(n2, "GET k"), "\"v\"") << "it is not proposed yet";
  cluster.RunFor(Milliseconds(200));
  EXPECT_EQ(answer->value().outcome, Outcome::kOk);
}

}  // namespace
}  // namespace paxosstore::sim

namespace paxosstore {

INSTANTIATE_TEST_SUITE_P(
    SlowDisk, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({{"kBacklogUnbounded",
                                        "SlowDisk.ItsNodeKeepsLittleSaysSoAndCatchesUp"},
                                       {"kHeldBackForEver", "SlowDisk.WritesAtItsNodeWaitForIt"}}),
    PlantedBugCases::NameOf);

}  // namespace paxosstore
