// Tombstones are removed, and each danger of that has a script.
#include <gmock/gmock.h>

#include <algorithm>
#include <string>
#include <vector>

#include "core/cluster/members_object.h"
#include "core/paxoslog/default_object.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/shards/disk_verbs.h"
#include "sim/store/shards/operator.h"
#include "tests/core/replica/planted_bug_cases.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

constexpr Duration kLifetime = Milliseconds(100);

class Collecting : public Cluster {
 public:
  explicit Collecting(uint32_t nodes = 3, Duration anti_entropy_every = Seconds(1))
      : Cluster(With(nodes, anti_entropy_every), 1) {
    RunFor(Milliseconds(50));
  }

  // Returns the `n`th other name in the slot of "k".
  static std::string Neighbour(int n) {
    for (int number = 0;; ++number) {
      std::string name = "n" + std::to_string(number);
      if (SlotOfObject(name) == SlotOfObject("k") && n-- == 0) return name;
    }
  }
  ReplicaHost& At(NodeId node) { return host(node, ShardId()); }
  ShardStats StatsOf(NodeId node) { return At(node).shard()->stats(); }
  bool HasRecord(NodeId node, const std::string& name) {
    return !At(node).replica().Load(name).value().unrecorded;
  }
  // Creates and deletes the key.
  void Bury(const std::string& key) {
    EXPECT_EQ(Ask(n1, "SET " + key + " v"), "OK");
    EXPECT_EQ(Do(n1, "DEL " + key)->outcome, Outcome::kOk);
  }
  bool Removes(const std::string& key, const std::vector<NodeId>& nodes) {
    const auto has_it = [&](NodeId node) { return HasRecord(node, key); };
    RunFor(Milliseconds(10));
    return RunUntil([&] { return std::ranges::none_of(nodes, has_it); }, Seconds(20));
  }

 private:
  static WorldOptions With(uint32_t nodes, Duration anti_entropy_every) {
    WorldOptions options = Options(nodes, /*repair=*/true);
    options.shard->tombstone_lifetime = kLifetime;
    options.shard->anti_entropy_every = anti_entropy_every;
    return options;
  }
};

TEST(Tombstones, OfDeletedAndExpiredKeysLeaveOnlyTheDefaultObject) {
  Collecting cluster;
  const std::string expiring = Collecting::Neighbour(0), hash = Collecting::Neighbour(1);
  cluster.Bury("k");
  ASSERT_EQ(cluster.Ask(n2, "SET " + expiring + " v PX 50"), "OK");
  cluster.Do(n3, "HSET " + hash + " f v");
  cluster.RunFor(Milliseconds(100));
  cluster.Do(n3, "DEL " + hash);
  cluster.RunFor(Seconds(4));
  for (const NodeId node : {n1, n2, n3}) {
    EXPECT_EQ(cluster.StatsOf(node).stored_objects, 1u);
    EXPECT_EQ(cluster.StatsOf(node).tombstones, 0u);
    EXPECT_EQ(cluster.At(node).engine().Applied(hash), EntryId());
  }
  cluster.CrashAll();
  cluster.StartAll();
  cluster.AwaitServing(n1);
  EXPECT_EQ(cluster.StatsOf(n1).stored_objects, 1u);
  EXPECT_TRUE(cluster.Converges());
}

TEST(Tombstones, OfOneSlotShareTheirMessages) {
  constexpr uint64_t kKeys = 120;
  WorldOptions options = Cluster::Options(3, /*repair=*/false);
  options.shard->tombstone_lifetime = Seconds(1);
  Cluster cluster(options, 1);
  cluster.RunFor(Milliseconds(200));
  std::vector<std::string> keys;
  for (int number = 0; keys.size() < kKeys; ++number) {
    std::string name = "n" + std::to_string(number);
    if (SlotOfObject(name) == 0) keys.push_back(std::move(name));
  }
  for (const std::string& key : keys) ASSERT_EQ(cluster.Ask(n1, "SET " + key + " v"), "OK");
  for (const std::string& key : keys) cluster.Begin(n1, "DEL " + key);
  cluster.RunFor(Milliseconds(900));
  const ShardStats before = cluster.stats();
  ASSERT_TRUE(cluster.RunUntil([&] { return cluster.stats().tombstones_removed == 3 * kKeys; },
                               Seconds(1)));
  EXPECT_EQ(cluster.stats().entries_proposed - before.entries_proposed, kKeys + 1);
  EXPECT_LT(cluster.stats().messages_sent - before.messages_sent, kKeys);
}

