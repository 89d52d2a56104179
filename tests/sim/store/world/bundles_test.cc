// Pipelined writes share their messages, also when they need a prepare or are answered late.
#include <algorithm>
#include <string>
#include <vector>

#include "core/replica/context/shard_stats.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

constexpr uint64_t kPipelinedKeys = 256;

// Sets many keys at once at `node`, and returns the number of messages for each write.
double MessagesPerSet(Cluster& cluster, NodeId node) {
  const uint64_t before = cluster.stats().messages_sent;
  std::vector<Cluster::Answer> answers;
  for (uint64_t i = 0; i < kPipelinedKeys; ++i)
    answers.push_back(cluster.Begin(node, "SET k" + std::to_string(i) + " v"));
  const auto is_ok = [](const Cluster::Answer& answer) {
    return answer->has_value() && (*answer)->outcome == Outcome::kOk;
  };
  EXPECT_TRUE(cluster.RunUntil([&] { return std::ranges::all_of(answers, is_ok); }, Seconds(1)));
  cluster.RunFor(Milliseconds(50));
  return static_cast<double>(cluster.stats().messages_sent - before) / kPipelinedKeys;
}

TEST(Bundles, CarryPreparesBesideADeadReplica) {
  Cluster cluster;
  cluster.Crash(n3);
  cluster.RunFor(Seconds(10));
  for (const NodeId node : {n1, n2}) EXPECT_LE(MessagesPerSet(cluster, node), 0.5);
  EXPECT_GT(cluster.stats().prepares, kPipelinedKeys);
  EXPECT_GT(cluster.stats().fast_proposals, 0u) << "node 1 owns some first entries";
  EXPECT_EQ(cluster.stats().promoted_items, 0u);
}

TEST(Bundles, CarryThePreparesOfFiveReplicas) {
  Cluster cluster(5);
  // The count leaves out the heartbeats of the start, and the first step of anti-entropy.
  cluster.RunFor(Milliseconds(1200));
  for (const NodeId node : {n1, n2, n3}) EXPECT_LE(MessagesPerSet(cluster, node), 0.5);
  EXPECT_EQ(cluster.stats().promoted_items, 0u);
}

TEST(Bundles, StayTogetherWhenTheThirdVoteIsLate) {
  Cluster cluster;
  cluster.RunFor(Seconds(1));
  cluster.StallDisk(n3, Milliseconds(40));
  EXPECT_LE(MessagesPerSet(cluster, n1), 0.5);
  EXPECT_EQ(cluster.stats().late_votes, kPipelinedKeys);
  EXPECT_EQ(cluster.stats().promoted_items, 0u);
  EXPECT_TRUE(cluster.Converges());
}

// Begins to set many keys at `node`, and returns the answer to the last write.
Cluster::Answer BeginPipeline(Cluster& cluster, NodeId node) {
  Cluster::Answer last;
  for (uint64_t i = 0; i < kPipelinedKeys; ++i)
    last = cluster.Begin(node, "SET k" + std::to_string(i) + " w");
  return last;
}

// Runs until `node` has a pending vote for each key. The bundles may arrive in any order.
bool AwaitVotes(Cluster& cluster, NodeId node) {
  const auto has_voted = [&] {
    for (uint64_t i = 0; i < kPipelinedKeys; ++i) {
      const std::string key = "k" + std::to_string(i);
      if (cluster.HostOf(node, key).shard()->Inspect(key).pending.accepted.IsNone()) return false;
    }
    return true;
  };
  return cluster.RunUntil(has_voted, Seconds(1));
}

TEST(Bundles, CarryWritesThatFindAnotherReplicasEntryInProgress) {
  Cluster cluster;
  cluster.RunFor(Milliseconds(1200));
  MessagesPerSet(cluster, n2);
  BeginPipeline(cluster, n1);
  ASSERT_TRUE(AwaitVotes(cluster, n2));
  EXPECT_LE(MessagesPerSet(cluster, n2), 0.5);
  EXPECT_EQ(cluster.stats().entries_proposed, 3 * kPipelinedKeys);
}

TEST(Bundles, DoNotWaitLongForTheEntriesOfADeadReplica) {
  Cluster cluster;
  cluster.RunFor(Milliseconds(1200));
  BeginPipeline(cluster, n1);
  ASSERT_TRUE(AwaitVotes(cluster, n2));
  cluster.Crash(n1);
  const Cluster::Answer answer = BeginPipeline(cluster, n2);
  EXPECT_TRUE(cluster.RunUntil([&] { return answer->has_value(); }, Milliseconds(50)));
}

TEST(Bundles, AreSentAgainWhenAllAnswersAreLate) {
  Cluster cluster;
  MessagesPerSet(cluster, n1);
  for (const NodeId node : {n2, n3}) cluster.StallDisk(node, Milliseconds(100));
  EXPECT_LE(MessagesPerSet(cluster, n1), 0.5);
  EXPECT_GT(cluster.stats().resends, 0u);
  EXPECT_EQ(cluster.stats().promoted_items, 0u);
}

}  // namespace
}  // namespace paxosstore::sim
