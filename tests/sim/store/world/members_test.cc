// Changes of members, by script: one test for each rule of core/replica/membership.
#include <gmock/gmock.h>

#include <algorithm>

#include "core/cluster/members_object.h"
#include "core/replica/context/shard_options.h"
#include "sim/lib/machines/network_faults.h"
#include "sim/store/shards/disk_verbs.h"
#include "tests/core/replica/planted_bug_cases.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

// Three members, and three nodes that wait. Without anti-entropy only a takeover brings them data.
class Growing : public Cluster {
 public:
  explicit Growing(Duration anti_entropy_every = Seconds(3600), bool unanimous_writes = true)
      : Cluster(With(anti_entropy_every, unanimous_writes), 1) {
    RunFor(Milliseconds(50));
  }
  // For schedules that count on prepares and majorities.
  static Growing WithoutUnanimity() { return Growing(Seconds(3600), /*unanimous_writes=*/false); }

  Shard& At(NodeId node) { return *host(node, ShardId()).shard(); }
  uint32_t CountsBy(NodeId node) { return At(node).membership().configuration.id.value(); }
  MemberChange Add(NodeId node) {
    absl::StatusOr<uint64_t> blank;
    RunUntil([&] { return (blank = host(node, ShardId()).router()->lifecycle().Prepare()).ok(); },
             Seconds(1));
    return {MemberChange::Kind::kAdd, {.id = node, .blank = blank.value()}};
  }
  static MemberChange Remove(NodeId node) { return {MemberChange::Kind::kRemove, {node}}; }
  // Why it was not made within two seconds; empty: it was.
  std::string Make(NodeId asked, const MemberChange& change) {
    absl::Status status;
    RunUntil([&] { return !absl::IsUnavailable(status = At(asked).ChangeMembers(change)); },
             Seconds(2));
    return std::string(status.message());
  }
  bool TakesOver(NodeId node) {
    return RunUntil(
        [&] {
          return CountsBy(node) > 0 &&
                 std::ranges::count(At(node).membership().taken_over, node) > 0;
        },
        Seconds(5));
  }
  void StartAgain(NodeId node) {
    Restart(node);
    AwaitServing(node);
  }

 private:
  static WorldOptions With(Duration anti_entropy_every, bool unanimous_writes) {
    WorldOptions options = Options(6, /*repair=*/true);
    options.initial_members = 3;
    options.shard->anti_entropy_every = anti_entropy_every;
    options.shard->unanimous_writes = unanimous_writes;
    options.shard->inventory_rate = 5000;  // A range of a state transfer then has 500 objects.
    return options;
  }
};

TEST(Members, DataOutlivesAllFounders) {
  Growing cluster;
  for (int i = 0; i < 600; ++i)
    ASSERT_EQ(cluster.Ask(n1, "SET k" + std::to_string(i) + " v"), "OK");
  EXPECT_EQ(cluster.Ask(n4, "GET k1"), "\"v\"") << "it passes the request on";
  for (uint32_t old = 1; old <= 3; ++old) {
    ASSERT_EQ(cluster.Make(old == 1 ? n3 : n4, cluster.Add(NodeId(old + 3))), "");
    ASSERT_EQ(cluster.Make(n4, cluster.Remove(NodeId(old))), "");
  }
  for (int i = 0; i < 600; ++i) ASSERT_EQ(cluster.Ask(n5, "GET k" + std::to_string(i)), "\"v\"");
  EXPECT_EQ(cluster.At(n5).live_keys(), 600u) << "the list of members is no key";
  cluster.StartAgain(n1);
  EXPECT_TRUE(cluster.At(n1).membership().configuration.WasRemoved(n1)) << "it keeps its files";
}

TEST(Members, ChangesThatAreNotAllowedSayWhy) {
  Growing cluster;
  EXPECT_THAT(cluster.Make(n1, cluster.Remove(n2)), HasSubstr("fewer than three"));
  EXPECT_THAT(cluster.Make(n1, cluster.Remove(n5)), HasSubstr("is not a member"));
  ASSERT_EQ(cluster.Make(n1, cluster.Add(n4)), "");
  ASSERT_EQ(cluster.Make(n1, cluster.Add(n5)), "");
  EXPECT_THAT(cluster.Make(n1, cluster.Add(NodeId(6))), HasSubstr("five members"));
  ASSERT_TRUE(cluster.TakesOver(n5));
  cluster.Crash(n2);
  cluster.Crash(n3);
  cluster.StartAgain(n1);  // it has not missed them yet
  EXPECT_THAT(cluster.Make(n1, cluster.Remove(n4)), HasSubstr("would not form a quorum"));
  ASSERT_EQ(cluster.Make(n1, cluster.Remove(n2)), "");
  EXPECT_THAT(cluster.Make(n1, {MemberChange::Kind::kAdd, {n2}}), HasSubstr("never used again"));
}

