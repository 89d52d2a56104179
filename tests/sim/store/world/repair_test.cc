// How fast a node repairs, and when it says that it is done.
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/shards/operator.h"
#include "tests/core/replica/planted_bug_cases.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

// As `paxosctl health` judges it.
bool SaysItIsComplete(Cluster& cluster, NodeId node) {
  if (!cluster.host(node, ShardId()).holds()) return false;
  const ShardStats stats = cluster.host(node, ShardId()).replica().stats();
  return stats.shards_incomplete + stats.objects_recovering + stats.objects_behind == 0;
}

TEST(Repair, AllDisksAreReplacedInTurnAsSoonAsEachNodeSaysItIsComplete) {
  for (const int hashes : {1, 40}) {
    WorldOptions options = Cluster::Options(3, /*repair=*/true);
    options.shard->copies_max = 4;
    options.shard->copy_piece_bytes = 64;
    options.shard->copy_bytes_per_second = 200;
    Cluster cluster(options, 1);
    for (int i = 0; i < 20 * hashes; ++i) {
      const std::string words = std::to_string(i % hashes) + " f" + std::to_string(i);
      ASSERT_EQ(cluster.Ask(n1, "HSET h" + words + " " + std::string(40, 'v')), "(integer) 1");
    }
    for (const NodeId node : {n3, n2, n1}) {
      ReplicaHost& host = cluster.host(node, ShardId());
      cluster.Crash(node);
      host.WipeDisk();
      cluster.Start(node);
      if (node == n2) {
        cluster.RunFor(Seconds(2));
        cluster.Restart(node);  // it forgets what it was copying
      }
      ASSERT_TRUE(cluster.RunUntil([&] { return SaysItIsComplete(cluster, node); }, Seconds(120)));
      for (int i = 0; i < hashes; ++i)
        ASSERT_EQ(host.replica().InspectElements("h" + std::to_string(i)).elements.size(), 20u);
    }
  }
}

// Writes a hash of about a megabyte.
void WriteLargeHash(Cluster& cluster) {
  for (int i = 0; i < 50; ++i) {
    std::string line = "HSET h";
    for (int j = 0; j < 20; ++j)
      line += " f" + std::to_string(i * 20 + j) + " " + std::string(1000, 'v');
    ASSERT_EQ(cluster.Ask(n1, line), "(integer) 20");
  }
  cluster.RunFor(Seconds(1));
}

TEST(Repair, CopiesOnlyTheChangesOfALargeObject) {
  WorldOptions options = Cluster::Options(3, /*repair=*/true);
  options.engines_differ = false;
  options.engines = {};
  options.engines.lsm.memtable_bytes = 64 << 10;
  options.engines.lsm.changes_kept = 64;
  Cluster cluster(options, 1);
  WriteLargeHash(cluster);
  cluster.Crash(n3);
  for (int i = 0; i < 1100; ++i) {
    const std::string field = "new" + std::to_string(i / 2);
    ASSERT_EQ(cluster.Ask(n1, i % 2 == 0 ? "HSET h " + field + " v" : "HDEL h " + field),
              "(integer) 1");
  }
  cluster.Start(n3);
  ASSERT_TRUE(cluster.Converges());
  const ShardStats stats = cluster.host(n3, ShardId()).replica().stats();
  EXPECT_EQ(stats.copied_by_changes, 1u);
  EXPECT_LT(stats.copied_bytes, 550u * 25) << "more than the names of the deleted fields";
}