TEST(Tombstones, OfAMassDeletionAreLeftToEachPreferredReplica) {
  constexpr uint64_t kKeys = 6000, kUsedSlots = 60;
  WorldOptions options = Cluster::Options(3, /*repair=*/false);
  options.shard->tombstone_lifetime = Milliseconds(20);
  Cluster cluster(options, 1);
  cluster.RunFor(Milliseconds(200));
  std::vector<std::string> keys;
  for (int number = 0; keys.size() < kKeys; ++number) {
    std::string name = "n" + std::to_string(number);
    if (SlotOfObject(name) < kUsedSlots) keys.push_back(std::move(name));
  }
  for (const std::string& key : keys) cluster.Begin(n1, "SET " + key + " v");
  cluster.RunFor(Milliseconds(500));
  const uint64_t before = cluster.stats().entries_proposed;
  for (const std::string& key : keys) cluster.Begin(n1, "DEL " + key);
  ASSERT_TRUE(cluster.RunUntil([&] { return cluster.stats().tombstones_removed == 3 * kKeys; },
                               Seconds(5)));
  // Each key needs one entry for its deletion and one for its skip value.
  EXPECT_LT(cluster.stats().entries_proposed - before, 2 * kKeys + kKeys / 10);
}

TEST(ExpiryBacklog, IsLeftToEachPreferredReplicaUntilItStops) {
  constexpr uint64_t kKeys = 1500;
  WorldOptions options = Cluster::Options(3, /*repair=*/false);
  options.shard->expire_objects = 20;
  options.disk.sync_latency.base = Milliseconds(2);
  Cluster cluster(options, 1);
  cluster.RunFor(Milliseconds(200));
  for (uint64_t i = 0; i < kKeys; ++i) cluster.Begin(n1, "SET k" + std::to_string(i) + " v EX 2");
  const auto keys = [&] { return cluster.HostOf(n1, "k").shard()->live_keys(); };
  cluster.RunFor(Seconds(7));
  const uint64_t overdue = keys(), proposals = cluster.stats().entries_proposed;
  cluster.RunFor(Seconds(2));
  ASSERT_GT(keys(), 100u);
  EXPECT_GT(overdue - keys(), 100u);
  // Most expired keys must be removed by a single proposal, without competition between replicas.
  EXPECT_LT(cluster.stats().entries_proposed - proposals, (overdue - keys()) * 3 / 2);
  cluster.Crash(n3);
  EXPECT_TRUE(cluster.RunUntil([&] { return keys() == 0; }, Seconds(15)));
}

TEST(Tombstones, ANewKeyStillNeedsNoPrepare) {
  for (const uint32_t nodes : {3, 5}) {
    Collecting cluster(nodes);
    cluster.Bury("k");
    ASSERT_TRUE(cluster.Removes("k", cluster.nodes()));
    const NodeId preferred =
        cluster.placement().PreferredReplica("k", cluster.At(n1).shard()->configuration());
    const uint64_t prepares = cluster.stats().prepares;
    EXPECT_EQ(cluster.Ask(preferred, "SET k again"), "OK");
    EXPECT_EQ(cluster.stats().prepares, prepares);
  }
}