// Of slot 9, node 1 is the preferred one of three, and node 2 of four.
TEST(Members, TheRightToTheFirstEntryEndsWithTheFirstChange) {
  std::string key = "k";
  for (int i = 0; SlotOfObject(key) != 9; ++i) key = "k" + std::to_string(i);
  Growing cluster = Growing::WithoutUnanimity();
  cluster.Isolate(n2);
  ASSERT_EQ(cluster.Ask(n1, "SET " + key + " x"), "OK");
  cluster.StartAgain(n3);  // it has its vote, but does not know any more that x was chosen
  cluster.HealNetwork();
  cluster.Isolate(n1);
  ASSERT_EQ(cluster.Make(n2, cluster.Add(n4)), "");
  EXPECT_EQ(cluster.Ask(n2, "SET " + key + " y GET"), "\"x\"");
}

TEST(Members, NobodyAnswersAReplicaThatCountsByEarlierOnes) {
  Growing cluster;
  cluster.StallDisk(n3, Seconds(1));
  ASSERT_EQ(cluster.Make(n1, cluster.Add(n4)), "");
  ASSERT_TRUE(cluster.TakesOver(n2));
  EXPECT_EQ(cluster.Ask(n3, "GET k"), "(nil)");
  EXPECT_EQ(cluster.CountsBy(n3), 1u);
}

TEST(Members, CountOnlyOnceTheyAreDurable) {
  Growing cluster;
  cluster.StallDisk(n3, Seconds(1));
  ASSERT_EQ(cluster.Make(n1, cluster.Add(n4)), "");
  cluster.RunFor(Milliseconds(100));
  const uint32_t before = cluster.CountsBy(n3);
  cluster.Isolate(n3);
  cluster.StartAgain(n3);
  EXPECT_EQ(cluster.CountsBy(n3), before);
}

TEST(Members, TwoChangesAtOnceAreMadeOneAfterTheOther) {
  Growing cluster;
  const MemberChange one = cluster.Add(n4), other = cluster.Add(n5);
  cluster.At(n1).ChangeMembers(one).IgnoreError();
  EXPECT_EQ(cluster.Make(n2, other), "");
  EXPECT_EQ(cluster.Make(n1, one), "");
  EXPECT_THAT(cluster.MembersOf(ShardId()), ElementsAre(n1, n2, n3, n4, n5));
}

TEST(Members, InitialMembersTakeOverFromEachOtherBeforeOneGoes) {
  const Configuration initial_members = Configuration::OfFounders({n1, n2, n3, n4, n5});
  const Configuration first = AfterChange(initial_members, Growing::Remove(n2)).value();
  EXPECT_EQ(first.members, initial_members.members);
  EXPECT_THAT(AfterChange(first, Growing::Remove(n2))->Nodes(), ElementsAre(n1, n3, n4, n5));
}

TEST(Members, PromisesAreTakenOver) {
  Growing cluster = Growing::WithoutUnanimity();
  ASSERT_EQ(cluster.Ask(n2, "SET k v"), "OK");
  cluster.RunFor(Milliseconds(10));
  cluster.Begin(n1, "SET k w");
  const auto promise_of = [&](NodeId node) {
    return cluster.At(node).Inspect("k").pending.promised;
  };
  ASSERT_TRUE(cluster.RunUntil([&] { return !promise_of(n2).IsNone(); }, Seconds(1)));
  cluster.Pause(n1);
  ASSERT_EQ(cluster.Make(n2, cluster.Add(n4)), "");
  ASSERT_TRUE(cluster.TakesOver(n4));
  EXPECT_EQ(promise_of(n4), promise_of(n1));
}

// As with the numbers of orders, each name is the last one of the list.
TEST(Members, TakeOverWhileNewKeysComeFasterThanItsRate) {
  Growing cluster;
  int made = 100'000;
  const auto make_some = [&] {
    for (int i = 0; i < 23; ++i) cluster.Begin(n1, "SET order" + std::to_string(made++) + " v");
    EXPECT_EQ(cluster.Ask(n1, "SET order" + std::to_string(made++) + " v"), "OK");
  };
  for (int i = 0; i < 40; ++i) make_some();
  ASSERT_EQ(cluster.Make(n1, cluster.Add(n4)), "");
  const Instant end = cluster.now() + Milliseconds(600);
  const auto has_ended = [&] {
    return cluster.CountsBy(n1) == 1 && cluster.At(n1).has_taken_over();
  };
  while (!has_ended() && cluster.now() < end) make_some();
  EXPECT_TRUE(has_ended());
}

