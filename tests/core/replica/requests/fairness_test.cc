#include "core/replica/requests/fairness.h"

#include <gtest/gtest.h>

#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

struct ContendingReplica : ServingReplica {
  ContendingReplica() { AskAndExchange("SET k 0"); }

  void HearClaim(NodeId from, uint64_t since, uint32_t pause_us = 50'000) {
    requests.fairness.Receive(from, "k", {EntryId(since), pause_us});
  }
  // Node 2 writes so many entries, one a millisecond.
  void Lose(uint32_t entries) {
    for (; entries > 0; --entries) {
      Run(Milliseconds(1));
      ChooseElsewhere("k", ++newest, "0");
    }
  }
  bool Proposes() { return objects.Find("k")->requests.batch.has_value(); }

  uint64_t newest = 1;
};

TEST(Fairness, AClaimEndsWithTheEntryOfItsSender) {
  ContendingReplica replica;
  replica.HearClaim(n2, 1);
  EXPECT_EQ(replica.AskAndExchange("GET k"), "\"0\"") << "reads go on";
  replica.Ask("INCR k");
  replica.Run(Milliseconds(1));
  EXPECT_FALSE(replica.Proposes());
  replica.Lose(1);
  EXPECT_TRUE(replica.Proposes());
}

TEST(Fairness, AClaimEndsSoonWhateverItAsksFor) {
  ContendingReplica replica;
  replica.HearClaim(n2, 1, UINT32_MAX);
  replica.Ask("INCR k");
  replica.Run(Milliseconds(119));
  EXPECT_FALSE(replica.Proposes());
  replica.Run(Milliseconds(2));
  EXPECT_TRUE(replica.Proposes());
}

TEST(Fairness, AClaimFromAfarLastsLonger) {
  ContendingReplica replica;
  replica.MeasureRoundTrip(n3, Microseconds(200));
  replica.MeasureRoundTrip(n2, Milliseconds(30));
  replica.HearClaim(n2, 1, 50'000);
  replica.Ask("INCR k");
  replica.Run(Milliseconds(50 + 2 * 30 - 1));
  EXPECT_FALSE(replica.Proposes());
  replica.Run(Milliseconds(2));
  EXPECT_TRUE(replica.Proposes());
}

TEST(Fairness, FarFromAMajorityAnyClaimLastsLonger) {
  ContendingReplica replica;
  replica.network.unconnected = n2;  // so a majority needs node 3
  replica.MeasureRoundTrip(n2, Microseconds(200));
  replica.MeasureRoundTrip(n3, Milliseconds(30));
  replica.HearClaim(n2, 1, 50'000);
  replica.Ask("INCR k");
  replica.Run(Milliseconds(50 + 2 * 30 - 1));
  EXPECT_FALSE(replica.Proposes());
  replica.Run(Milliseconds(2));
  EXPECT_TRUE(replica.Proposes());
}

TEST(Fairness, SlowEntriesAreClaimedSooner) {
  ContendingReplica replica;
  replica.Ask("INCR k");
  replica.Lose(1);
  replica.Run(replica.core.options.resend_after);
  EXPECT_EQ(replica.core.stats.claims, 0u);
  replica.Lose(1);
  EXPECT_EQ(replica.core.stats.claims, 1u);
}

TEST(Fairness, WhoHasWaitedLongerComesFirst) {
  for (const uint64_t since : {1u, 2u, 3u}) {
    ContendingReplica replica;
    replica.Ask("INCR k");
    replica.Lose(2);  // since entry 2
    replica.HearClaim(n3, since);
    replica.Lose(1);
    EXPECT_EQ(replica.Proposes(), since >= 2) << since;
  }
}

TEST(Fairness, AClaimThatYieldedToAnOlderOneIsRepeatedWhenThatEnds) {
  for (const uint64_t since : {1u, 100u}) {
    ContendingReplica replica;
    replica.Ask("INCR k");
    replica.Lose(Fairness::kPassedOverMax);  // The own claim counts from entry 2.
    ASSERT_EQ(replica.core.stats.claims, 1u);
    replica.HearClaim(n3, since, /*pause_us=*/1000);
    replica.Lose(3);
    EXPECT_EQ(replica.core.stats.claims, since == 1 ? 2u : 1u) << since;
  }
}

TEST(Fairness, ClaimsThatAreInVainTakeAboutAThirdOfTheTime) {
  ContendingReplica replica;
  replica.Lose(10);
  replica.Ask("INCR k");
  replica.Lose(Fairness::kPassedOverMax - 1);
  EXPECT_EQ(replica.core.stats.claims, 0u);
  replica.Lose(1);
  EXPECT_EQ(replica.core.stats.claims, 1u);
  replica.Lose(2000);
  uint32_t paused_ms = 0;
  for (const auto& [to, message] : replica.network.Take<PaxosMessage>()) {
    if (to == n2 && message.claim.has_value()) paused_ms += message.claim->pause_us / 1000;
  }
  EXPECT_NEAR(paused_ms, 2000 / 3, 120) << "give or take the last one";
}

}  // namespace
}  // namespace paxosstore
