// Workers at different nodes share the jobs of one queue (core/replica/requests/waiting_order.h).
#include <gmock/gmock.h>

#include <vector>

#include "core/base/cost.h"
#include "core/replica/context/shard_options.h"
#include "tests/core/replica/planted_bug_cases.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

// Nodes 1, 2 and 3 hold the queue. Further nodes forward their requests.
class QueueWorkers : public Cluster {
 public:
  // Starts one worker at each of the nodes `at`. A worker blocks again as soon as it has a job.
  QueueWorkers(uint32_t count, const std::vector<NodeId>& at)
      : Cluster(OneShardOn(count), 1), jobs(at.size()) {
    RunFor(Milliseconds(50));
    for (size_t worker = 0; worker < at.size(); ++worker) Block(worker, at[worker]);
    RunFor(Milliseconds(50));
  }

  // Pushes jobs at node 1, one at a time. Returns how many of them were left to another node's
  // worker until the time limit.
  int Push(int count) {
    int delayed = 0;
    for (int i = 0; i < count; ++i) {
      const int before = taken_;
      EXPECT_EQ(Ask(n1, "RPUSH k job"), "(integer) 1");
      const Instant pushed = now();
      EXPECT_TRUE(RunUntil([&] { return taken_ > before; }, Seconds(1)));
      if (now() - pushed >= options().shard->resend_after) ++delayed;
      RunFor(Milliseconds(10));
    }
    return delayed;
  }

  std::vector<int> jobs;  // how many jobs each worker has got

 private:
  static WorldOptions OneShardOn(uint32_t count) {
    WorldOptions world = Options(count, /*repair=*/true);
    world.initial_members = 3;
    world.parts = 1;
    return world;
  }
  void Block(size_t worker, NodeId node) {
    HostOf(node, "k").Submit({"k", {MakeCommand("BLPOP k 0")}, {}, ++last_waiter_},
                             [this, worker, node](const Result& result) {
                               if (result.outcome != Outcome::kOk) return;
                               ++jobs[worker];
                               ++taken_;
                               Block(worker, node);
                             });
  }

  uint64_t last_waiter_ = 0;
  int taken_ = 0;
};

TEST(FairWaiters, WorkersAtThreeNodesTakeTurns) {
  QueueWorkers cluster(3, {n1, n2, n3});
  EXPECT_EQ(cluster.Push(30), 0);
  EXPECT_THAT(cluster.jobs, testing::Each(10));
}

TEST(FairWaiters, ANodeWithMoreWorkersGetsMoreJobs) {
  QueueWorkers cluster(3, {n1, n2, n2, n2, n3});
  EXPECT_EQ(cluster.Push(30), 0);
  EXPECT_THAT(cluster.jobs, testing::Each(6));
}

TEST(FairWaiters, NodesWithoutAReplicaGetTheirTurns) {
  QueueWorkers cluster(6, {n1, n2, n4, n5, n6});
  EXPECT_EQ(cluster.Push(30), 0);
  EXPECT_THAT(cluster.jobs, testing::Each(6));
}

TEST(FairWaiters, ASilentNodeDelaysOneJobAndGetsItsTurnsBackLater) {
  QueueWorkers cluster(3, {n1, n2, n3, n3});
  cluster.Push(4);
  cluster.Pause(n3);
  cluster.RunFor(Seconds(1));
  EXPECT_LE(cluster.Push(20), 1);
  EXPECT_THAT(cluster.jobs, testing::ElementsAre(11, 11, 1, 1));
  cluster.Resume(n3);
  cluster.RunFor(Seconds(1));
  cluster.Push(20);
  EXPECT_THAT(cluster.jobs, testing::ElementsAre(16, 16, 6, 6));
}

TEST(FairWaiters, AReplicaDoesNotKeepPassingOnTheWaitersOfASilentNode) {
  QueueWorkers cluster(6, {n4, n5});
  cluster.Pause(n5);
  EXPECT_LE(cluster.Push(10), 1);
}

// Returns the declared cost of ten writes beside `count` waiters at `node`, each on another key of
// the object. Then checks that the last waiter is still woken.
Duration CostBesideWaiters(NodeId node, uint64_t count) {
  QueueWorkers cluster(4, {});
  cluster.Ask(n1, "MSET {k}a 1 {k}b 1");
  const auto answered = std::make_shared<int>(0);
  for (uint64_t i = 1; i <= count; ++i) {
    cluster.HostOf(node, "k").Submit(
        {"k", {MakeCommand("BLPOP {k}" + std::to_string(i) + " 0")}, {}, i},
        [answered](const Result&) { ++*answered; });
  }
  cluster.RunFor(Milliseconds(200));
  const CostMeter meter;
  for (int i = 0; i < 10; ++i) {
    EXPECT_EQ(cluster.Ask(n1, "SET {k}a v"), "OK");
    cluster.RunFor(Milliseconds(10));
  }
  const Duration cost = meter.spent();
  cluster.Ask(n1, "RPUSH {k}" + std::to_string(count) + " job");
  cluster.RunFor(Milliseconds(100));
  EXPECT_EQ(*answered, 1);
  return cost;
}

TEST(IdleWaiters, DoNotAddToTheCostOfWritesToOtherKeys) {
  for (const NodeId node : {n1, n2, n4})
    EXPECT_LT(CostBesideWaiters(node, 1000).ns, CostBesideWaiters(node, 10).ns * 3 / 2)
        << ToString(node);
}

INSTANTIATE_TEST_SUITE_P(FairWaiters, PlantedBugCases,
                         testing::ValuesIn<PlantedBugCase>({
                             {"kRemoteWaitersIgnored", "FairWaiters.WorkersAtThreeNodesTakeTurns"},
                             {"kElementLeftForEver",
                              "FairWaiters.ASilentNodeDelaysOneJobAndGetsItsTurnsBackLater"},
                         }),
                         PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore::sim
