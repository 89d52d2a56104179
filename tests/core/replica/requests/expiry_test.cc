#include "core/replica/requests/expiry.h"

#include <gtest/gtest.h>

#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

// Hears the others' clocks as long as it runs.
struct ExpiringReplica : ServingReplica {
  std::string KeyPreferredBy(NodeId node) const {
    std::string key = "k";
    while (members.Preferred(key) != node) key += 'k';
    return key;
  }
  // Whether the key, which has a second to live, is gone after this time. Nobody asks for it.
  bool IsGoneAfter(const std::string& key, Duration time) {
    AskAndExchange("SET " + key + " v PX 1000");
    const uint64_t entries = core.stats.entries_proposed;
    for (const Instant end = core.Now() + time; core.Now() < end;) {
      HearHealthyOthers();
      Exchange();
    }
    return core.stats.entries_proposed > entries &&
           objects.Get(key)->log().chosen_value()->live_keys == 0;
  }
};

TEST(Expiry, ThePreferredReplicaRemovesKeysUnasked) {
  ExpiringReplica replica;
  replica.HearHealthyOthers();
  replica.requests.expiry.Start();
  EXPECT_FALSE(replica.IsGoneAfter(replica.KeyPreferredBy(n1), Milliseconds(900)));
  EXPECT_TRUE(replica.IsGoneAfter(replica.KeyPreferredBy(n1), Milliseconds(2300)));
}

TEST(Expiry, TheOthersGiveItAFewSeconds) {
  ExpiringReplica replica;
  replica.HearHealthyOthers();
  replica.requests.expiry.Start();
  EXPECT_FALSE(replica.IsGoneAfter(replica.KeyPreferredBy(n2), Milliseconds(3800)));
  EXPECT_TRUE(replica.IsGoneAfter(replica.KeyPreferredBy(n2), Milliseconds(5300)));
}

TEST(Expiry, RemovesNothingUntilEnoughClocksAreHeard) {
  ServingReplica replica;
  replica.requests.expiry.Start();
  auto value = std::make_shared<Value>(*storage::MakeValue(1, ""));
  value->expiry = {1, static_cast<uint32_t>(replica.clock.WallNow().ms / 1000)};
  replica.Learn("k", 1, value);
  replica.Run(Seconds(10));
  EXPECT_TRUE(replica.requests.idle());
  replica.HearHealthyOthers();
  replica.Run(Milliseconds(200));
  EXPECT_FALSE(replica.requests.idle()) << "now it is being removed";
}

// An entry that changes nothing would abort the transactions that watch the key.
TEST(Expiry, ANamedReadNeedsNoEntryIfAnotherReplicaReplacesTheExpiredKey) {
  ServingReplica replica;
  replica.HearHealthyOthers();
  replica.AskAndExchange("SET k v PX 10");
  replica.Run(Milliseconds(100));
  replica.HearHealthyOthers();
  const std::string& answer = replica.Ask("GET k", {ClientId(7), 1, EntryId(1)});
  while (replica.core.stats.entries_proposed < 2) {
    replica.Run(Milliseconds(1));
    if (replica.core.stats.entries_proposed < 2) replica.DeliverSent();
    ASSERT_EQ(answer, "");
  }
  replica.network.TakeAll();
  replica.ChooseElsewhere("k", 2, "new");
  replica.Exchange();
  EXPECT_EQ(answer, "\"new\"");
  EXPECT_EQ(replica.core.stats.entries_proposed, 2u);
}

TEST(Expiry, ATimeToLiveIsNotShortenedBySlowHeartbeats) {
  ServingReplica replica;
  const WallTime sent = replica.clock.WallNow();
  replica.Run(Milliseconds(600));
  for (const NodeId node : {n2, n3}) replica.members.Receive(node, Generation(), Healthy(sent));
  const Instant asked = replica.core.Now();
  EXPECT_EQ(replica.AskAndExchange("SET l x NX PX 2000"), "OK");
  replica.HearHealthyOthers();
  replica.Run(asked + Milliseconds(1900) - replica.core.Now());
  EXPECT_EQ(replica.AskAndExchange("GET l"), "\"x\"");
  replica.Run(Milliseconds(200));
  EXPECT_EQ(replica.AskAndExchange("SET l y NX"), "OK");
}

TEST(Expiry, LoadsOnlySomeLargeObjectsAtOnce) {
  ServingReplica replica;
  for (uint64_t i = 0; i < 40; ++i) {
    auto value = std::make_shared<Value>(*storage::MakeValue(i, std::string(1 << 20, 'v')));
    value->expiry = {1, static_cast<uint32_t>(replica.clock.WallNow().ms / 1000)};
    replica.store().Write(storage::Chosen(std::to_string(i), 1, value), Done());
  }
  replica.Run(Seconds(1));  // The hint writer finishes, so that only the expiry reads the disk.
  replica.HearHealthyOthers();
  const uint64_t reads = replica.process.disk().reads();
  replica.requests.expiry.Start();
  replica.Run(Milliseconds(100));
  EXPECT_GT(replica.process.disk().reads() - reads, 0u);
  EXPECT_LT(replica.process.disk().reads() - reads, 20u);
}

TEST(Expiry, StopsWhenTheNodeShutsDown) {
  ExpiringReplica replica;
  replica.HearHealthyOthers();
  replica.requests.expiry.Start();
  replica.requests.expiry.Stop();
  EXPECT_FALSE(replica.IsGoneAfter(replica.KeyPreferredBy(n1), Seconds(3)));
}

}  // namespace
}  // namespace paxosstore
