// Tests how resends follow the round trips that probes measure, and their budget.
#include <gtest/gtest.h>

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