TEST(Tombstones, TheVersionGoesOnSoThatWatchSeesAKeyThatCameAndWent) {
  Collecting cluster;
  const EntryId watched = cluster.Do(n2, "GET k")->version;
  cluster.Bury("k");
  const EntryId deleted = cluster.Do(n2, "GET k")->version;
  ASSERT_TRUE(cluster.Removes("k", {n1, n2, n3}));
  EXPECT_GT(cluster.Do(n2, "GET k")->version, deleted);

  Request exec;
  exec.object = "k";
  exec.commands.push_back(MakeCommand("SET k v"));
  exec.unchanged.push_back({"k", "", watched});
  std::optional<Result> result;
  cluster.At(n2).Submit(exec, [&](Result answer) { result = std::move(answer); });
  ASSERT_TRUE(cluster.RunUntil([&] { return result.has_value(); }, Seconds(5)));
  EXPECT_EQ(result->outcome, Outcome::kOk);
  EXPECT_THAT(result->replies, testing::IsEmpty());
}

TEST(Tombstones, ARequestFromBeforeTheDeletionDoesNotActAgain) {
  Collecting cluster;
  const RequestId id{ClientId(1), 1, EntryId()};
  ASSERT_EQ(cluster.Ask(n1, "SET k v", id), "OK");
  cluster.Do(n1, "DEL k");
  ASSERT_TRUE(cluster.Removes("k", {n1, n2, n3}));
  EXPECT_EQ(cluster.Do(n2, "SET k v", id)->outcome, Outcome::kExpired);
  EXPECT_EQ(cluster.Ask(n3, "GET k"), cluster.Ask(n3, "GET never"));
}

TEST(Tombstones, AReplicaThatWasDownBringsNoKeyBackAndHidesNone) {
  Collecting cluster(3, Seconds(3600));
  const std::string missed = Collecting::Neighbour(0);
  ASSERT_EQ(cluster.Ask(n1, "SET k old"), "OK");
  cluster.RunFor(Milliseconds(300));
  cluster.Crash(n3);
  ASSERT_EQ(cluster.Ask(n1, "SET " + missed + " kept"), "OK");
  const std::string kept = cluster.Ask(n1, "GET " + missed);
  cluster.Do(n1, "DEL k");
  ASSERT_TRUE(cluster.Removes("k", {n1, n2}));
  cluster.Start(n3);
  cluster.AwaitServing(n3);
  // Node 3 learns of the default object before anybody asks it about the key that it has missed.
  cluster.Bury(Collecting::Neighbour(1));
  ASSERT_TRUE(cluster.Removes(Collecting::Neighbour(1), {n1, n2, n3}));
  EXPECT_EQ(cluster.Ask(n3, "GET " + missed), kept);
  EXPECT_EQ(cluster.Ask(n3, "GET k"), cluster.Ask(n3, "GET never"));
  EXPECT_TRUE(cluster.Removes("k", {n3}));
}

TEST(Tombstones, ARestoredDiskBringsNoKeyBackAndTrustsNoDefaultObject) {
  Collecting cluster;
  const std::string early = Collecting::Neighbour(0);
  cluster.Bury(early);
  ASSERT_TRUE(cluster.Removes(early, {n1, n2, n3}));
  ASSERT_EQ(cluster.Ask(n1, "SET k old"), "OK");
  cluster.RunFor(Milliseconds(300));
  SnapshotDisk(cluster, n3);
  cluster.Do(n1, "DEL k");
  ASSERT_TRUE(cluster.Removes("k", {n1, n2, n3}));
  RollBackDisk(cluster, n3);
  cluster.Pause(n1);
  cluster.Start(n3);
  cluster.AwaitServing(n3);
  // Without its lost records, the node cannot tell which objects the default object spoke for.
  EXPECT_EQ(cluster.At(n3).shard()->Inspect(Collecting::Neighbour(1)).chosen, EntryId());
  cluster.Resume(n1);
  EXPECT_TRUE(cluster.Converges());
  EXPECT_EQ(cluster.Ask(n3, "GET k"), cluster.Ask(n3, "GET never"));
  EXPECT_TRUE(cluster.Removes("k", {n1, n2, n3}));
}