TEST(Members, ElementsThatWereTakenOverSurviveAPowerCut) {
  Growing cluster;
  for (int i = 0; i < 5; ++i)
    ASSERT_EQ(cluster.Ask(n1, "HSET k f" + std::to_string(i) + " v"), "(integer) 1");
  ASSERT_EQ(cluster.Make(n1, cluster.Add(n4)), "");
  ASSERT_TRUE(cluster.TakesOver(n4));
  cluster.CrashAll();
  cluster.StartAgain(n4);
  EXPECT_EQ(cluster.At(n4).InspectElements("k").elements.size(), 5u);
}

// Only nodes 3 and 4 know that node 4 is a member. Then node 3 forgets it.
TEST(Members, ALostDiskIsToldToTheMemberThatWasJustAdded) {
  Growing cluster = Growing::WithoutUnanimity();
  const MemberChange add = cluster.Add(n4);
  const std::string members = MembersObjectOf(cluster.placement(), ShardId());
  cluster.Isolate(n2);
  cluster.BlockOneWay(n4, n1);
  ASSERT_NE(cluster.placement().PreferredReplica(members, {}), n3)
      << "else node 1 would see both votes";
  cluster.At(n3).ChangeMembers(add).IgnoreError();
  ASSERT_TRUE(cluster.RunUntil(
      [&] { return cluster.At(n1).Inspect(members).pending.value != nullptr; }, Seconds(1)));
  cluster.BlockOneWay(n3, n1);
  ASSERT_TRUE(cluster.RunUntil([&] { return cluster.CountsBy(n4) == 1; }, Seconds(1)));
  ASSERT_EQ(cluster.CountsBy(n1), 0u);
  cluster.Pause(n4);
  WipeDisk(cluster, n3);
  // What is on its way to the others is lost with them.
  for (const NodeId node : {n1, n2}) cluster.Crash(node);
  for (const NodeId from : {n1, n2, n3}) {
    for (const NodeId to : {n1, n2, n3}) {
      if (from != to) cluster.network().SetBlocked(from, to, false);
    }
  }
  cluster.RunFor(Seconds(5));
  for (const NodeId node : {n1, n2, n3}) cluster.StartAgain(node);
  const auto rejoined = [&] { return cluster.HostOf(n3, "k").generations().announced; };
  EXPECT_FALSE(cluster.RunUntil(rejoined, Seconds(3)));
  cluster.HealAll();
  EXPECT_TRUE(cluster.RunUntil(rejoined, Seconds(20)));
}

// After the power cut, only the disk of node 1 holds the change.
TEST(Members, AnAbandonedChangeDoesNotKeepALostDiskFromRejoining) {
  Growing cluster = Growing::WithoutUnanimity();
  const MemberChange add = cluster.Add(n4);
  const std::string members = MembersObjectOf(cluster.placement(), ShardId());
  cluster.Isolate(n2);
  cluster.At(n3).ChangeMembers(add).IgnoreError();
  ASSERT_TRUE(cluster.RunUntil(
      [&] { return cluster.At(n1).Inspect(members).pending.value != nullptr; }, Seconds(1)));
  WipeDisk(cluster, n3);
  cluster.RunFor(Milliseconds(20));
  ASSERT_EQ(cluster.CountsBy(n1), 0u);
  for (const NodeId node : {n1, n2}) cluster.Crash(node);
  cluster.HealNetwork();
  cluster.RunFor(Seconds(5));
  for (const NodeId node : {n1, n2, n3}) cluster.StartAgain(node);
  EXPECT_TRUE(cluster.RunUntil([&] { return cluster.HostOf(n3, "k").generations().announced; },
                               Seconds(20)));
}

TEST(Members, OneThatWasRemovedGoesOnTellingIt) {
  Growing cluster;
  ASSERT_EQ(cluster.Make(n1, cluster.Add(n4)), "");
  cluster.RunFor(Seconds(1));
  cluster.Crash(n3);
  ASSERT_EQ(cluster.Make(n1, cluster.Remove(n4)), "");
  cluster.RunFor(Milliseconds(10));
  cluster.CrashAll();
  cluster.StartAgain(n4);
  cluster.RunFor(Milliseconds(100));
  cluster.StartAgain(n3);
  EXPECT_TRUE(cluster.RunUntil([&] { return cluster.CountsBy(n3) == 2; }, Seconds(2)));
}

