// Tests how resends follow the round trips that probes measure, and their budget.
#include <gtest/gtest.h>

#include <map>

#include "core/replica/context/heartbeats.h"
#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

// A replica whose peers answer only probes.
struct ProbingReplica : LoneReplica {
  ProbingReplica() { heartbeats.Start(); }

  // Lets `time` pass. The probes that are sent meanwhile are answered after `round_trip`.
  void RunWithRoundTrip(Duration time, Duration round_trip) {
    for (const Instant end = core.Now() + time; core.Now() < end; Run(Milliseconds(1))) {
      for (const auto& sent : network.Take<Heartbeat>()) {
        Heartbeat answer = Healthy();
        answer.answers_probe = sent.second.probe;
        answer.disk_delay = disk_delays[sent.first];
        core.seam.executor->After(round_trip, [this, from = sent.first, answer] {
          heartbeats.Receive(from, Generation(), answer);
        });
      }
    }
  }
  void ProposeForObjects(int count) {
    for (int i = 0; i < count; ++i) {
      Object& object = *objects.Get("k" + std::to_string(i));
      ProtocolStep step;
      object.protocol.Propose(storage::MakeValue(1, "x"), step);
      objects.CarryOut(object, std::move(step));
    }
  }

  Heartbeats heartbeats{&core, &members};
  std::map<NodeId, Duration> disk_delays;
};

TEST(Resends, WaitForTwoRoundTrips) {
  ProbingReplica replica;
  replica.RunWithRoundTrip(Seconds(2), Milliseconds(300));
  replica.ProposeForObjects(1);
  replica.RunWithRoundTrip(Milliseconds(590), Milliseconds(300));
  EXPECT_EQ(replica.core.stats.resends, 0u);
  replica.RunWithRoundTrip(Milliseconds(20), Milliseconds(300));
  EXPECT_EQ(replica.core.stats.resends, 1u);
}

TEST(Resends, ArePromptAgainWhenTheDelayHasEnded) {
  ProbingReplica replica;
  replica.RunWithRoundTrip(Seconds(2), Milliseconds(300));
  replica.ProposeForObjects(1);
  replica.RunWithRoundTrip(Milliseconds(125), Milliseconds(1));
  EXPECT_EQ(replica.core.stats.resends, 1u);
}

TEST(Resends, WaitForThreeSyncsOfSlowDisks) {
  ProbingReplica replica;
  replica.disk_delays = {{n2, Milliseconds(200)}, {n3, Milliseconds(900)}};
  replica.RunWithRoundTrip(Seconds(2), Milliseconds(1));
  replica.ProposeForObjects(1);
  replica.RunWithRoundTrip(Milliseconds(650), Milliseconds(1));
  EXPECT_EQ(replica.core.stats.resends, 0u);
  replica.RunWithRoundTrip(Milliseconds(20), Milliseconds(1));
  EXPECT_EQ(replica.core.stats.resends, 1u);
}

TEST(Resends, ArePromptAgainWhenTheDisksOfAQuorumAreIdle) {
  ProbingReplica replica;
  replica.disk_delays = {{n2, Milliseconds(900)}, {n3, Milliseconds(900)}};
  replica.RunWithRoundTrip(Seconds(2), Milliseconds(1));
  replica.ProposeForObjects(1);
  replica.RunWithRoundTrip(Milliseconds(500), Milliseconds(1));
  replica.disk_delays.erase(n2);
  replica.RunWithRoundTrip(Milliseconds(125), Milliseconds(1));
  EXPECT_EQ(replica.core.stats.resends, 1u);
}

TEST(Heartbeats, ReportASlowDiskOnlyWhileWritesWaitForIt) {
  ProbingReplica replica;
  const auto reported = [&] {
    replica.heartbeats.SendAll();
    return replica.network.Take<Heartbeat>().back().second.disk_delay;
  };
  Backlog& backlog = replica.core.backlog;
  const Instant began = replica.core.TimeOfTurn() - Milliseconds(200);
  const uint64_t first = backlog.OnWrite(1, 0), second = backlog.OnWrite(1, 0);
  backlog.OnDurable(first, began);
  EXPECT_EQ(reported(), Milliseconds(200));
  backlog.OnDurable(second, began);
  EXPECT_EQ(reported(), Duration());
}

TEST(Resends, DoNotQueueBehindTheirProbe) {
  ProbingReplica replica;
  replica.RunWithRoundTrip(Milliseconds(1500), Milliseconds(1));
  replica.ProposeForObjects(1);
  replica.Sync();
  replica.network.TakeAll();
  replica.Run(replica.core.options.resend_after);
  const auto sent = replica.network.TakeAll();
  ASSERT_EQ(sent.size(), 4u);
  EXPECT_TRUE(std::holds_alternative<PaxosMessage>(sent[1].message->body));
  EXPECT_TRUE(std::holds_alternative<Heartbeat>(sent[2].message->body));
}

TEST(Resends, AreNotDelayedByOneStall) {
  LoneReplica replica;
  PeerHealth& health = replica.members.health;
  for (const NodeId node : {n2, n3}) replica.MeasureRoundTrip(node, Milliseconds(1));
  replica.Run(Seconds(2));
  const Instant now = replica.core.Now();
  for (const NodeId node : {n2, n3}) {
    for (const int ms : {900, 800, 700})
      health.detector.OnRoundTrip(node, now - Milliseconds(ms), now);
  }
  EXPECT_EQ(health.ResendTimeout(replica.group()), replica.core.options.resend_after);
}

TEST(Resends, AreNotDelayedByLostQueries) {
  LoneReplica replica;
  PeerHealth& health = replica.members.health;
  for (uint64_t id = 1; id <= 3; ++id) {
    for (const int ms : {500, 1}) {
      health.detector.OnQuery(n2, id, replica.core.Now());
      replica.Run(Milliseconds(ms));
    }
    health.detector.OnAnswer(n2, id, replica.core.Now());
  }
  EXPECT_EQ(health.ResendTimeout(n2), replica.core.options.resend_after);
}

TEST(Resends, AreNotDelayedByOneFarReplica) {
  LoneReplica replica;
  replica.MeasureRoundTrip(n2, Milliseconds(300));
  replica.MeasureRoundTrip(n3, Milliseconds(1));
  const PeerHealth& health = replica.members.health;
  EXPECT_EQ(health.ResendTimeout(replica.group()), replica.core.options.resend_after);
  replica.network.unconnected = n3;
  EXPECT_EQ(health.ResendTimeout(replica.group()), Milliseconds(600));
}

TEST(Resends, KeepToABudgetUntilAPeerHasReadThem) {
  ProbingReplica replica;
  replica.ProposeForObjects(1000);
  replica.Run(Milliseconds(190));
  EXPECT_EQ(replica.core.stats.resends, 3u * 64);
  replica.network.TakeAll();
  replica.RunWithRoundTrip(Milliseconds(480), Milliseconds(1));
  EXPECT_GT(replica.core.stats.resends, 1000u);
}

}  // namespace
}  // namespace paxosstore