TEST(Tombstones, AreRemovedAlthoughARoundTakesLongerThanTheirLifetime) {
  constexpr int kKeys = 96, kBurst = 32;
  std::vector<std::string> keys;
  for (int number = 0; keys.size() < kKeys; ++number) {
    std::string name = "n" + std::to_string(number);
    if (SlotOfObject(name) == 0) keys.push_back(std::move(name));
  }
  for (const int64_t sync_ms : {2, 5, 10, 20, 40}) {
    SCOPED_TRACE(sync_ms);
    WorldOptions options = Cluster::Options(3, /*repair=*/true);
    options.shard->tombstone_lifetime = Milliseconds(20);
    options.disk.sync_latency.base = Milliseconds(sync_ms);
    options.store.group_bytes_max = 128;  // Each record needs its own sync.
    Cluster cluster(options, /*seed=*/sync_ms == 2 ? 4 : 5);
    cluster.AwaitServing(n1);
    for (const std::string& key : keys) ASSERT_EQ(cluster.Ask(n1, "SET " + key + " v"), "OK");
    // The first kBurst keys are deleted at once. The others follow one by one, so that new garbage
    // collection cycles keep starting.
    for (int i = 0; i < kKeys; ++i) {
      cluster.Begin(NodeId(1 + i % 3), "DEL " + keys[i]);
      if (i >= kBurst) cluster.RunFor(Milliseconds(sync_ms) * 10);
    }
    const auto has_record = [&](const std::string& key) {
      return !cluster.host(n1, ShardId()).replica().Load(key).value().unrecorded;
    };
    // Most records of the first deletions must be removed while deletions still continue, and all
    // records must be removed afterwards.
    EXPECT_LE(std::count_if(keys.begin(), keys.begin() + kBurst, has_record), kBurst / 4);
    cluster.RunFor(Milliseconds(sync_ms) * kKeys * 20);
    EXPECT_EQ(std::ranges::count_if(keys, has_record), 0);
  }
}

TEST(Tombstones, InTheSlotOfTheConfigurationDoNotKeepMembersFromChanging) {
  WorldOptions options = Cluster::Options(4, /*repair=*/true);
  options.initial_members = 3;
  options.shard->tombstone_lifetime = kLifetime;
  Cluster cluster(options, 1);
  const uint32_t slot = SlotOfObject(MembersObjectOf(cluster.placement(), ShardId()));
  std::string key;
  for (int number = 0; key.empty() || SlotOfObject(key) != slot; ++number)
    key = "n" + std::to_string(number);
  ASSERT_EQ(cluster.Ask(n1, "SET " + key + " v PX 1"), "OK");
  cluster.RunFor(Seconds(3));
  ASSERT_GT(cluster.stats().tombstones_removed, 0u);
  Operator person(&cluster);
  person.Add(n4);
  for (int i = 0; i < 100 && person.FindUnfinished().has_value(); ++i)
    cluster.RunFor(Milliseconds(100));
  EXPECT_EQ(person.FindUnfinished(), std::nullopt);
  EXPECT_TRUE(cluster.Converges());
}

INSTANTIATE_TEST_SUITE_P(
    Tombstones, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kTombstonesStay", "Tombstones.OfDeletedAndExpiredKeysLeaveOnlyTheDefaultObject"},
        {"kDefaultNotInherited", "Tombstones.TheVersionGoesOnSoThatWatchSeesAKeyThatCameAndWent"},
        {"kSkipForgetsRequests", "Tombstones.ARequestFromBeforeTheDeletionDoesNotActAgain"},
        {"kExcludedNotRecorded", "Tombstones.AReplicaThatWasDownBringsNoKeyBackAndHidesNone"},
        {"kDefaultKeptAfterLoss",
         "Tombstones.ARestoredDiskBringsNoKeyBackAndTrustsNoDefaultObject"},
    }),
    PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore::sim