TEST(Members, WhoHasLostItsLogHasNotTakenOverAnyMore) {
  Growing cluster;
  ASSERT_EQ(cluster.Make(n1, cluster.Add(n4)), "");
  cluster.RunFor(Seconds(1));
  SnapshotDisk(cluster, n2);
  RollBackDisk(cluster, n2);
  cluster.StartAgain(n2);
  // It has told of its loss, and cannot get anything back.
  ASSERT_TRUE(cluster.RunUntil(
      [&] {
        return cluster.host(n1, ShardId()).generations().Of(n2) != Generation() &&
               cluster.host(n2, ShardId()).generations().announced;
      },
      Seconds(2)));
  for (const NodeId other : {n3, n4}) SetLinkCut(cluster, n2, other, true);
  cluster.RunFor(Seconds(2));
  EXPECT_THAT(cluster.At(n1).membership().taken_over, ElementsAre(n1, n3, n4));
}

TEST(Members, AnAddedDiskThatWasReplacedDoesNotJoinAsItsReplacement) {
  Growing cluster(Milliseconds(100));
  cluster.WriteSome("v");
  const MemberChange addition = cluster.Add(n4);
  cluster.Pause(n4);
  ASSERT_EQ(cluster.Make(n1, addition), "");
  ReplaceMachine(cluster, n4);
  cluster.StartAgain(n4);
  cluster.RunFor(Seconds(5));
  ASSERT_EQ(cluster.Make(n1, cluster.Add(n5)), "");
  const Generation of_replacement = cluster.host(n4, ShardId()).generations().own;
  ReturnOldMachine(cluster, n4);
  cluster.RunFor(Seconds(1));
  cluster.StartAgain(n4);
  ReplicaHost& old = cluster.host(n4, ShardId());
  ASSERT_TRUE(
      cluster.RunUntil([&] { return old.holds() && old.generations().announced; }, Seconds(10)));
  EXPECT_GT(old.generations().own, of_replacement);
}

// Flips a bit in each copy of `text` on the disk.
void Damage(DiskModel& disk, const std::string& text) {
  for (const std::string& file : disk.DurableNames()) {
    const std::string bytes = *disk.DurableContents(file, 0, disk.DurableDataEnd(file));
    for (size_t at = bytes.find(text); at != bytes.npos; at = bytes.find(text, at + 1))
      ASSERT_TRUE(disk.FlipBit(file, at, 3).ok());
  }
}

TEST(Members, AMachineThatWasReplacedWhileItRefilledFormsNoMajority) {
  WorldOptions options = Cluster::Options(3, /*repair=*/true);
  options.shard->inventory_rate = 1;
  options.shard->silent_heartbeats_max =
      20;  // Node 2 keeps accepting requests while it is cut off.
  options.shard->anti_entropy_every = Milliseconds(50);
  Cluster cluster(options, 1);
  ReplicaHost& host = cluster.host(n1, ShardId());
  ASSERT_EQ(cluster.Ask(n2, "SET k old"), "OK");
  ASSERT_EQ(cluster.Ask(n2, "SET other precious"), "OK");
  for (int machine = 0; machine < 2; ++machine) {
    ReplaceMachine(cluster, n1);
    cluster.Start(n1);
    cluster.AwaitServing(n1);
    ASSERT_TRUE(cluster.RunUntil([&] { return host.generations().announced; }, Seconds(5)));
    cluster.RunFor(Milliseconds(500));
    ASSERT_FALSE(host.generations().knows_all);
    ASSERT_FALSE(host.shard()->Inspect("k").recovering);
  }
  ASSERT_TRUE(cluster.RunUntil([&] { return host.generations().knows_all; }, Seconds(20)));
  cluster.RunFor(Seconds(1));
  cluster.Isolate(n2);
  ASSERT_EQ(cluster.Ask(n1, "SET k new"), "OK");
  cluster.network().ResetConnection(n1, n2);  // Otherwise the write would reach node 2 later.

  ReturnOldMachine(cluster, n1);
  cluster.Isolate(n1);
  cluster.RunFor(Milliseconds(10));
  cluster.Start(n1);
  cluster.AwaitServing(n1);
  Damage(host.disk(), "precious");
  ASSERT_TRUE(cluster.RunUntil([&] { return !host.generations().announced; }, Seconds(1)));
  cluster.HealNetwork();
  cluster.Isolate(n3);
  for (const Instant end = cluster.now() + Seconds(5); cluster.now() < end;) {
    ASSERT_NE(cluster.Ask(n2, "GET k"), "\"old\"");
    ASSERT_TRUE(cluster.RunFor(Milliseconds(100)));
  }
  cluster.HealAll();
  EXPECT_TRUE(cluster.Converges());
  cluster.RunFor(Seconds(2));
  EXPECT_EQ(cluster.Ask(n2, "GET k"), "\"new\"");
}

