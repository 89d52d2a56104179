// A replica whose disk was emptied, rolled back or damaged comes back without ever breaking a
// promise, and in the end the cluster is as it was.
#include "sim/store/shards/disk_verbs.h"
#include "tests/nightly/nightly.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

constexpr bool kRepair = true;

void ExpectAllTakePart(Cluster& cluster) {
  EXPECT_TRUE(cluster.Converges());
  // Any two of three are a majority.
  for (const NodeId away : cluster.nodes()) {
    cluster.Crash(away);
    const NodeId asked = away == n1 ? n2 : n1;
    EXPECT_EQ(cluster.Ask(asked, "SET k without" + ToString(away)), "OK");
    EXPECT_EQ(cluster.Ask(asked, "SET new" + ToString(away) + " x"), "OK");
    cluster.Start(away);
    cluster.AwaitServing(away);
    EXPECT_TRUE(cluster.Converges());
  }
}

TEST(LostMemory, AnEmptiedDiskIsFilledAgain) {
  Cluster cluster(3, 1, kRepair);
  cluster.WriteSome("v");
  WipeDisk(cluster, n3);
  cluster.Start(n3);
  cluster.AwaitServing(n3);
  EXPECT_EQ(cluster.Ask(n3, "GET k"), "\"v4\"");
  cluster.RunFor(Seconds(5));  // until it knows all objects
  ExpectAllTakePart(cluster);
}

// Two of three could decide, but if the cluster is not new, the third may know of other decisions.
TEST(LostMemory, ANewClusterBeginsOnceAllHaveMet) {
  Cluster cluster(3, 1, kRepair);
  for (const NodeId node : cluster.nodes()) WipeDisk(cluster, node);
  for (const NodeId node : {n1, n2}) {
    cluster.Start(node);
    cluster.AwaitServing(node);
  }
  EXPECT_NE(cluster.Ask(n1, "SET k early"), "OK");
  cluster.Start(n3);
  cluster.AwaitServing(n3);
  EXPECT_EQ(cluster.Ask(n1, "SET k v"), "OK");
  cluster.RunFor(Seconds(1));
  for (const NodeId node : cluster.nodes()) {
    EXPECT_EQ(cluster.HostOf(node, "k").generations().own, Generation()) << "as if lost";
  }
  ExpectAllTakePart(cluster);
}

// Some of them have begun, and the others have not: these are new all the same.
TEST(LostMemory, ANewClusterMayCrashWhileItBegins) {
  for (uint64_t seed = 1; seed <= 100; ++seed) {
    Cluster cluster(3, seed, kRepair);
    for (const NodeId node : cluster.nodes()) WipeDisk(cluster, node);
    for (const NodeId node : cluster.nodes()) cluster.Start(node);
    const auto has_begun = [&](NodeId node) {
      return cluster.serving(node) && cluster.HostOf(node, "k").generations().announced;
    };
    const auto begun = [&] { return has_begun(n1) + has_begun(n2) + has_begun(n3); };
    ASSERT_TRUE(cluster.RunUntil([&] { return begun() > 0; }, Seconds(3)));
    const bool busy = seed % 2 == 0;  // clients do not wait for it
    for (const NodeId node : cluster.nodes()) {
      if (busy) cluster.Begin(node, "SET k" + ToString(node) + " v");
    }
    cluster.RunFor(Microseconds(static_cast<int64_t>(seed) * 10));  // until it is durable with some
    cluster.CrashAll();
    for (const NodeId node : cluster.nodes()) cluster.Start(node);
    ASSERT_TRUE(cluster.RunUntil([&] { return begun() == 3; }, Seconds(5))) << seed;
    for (const NodeId node : cluster.nodes()) {
      EXPECT_TRUE(busy || cluster.HostOf(node, "k").generations().own == Generation()) << seed;
      ASSERT_EQ(cluster.Ask(node, "SET new" + ToString(node) + " v"), "OK") << seed;
    }
  }
}

// The others might have chosen something together with what it has forgotten.
TEST(LostMemory, AnEmptiedDiskDoesNotVoteWhileOneOfTheOthersIsAway) {
  Cluster cluster(3, 1, kRepair);
  cluster.WriteSome("v");
  cluster.Crash(n2);
  EXPECT_EQ(cluster.Ask(n1, "SET k last"), "OK");  // held by n1 and n3
  WipeDisk(cluster, n3);
  cluster.Crash(n1);
  cluster.Start(n2);
  cluster.Start(n3);
  cluster.AwaitServing(n2);
  cluster.AwaitServing(n3);
  EXPECT_NE(cluster.Ask(n2, "GET k"), "\"v4\"") << "two that do not know of the last write";
  EXPECT_NE(cluster.Ask(n3, "SET k other"), "OK");
  cluster.Start(n1);
  cluster.AwaitServing(n1);
  cluster.RunFor(Seconds(2));
  EXPECT_EQ(cluster.Ask(n3, "GET k"), "\"last\"");
}

