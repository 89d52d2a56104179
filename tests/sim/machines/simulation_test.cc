#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <paxsim/simulation.h>

#include <vector>

#include "tests/sim/machines/ticker.h"

namespace paxsim {
namespace {

using testing::ElementsAre;

const NodeId n1(1), n2(2), n3(3), client(4);

struct Changes : NodeObserver {
  void OnNode(NodeId, NodeChange change, std::string_view) override { all.push_back(change); }
  std::vector<NodeChange> all;
};

TEST(Simulation, ACrashAndAKillDropTheTimersOfTheProcess) {
  Tickers cluster;
  cluster.StartAll();
  cluster.RunFor(Milliseconds(25));
  cluster.Crash(n1);
  cluster.Crash(n1);
  cluster.KillProcess(n2);
  cluster.RunFor(Milliseconds(20));
  EXPECT_EQ(cluster[n1].power_cuts, 1);
  EXPECT_EQ(cluster[n2].power_cuts, 0);
  EXPECT_EQ(cluster[n3].ticks, 4);
  for (const NodeId node : {n1, n2}) {
    EXPECT_FALSE(cluster.running(node));
    EXPECT_EQ(cluster[node].ticks, 0);
  }
  cluster.HealAll();
  cluster.RunFor(Milliseconds(15));
  EXPECT_EQ(cluster[n1].ticks, 1);
  EXPECT_EQ(cluster[n2].ticks, 1);
  EXPECT_EQ(cluster.starts(), 5u);
}

TEST(Simulation, APausedProcessKeepsItsStateAndRunsLate) {
  Tickers cluster;
  cluster.StartAll();
  cluster.RunFor(Milliseconds(25));
  cluster.Pause(n1);
  cluster.RunFor(Milliseconds(100));
  EXPECT_TRUE(cluster.paused(n1));
  EXPECT_EQ(cluster[n1].ticks, 2);
  cluster.Resume(n1);
  cluster.RunFor(Milliseconds(1));
  EXPECT_EQ(cluster[n1].ticks, 3);
  EXPECT_EQ(cluster[n1].last_pause, Milliseconds(100));
}

TEST(Simulation, AProcessThatExitsIsRestartedAtOnceAndThenAfterPauses) {
  Changes changes;
  Tickers cluster;
  cluster.Start(n1);
  cluster.set_node_observer(&changes);
  cluster.Exit(n1, "out of memory", /*refused=*/false);
  EXPECT_EQ(cluster[n1].starts(), 1u);
  cluster.RunFor(Milliseconds(1));
  EXPECT_THAT(changes.all,
              ElementsAre(NodeChange::kStops, NodeChange::kIsKilled, NodeChange::kStarts));
  cluster.Exit(n1, "out of memory", /*refused=*/false);
  cluster.RunFor(Milliseconds(100));
  EXPECT_THAT(cluster[n1].started_at,
              ElementsAre(Instant{}, Instant{}, Instant{} + Milliseconds(21)));
  EXPECT_EQ(cluster[n1].power_cuts, 0);
  EXPECT_EQ(cluster.refusals(), 0u);
}

TEST(Simulation, AnExitDoesNotEndALaterProcess) {
  Tickers cluster;
  cluster.Start(n1);
  cluster.Exit(n1, "out of memory", /*refused=*/false);
  cluster.Restart(n1);
  cluster.RunFor(Seconds(1));
  EXPECT_EQ(cluster[n1].starts(), 2u);
}

TEST(Simulation, TheSupervisorGivesUpOnAProcessThatNeverStarts) {
  Tickers cluster;
  cluster[n1].refuses = true;
  cluster.Start(n1);
  cluster.RunFor(Seconds(10));
  EXPECT_FALSE(cluster.running(n1));
  EXPECT_EQ(cluster.refusals(), Supervisor::kRefusalsMax + 1u);
  cluster[n1].refuses = false;
  cluster.HealAll();
  cluster.RunFor(Milliseconds(15));
  EXPECT_EQ(cluster[n1].ticks, 1);
}

TEST(Simulation, AClientMachineIsOutsideTheCluster) {
  Changes changes;
  Tickers cluster;
  EXPECT_THAT(cluster.nodes(), ElementsAre(n1, n2, n3));
  cluster.StartAll();
  EXPECT_FALSE(cluster.running(client));
  cluster.set_node_observer(&changes);
  cluster.Start(client);
  cluster.Isolate(n1);
  cluster.RunFor(Milliseconds(15));
  EXPECT_EQ(cluster[client].ticks, 1);
  EXPECT_TRUE(cluster.network().blocked(n2, n1));
  EXPECT_FALSE(cluster.network().blocked(client, n1));
  EXPECT_TRUE(changes.all.empty());
  EXPECT_EQ(cluster.starts(), 3u);
}

}  // namespace
}  // namespace paxsim