TEST(Members, ANewOneHearsThoseThatLostADiskBefore) {
  Growing cluster(Milliseconds(100));
  WipeDisk(cluster, n1);
  cluster.StartAgain(n1);
  cluster.RunFor(Seconds(3));
  ASSERT_EQ(cluster.Make(n2, cluster.Add(n4)), "");
  cluster.RunFor(Milliseconds(100));
  cluster.Crash(n2);
  EXPECT_EQ(cluster.Ask(n4, "SET k v"), "OK");
}

TEST(Members, NoWriteWaitsForATimeOut) {
  Growing cluster;
  ASSERT_EQ(cluster.Ask(n1, "SET k v"), "OK");
  DiskOptions slower = cluster.options().disk;
  slower.sync_latency.base = Milliseconds(1);
  for (const NodeId node : {n2, n3, n4, n5}) cluster.SetDisk(node, slower);
  const auto write_takes = [&] {
    const Instant began = cluster.now();
    EXPECT_EQ(cluster.Ask(n1, "SET k v"), "OK");
    return cluster.now() - began;
  };
  for (const MemberChange& change :
       {cluster.Add(n4), cluster.Add(n5), cluster.Remove(n2), cluster.Remove(n3)}) {
    for (int after = 0; after < 5; after += cluster.At(n1).ChangeMembers(change).ok() ? 1 : 0) {
      ASSERT_LT(write_takes(), Milliseconds(10));
    }
    // The first query of the state transfer also arrives before the others have adopted the change.
    ASSERT_TRUE(
        cluster.RunUntil([&] { return cluster.At(n1).has_taken_over(); }, Milliseconds(40)));
  }
}

TEST(Members, OnlyAWholeConfigurationIsDecoded) {
  const Configuration whole{
      ConfigurationId(3),
      {{n1}, {n3}, {n4, "host", 8001, 7001, UINT64_MAX, Generation(2), "north"}},
      {n2}};
  const std::string bytes = Encode(whole);
  EXPECT_EQ(DecodeConfiguration(bytes).value(), whole);
  for (size_t size = 0; size < bytes.size(); ++size) {
    EXPECT_FALSE(DecodeConfiguration(bytes.substr(0, size)).ok()) << size;
  }
  EXPECT_FALSE(DecodeConfiguration(bytes + "x").ok());
  EXPECT_FALSE(DecodeConfiguration(Encode(Configuration{whole.id, {{n1}, {n3}, {n3}}, {}})).ok());
  EXPECT_FALSE(DecodeConfiguration(Encode(Configuration{whole.id, whole.members, {n3}})).ok());
}

INSTANTIATE_TEST_SUITE_P(
    Members, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kChangeBeforeTakeover", "Members.DataOutlivesAllFounders"},
        {"kTakeoverEndsEarly", "Members.DataOutlivesAllFounders"},
        {"kFirstEntryOwnedAnew", "Members.TheRightToTheFirstEntryEndsWithTheFirstChange"},
        {"kOlderConfigurationHeard", "Members.NobodyAnswersAReplicaThatCountsByEarlierOnes"},
        {"kConfigurationNotSynced", "Members.CountOnlyOnceTheyAreDurable"},
        {"kChangeNotCompared", "Members.TwoChangesAtOnceAreMadeOneAfterTheOther"},
        {"kTakeoverLeavesPromises", "Members.PromisesAreTakenOver"},
        {"kTakeoverNotFlushed", "Members.ElementsThatWereTakenOverSurviveAPowerCut"},
        {"kRefillingDiskNotFenced",
         "Members.AMachineThatWasReplacedWhileItRefilledFormsNoMajority"},
        {"kRejoinsAmongFormerMembers", "Members.ALostDiskIsToldToTheMemberThatWasJustAdded"},
        {"kGenerationsNotHandedOn", "Members.ANewOneHearsThoseThatLostADiskBefore"},
        {"kEarlyMessagesDropped", "Members.NoWriteWaitsForATimeOut"},
    }),
    PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore::sim