// Each page of names takes as long as a step of anti-entropy.
TEST(LostMemory, AllObjectsAreKnownAgainInTheEndOnSlowLinksToo) {
  Cluster cluster(3, 1, kRepair);
  for (int i = 0; i < 1200; ++i) {
    ASSERT_EQ(cluster.Ask(n1, "SET k" + std::to_string(i) + " v"), "OK");
  }
  WipeDisk(cluster, n3);
  LinkOptions slow;
  slow.latency = {Milliseconds(300), Milliseconds(300), {}, {}};
  cluster.SetAllLinks(slow);
  cluster.Start(n3);
  cluster.AwaitServing(n3);
  const auto knows_all = [&] { return cluster.HostOf(n3, "k").generations().knows_all; };
  EXPECT_TRUE(cluster.RunUntil(knows_all, Seconds(60)));
}

TEST(LostMemory, ADiskThatIsRolledBackLearnsWhatItHasForgotten) {
  Cluster cluster(3, 1, kRepair);
  cluster.WriteSome("v");
  SnapshotDisk(cluster, n3);
  cluster.WriteSome("w");
  RollBackDisk(cluster, n3);
  cluster.Start(n3);
  cluster.AwaitServing(n3);
  EXPECT_EQ(cluster.Ask(n3, "GET k"), "\"w4\"");
  cluster.RunFor(Seconds(5));
  ExpectAllTakePart(cluster);
}

// Nobody says that it is one, but the others remember more of its log.
TEST(LostMemory, AnOldDiskThatComesBackIsNoticed) {
  Cluster cluster(3, 1, kRepair);
  cluster.WriteSome("v");
  SnapshotDisk(cluster, n3);
  cluster.WriteSome("w");
  cluster.RunFor(Seconds(2));
  ReturnOldDisk(cluster, n3);
  cluster.Start(n3);
  const auto begun_anew = [&] {
    return cluster.serving(n3) && cluster.HostOf(n3, "k").generations().own == Generation(2);
  };
  EXPECT_TRUE(cluster.RunUntil(begun_anew, Seconds(5)));
  EXPECT_EQ(cluster.Ask(n3, "GET k"), "\"w4\"");
  cluster.RunFor(Seconds(5));
  ExpectAllTakePart(cluster);
}

TEST(LostMemory, ARottenLogIsMendedFromTheOthers) {
  for (uint64_t seed = 1; seed <= ShortOrNightly(5, 20); ++seed) {
    Cluster cluster(3, seed, kRepair);
    cluster.WriteSome("v");
    ASSERT_TRUE(RotDisk(cluster, n3, 3));
    cluster.Restart(n3);
    cluster.AwaitServing(n3);
    ASSERT_EQ(cluster.Ask(n3, "GET k"), "\"v4\"") << "seed " << seed;
    cluster.RunFor(Seconds(3));
    ASSERT_TRUE(cluster.Converges()) << "seed " << seed;
  }
}

TEST(LostMemory, TwoOfFiveMayLoseTheirsAtOnce) {
  Cluster cluster(5, 1, kRepair);
  cluster.WriteSome("v");
  WipeDisk(cluster, n4);
  WipeDisk(cluster, n5);
  cluster.Start(n4);
  cluster.Start(n5);
  cluster.AwaitServing(n4);
  cluster.AwaitServing(n5);
  EXPECT_EQ(cluster.Ask(n5, "GET k"), "\"v4\"");
  cluster.RunFor(Seconds(5));
  EXPECT_TRUE(cluster.Converges());
  cluster.Crash(n1);
  cluster.Crash(n2);
  EXPECT_EQ(cluster.Ask(n4, "SET k after"), "OK");
  EXPECT_EQ(cluster.Ask(n5, "SET other new"), "OK");
}

TEST(LostMemory, ItMayBeLostAgainAndAgain) {
  Cluster cluster(3, 1, kRepair);
  for (int round = 0; round < 5; ++round) {
    cluster.WriteSome("r" + std::to_string(round) + "-");
    WipeDisk(cluster, n2);
    cluster.Start(n2);
    cluster.RunFor(Milliseconds(round * 30));  // wherever it has got to
    cluster.Restart(n2);
    cluster.AwaitServing(n2);
    ASSERT_EQ(cluster.Ask(n2, "GET k"), "\"r" + std::to_string(round) + "-4\"");
  }
  cluster.RunFor(Seconds(5));
  ExpectAllTakePart(cluster);
}

}  // namespace
}  // namespace paxosstore::sim