TEST(Repair, ServesALargeObjectWhileItIsCopied) {
  WorldOptions options = Cluster::Options(3, /*repair=*/true);
  options.shard->copy_piece_bytes = 1000;
  Cluster cluster(options, 1);
  WriteLargeHash(cluster);
  ReplicaHost& host = cluster.host(n3, ShardId());
  cluster.Crash(n3);
  host.WipeDisk();
  cluster.Start(n3);
  ASSERT_TRUE(cluster.RunUntil([&] { return host.holds() && host.replica().stats().copies > 0; },
                               Seconds(10)));
  EXPECT_EQ(cluster.Ask(n3, "HLEN h"), "(integer) 1000");
  EXPECT_EQ(cluster.Ask(n3, "HDEL h f7"), "(integer) 1");
  EXPECT_EQ(cluster.Ask(n3, "HEXISTS h f7"), "(integer) 0");
  EXPECT_LT(host.replica().stats().copied_bytes, 500'000u);
  EXPECT_TRUE(cluster.Converges());
}

TEST(Repair, AnEmptyNodeIsFilledWithoutAMessageForEachObject) {
  constexpr uint64_t kKeys = 1000;
  for (const NodeId empty : {n3, n4}) {
    WorldOptions options = Cluster::Options(4, /*repair=*/true);
    options.initial_members = 3;
    Cluster cluster(options, 1);
    Operator changes(&cluster);
    for (uint64_t i = 0; i < kKeys; ++i) {
      ASSERT_EQ(cluster.Ask(n1, "SET s" + std::to_string(i) + " v"), "OK");
      ASSERT_EQ(cluster.Ask(n1, "HSET h" + std::to_string(i / 2) + " f" + std::to_string(i) + " v"),
                "(integer) 1");
    }
    cluster.RunFor(Seconds(1));
    uint64_t messages = 0, entries = 0;
    cluster.set_on_message([&](const Hop&, const Message& message) {
      if (const auto* page = std::get_if<RangeReply>(&message.body))
        entries += page->entries.size();
      if (const auto* reads = std::get_if<ReadBundle>(&message.body))
        messages += reads->queries.size();
      ++messages;
    });
    ReplicaHost& host = cluster.host(empty, ShardId());
    if (empty == n4) {
      changes.Add(n4);
    } else {
      cluster.Crash(n3);
      host.WipeDisk();
      cluster.Start(n3);
    }
    const auto is_filled = [&] {
      return host.holds() && host.shard()->is_member() && host.generations().knows_all &&
             host.shard()->has_taken_over();
    };
    EXPECT_TRUE(cluster.RunUntil(is_filled, Seconds(3)));
    cluster.set_on_message(nullptr);
    EXPECT_EQ(host.shard()->live_keys(), kKeys * 3 / 2);
    EXPECT_EQ(host.replica().InspectElements("h7").elements.size(), 2u);
    EXPECT_LT(entries, kKeys * 2) << "only one donor sends each entry";
    EXPECT_LT(messages, kKeys / 3);
  }
}

TEST(Repair, AnEmptyNodeIsFilledQuicklyWhileAnotherOfFiveIsDown) {
  constexpr uint64_t kKeys = 1000;
  WorldOptions options = Cluster::Options(5, /*repair=*/true);
  options.shard->anti_entropy_objects = 8;
  options.shard->inventory_rate = 1000;
  Cluster cluster(options, 1);
  for (uint64_t i = 0; i < kKeys; ++i)
    ASSERT_EQ(cluster.Ask(n1, "SET s" + std::to_string(i) + " v"), "OK");
  ReplicaHost& host = cluster.host(n3, ShardId());
  cluster.Crash(n5);
  cluster.Crash(n3);
  host.WipeDisk();
  cluster.Start(n3);
  EXPECT_TRUE(cluster.RunUntil([&] { return host.holds() && host.shard()->live_keys() == kKeys; },
                               Seconds(20)));
}

TEST(Repair, EndsWhileAKeyIsWrittenWithoutABreak) {
  for (uint64_t seed = 1; seed <= 5; ++seed) {
    Cluster cluster(3, seed, /*repair=*/true);
    ASSERT_EQ(cluster.Ask(n1, "SET k v"), "OK");
    cluster.Crash(n3);
    cluster.host(n3, ShardId()).WipeDisk();
    cluster.Start(n3);
    // So node 1 has a pending entry almost all the time.
    DiskOptions slow = cluster.options().disk;
    slow.sync_latency.base = Milliseconds(20);
    cluster.SetDisk(n2, slow);
    // The first question about the key is lost.
    bool has_asked = false;
    cluster.oracles().set_tap([&](const Report& report) {
      const auto* sent = std::get_if<SendReport>(&report);
      if (sent != nullptr && sent->from == n3 && sent->to == n2 &&
          std::holds_alternative<ReadQuery>(sent->message.body) && !std::exchange(has_asked, true))
        cluster.queue().Schedule(cluster.now(), kWorld, EventKind::kWorld,
                                 [&] { cluster.network().ResetConnection(n3, n2); });
    });
    const Instant end = cluster.now() + Seconds(4);
    while (!SaysItIsComplete(cluster, n3) && cluster.now() < end)
      ASSERT_EQ(cluster.Ask(n1, "SET k v"), "OK");
    EXPECT_TRUE(cluster.host(n3, ShardId()).generations().knows_all) << "seed " << seed;
    EXPECT_TRUE(has_asked);
  }
}

TEST(Repair, TakesInTheKeysThatAreMadeMeanwhile) {
  WorldOptions options = Cluster::Options(3, /*repair=*/true);
  options.shard->inventory_rate = 200;
  options.shard->anti_entropy_objects = 1;
  options.shard->resident_objects_max = 20;
  Cluster cluster(options, 1);
  for (int i = 0; i < 1000; ++i)
    ASSERT_EQ(cluster.Ask(n1, "SET old" + std::to_string(i) + " v"), "OK");
  ReplicaHost& host = cluster.host(n3, ShardId());
  cluster.Crash(n3);
  host.WipeDisk();
  cluster.Start(n3);
  const Instant end = cluster.now() + Seconds(30);
  int made = 999'999;
  while (!(host.holds() && host.generations().knows_all) && cluster.now() < end)
    ASSERT_EQ(cluster.Ask(n1, "SET new" + std::to_string(made--) + " v"), "OK");
  ASSERT_TRUE(host.generations().knows_all);
  const auto left = static_cast<int64_t>(host.replica().stats().objects_recovering);
  ASSERT_GT(left, 100);
  const auto is_complete = [&] { return SaysItIsComplete(cluster, n3); };
  EXPECT_TRUE(cluster.RunUntil([&] { return host.replica().stats().objects_recovering == 0; },
                               Milliseconds(100)));
  EXPECT_TRUE(cluster.RunUntil(is_complete, options.shard->anti_entropy_every * 3));
}

TEST(Repair, VotesAgainWhileNewKeysComeFasterThanItChecks) {
  WorldOptions options = Cluster::Options(3, /*repair=*/true);
  options.shard->inventory_rate = 2000;
  options.shard->anti_entropy_every = Milliseconds(50);
  options.shard->anti_entropy_objects = 1;
  Cluster cluster(options, 3);
  int made = 100'000;
  const auto make_some = [&] {
    for (int i = 0; i < 7; ++i) cluster.Begin(n1, "SET order" + std::to_string(made++) + " v");
    EXPECT_EQ(cluster.Ask(n1, "SET order" + std::to_string(made++) + " v"), "OK");
  };
  for (int i = 0; i < 100; ++i) make_some();
  ReplicaHost& host = cluster.host(n3, ShardId());
  cluster.Crash(n3);
  host.WipeDisk();
  cluster.Start(n3);
  ASSERT_TRUE(
      cluster.RunUntil([&] { return host.holds() && host.generations().announced; }, Seconds(5)));
  const Instant end = cluster.now() + Seconds(2);
  while (!host.generations().knows_all && cluster.now() < end) make_some();
  EXPECT_TRUE(host.generations().knows_all);
}

INSTANTIATE_TEST_SUITE_P(
    Repair, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kLackingElementsUncounted",
         "Repair.AllDisksAreReplacedInTurnAsSoonAsEachNodeSaysItIsComplete"},
        {"kRecoveryNeedsAPause", "Repair.EndsWhileAKeyIsWrittenWithoutABreak"},
        {"kChosenPutsOffRecovery", "Repair.EndsWhileAKeyIsWrittenWithoutABreak"},
        {"kNewKeysLeftToAntiEntropy", "Repair.TakesInTheKeysThatAreMadeMeanwhile"},
    }),
    PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore::sim
