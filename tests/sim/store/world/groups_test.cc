// Shards with several groups, by script: one test for each rule that a single group does not need.
#include <gmock/gmock.h>

#include <algorithm>

#include "core/cluster/members_object.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/shards/disk_verbs.h"
#include "sim/store/shards/operator.h"
#include "tests/core/replica/planted_bug_cases.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

using Kind = MemberChange::Kind;

struct InitialCluster {
  uint32_t initial_members = 3;
  uint32_t objects_a_second = 10'000;
  Duration anti_entropy_every = Seconds(3600);  // then only a takeover brings data
};

// Nodes 1, 4 and 7 are one zone, 2 and 5 the next. One half of the slots moves; the other one has
// the configuration.
class Split : public Cluster {
 public:
  explicit Split(const InitialCluster& setup = {}) : Cluster(With(setup), 1) {
    RunFor(Milliseconds(50));
  }

  const uint32_t half = SlotOfObject(MembersObjectOf(placement(), ShardId())) < kSlots / 2 ? 1 : 0;
  const SlotSet moving = SlotsOfMovable(options(), half);

  ReplicaHost& At(NodeId node) { return host(node, ShardId()); }
  // Sets `count` keys of these slots, and returns them.
  std::vector<std::string> Fill(const SlotSet& slots, size_t count, const char* verb = "SET ",
                                const char* rest = " v") {
    std::vector<std::string> keys;
    while (keys.size() < count) {
      std::string key = "k" + std::to_string(++named_);
      if (!slots.Contains(SlotOfObject(key))) continue;
      EXPECT_EQ(Do(n1, verb + key + rest)->outcome, Outcome::kOk);
      keys.push_back(std::move(key));
    }
    RunFor(Milliseconds(10));
    return keys;
  }
  size_t CountHeld(NodeId node, const std::vector<std::string>& keys) {
    return static_cast<size_t>(std::ranges::count_if(keys, [&](const std::string& key) {
      return At(node).shard()->Inspect(key).chosen != EntryId();
    }));
  }
  void MoveTo(NodeId to) {
    operator_.Move(half, to);
    for (int i = 0; i < 200 && operator_.FindUnfinished().has_value(); ++i)
      RunFor(Milliseconds(100));
    ASSERT_EQ(operator_.FindUnfinished(), std::nullopt);
  }
  // A single step, asked for at node 3. False if it is not made in time.
  bool Change(Kind kind, NodeId node, const SlotSet& slots, Duration limit = Seconds(5),
              const std::vector<NodeId>& same_zone = {}) {
    const auto is_made = [&] {
      const absl::StatusOr<uint64_t> blank = At(node).router()->lifecycle().route().NamesSelf()
                                                 ? 0
                                                 : At(node).router()->lifecycle().Prepare();
      return blank.ok() &&
             At(n3)
                 .shard()
                 ->ChangeMembers({kind, {.id = node, .blank = *blank}, slots, same_zone})
                 .ok();
    };
    return RunUntil(is_made, limit);
  }
  // The first step of a move within a zone, with a takeover that is too slow to end meanwhile.
  void BeginMove(NodeId to) {
    operator_.Move(half, to);
    ASSERT_TRUE(RunUntil([&] { return NewestOf(ShardId()).Find(to) != nullptr; }, Seconds(5)));
    RunFor(Milliseconds(50));
  }
  bool TakesOver(NodeId node) {
    const auto has = [&] {
      return At(node).shard()->configuration().id == ConfigurationOf(ShardId()) &&
             At(node).shard()->has_taken_over();
    };
    return RunUntil(has, Seconds(10));
  }
  // Node 1 is cut off, begins to write the key, and has its slot taken away and given back.
  void WritesAloneAndReturns(const std::string& key) {
    Isolate(n1);
    Begin(n1, "SET " + key + " lost");
    RunFor(Milliseconds(10));
    promised_alone = At(n1).shard()->Inspect(key).pending.promised;
    ASSERT_TRUE(Change(Kind::kRelease, n1, moving));
    RunFor(Milliseconds(100));
    HealNetwork();
    ASSERT_TRUE(RunUntil([&] { return CountHeld(n1, {key}) == 0; }, Seconds(5)));
    ASSERT_TRUE(Change(Kind::kAdd, n1, moving));
    ASSERT_TRUE(TakesOver(n1));
  }
  ObjectPage ListAt(NodeId node) {
    std::optional<ObjectPage> page;
    At(node).router()->ListObjects("", 500, [&page](ObjectPage got) { page = std::move(got); });
    EXPECT_TRUE(RunUntil([&] { return page.has_value(); }, Seconds(5)));
    return page.value_or(ObjectPage());
  }

  Ballot promised_alone;

 private:
  static WorldOptions With(const InitialCluster& setup) {
    WorldOptions options = Options(7, /*repair=*/true);
    options.initial_members = setup.initial_members;
    options.parts = 2;
    options.shard->inventory_rate = setup.objects_a_second;
    options.shard->anti_entropy_every = setup.anti_entropy_every;
    return options;
  }

  Operator operator_{this};
  int named_ = 0;
};

TEST(Groups, HalfOfTheSlotsGoAwayAndComeBack) {
  Split cluster;
  const auto moved = cluster.Fill(cluster.moving, 60, "HSET ", " f v");
  const auto kept = cluster.Fill(~cluster.moving, 40);
  for (const NodeId to : {n4, n5, n6}) cluster.MoveTo(to);
  cluster.Restart(n1);
  cluster.AwaitServing(n1);
  EXPECT_EQ(cluster.CountHeld(n1, moved), 0u);
  EXPECT_EQ(cluster.CountHeld(n4, kept), 0u);
  EXPECT_EQ(cluster.At(n1).shard()->live_keys(), 40u);
  for (const NodeId to : {n1, n2, n3}) cluster.MoveTo(to);
  EXPECT_TRUE(cluster.NewestOf(ShardId()).groups.empty());
  for (const NodeId node : {n4, n5, n6}) cluster.Crash(node);
  for (const std::string& key : moved) ASSERT_EQ(cluster.Ask(n7, "HGET " + key + " f"), "\"v\"");
}

// Found by moves_under_everything. There are more of them than one step of the removal looks at.
TEST(Groups, ElementsGoAwayAlsoIfTheLogHasLostTheirObjects) {
  Split cluster({.anti_entropy_every = Seconds(1)});  // the inventory goes on at that pace
  const auto moved = cluster.Fill(cluster.moving, 1200, "HSET ", " f v");
  const auto count_in_engine = [&](const std::vector<std::string>& keys) {
    return std::ranges::count_if(keys, [&](const std::string& key) {
      return cluster.At(n1).replica().Applied(key) != EntryId();
    });
  };
  ASSERT_TRUE(cluster.Change(Kind::kAdd, n4, cluster.moving));
  ASSERT_TRUE(cluster.TakesOver(n4));
  cluster.RunFor(Seconds(5));
  const std::vector<std::string> written = cluster.At(n1).disk().DurableNames();
  const auto kept = cluster.Fill(~cluster.moving, 1200, "HSET ", " f v");  // the log goes on
  ASSERT_TRUE(cluster.Change(Kind::kRelease, n1, cluster.moving));
  const auto knows = [&] { return cluster.At(n1).shard()->configuration().id.value() == 2; };
  ASSERT_TRUE(cluster.RunUntil(knows, Seconds(1)));
  cluster.Crash(n1);
  for (const std::string& file : written) {
    if (file.starts_with("log-")) cluster.At(n1).disk().LoseFile(file, /*old=*/false);
  }
  cluster.Start(n1);
  cluster.AwaitServing(n1);
  ASSERT_LT(std::ssize(moved) / 2, count_in_engine(moved));
  ASSERT_LT(cluster.CountHeld(n1, moved), moved.size()) << "nothing was lost";
  cluster.RunFor(Seconds(10));
  EXPECT_EQ(count_in_engine(moved), 0);
  EXPECT_EQ(count_in_engine(kept), std::ssize(kept));
}

TEST(Groups, EveryNodeListsAndCountsAllKeys) {
  Split cluster({.initial_members = 6});
  cluster.Fill(SlotSet::All(), 100);
  cluster.Crash(n5);
  for (const NodeId node : {n1, n2, n3, n4, n6, n7}) {
    const ObjectPage page = cluster.ListAt(node);
    EXPECT_EQ(page.objects.size(), 100u);
    EXPECT_EQ(page.live_keys, 100u);
  }
  cluster.Crash(n6);
  EXPECT_EQ(cluster.ListAt(n2).refused, "no quorum answered");
}

TEST(Groups, NothingIsRemovedBeforeTheGroupHoldsAllOfIt) {
  Split cluster({.objects_a_second = 100});
  const auto keys = cluster.Fill(cluster.moving, 100);
  ASSERT_TRUE(cluster.Change(Kind::kAdd, n4, cluster.moving));
  ASSERT_TRUE(cluster.Change(Kind::kRelease, n1, cluster.moving));
  cluster.RunFor(Milliseconds(500));
  EXPECT_EQ(cluster.CountHeld(n1, keys), 100u);
  cluster.RunFor(Seconds(3));
  EXPECT_EQ(cluster.CountHeld(n1, keys), 0u);
}

TEST(Groups, WhoGetsSlotsBackUsesNoBallotAgain) {
  Split cluster;
  const std::string key = cluster.Fill(cluster.moving, 1)[0];
  ASSERT_EQ(cluster.Ask(n2, "SET " + key + " v"), "OK");
  ASSERT_TRUE(cluster.Change(Kind::kAdd, n4, cluster.moving));
  cluster.RunFor(Milliseconds(100));
  cluster.WritesAloneAndReturns(key);
  cluster.Isolate(n1);
  cluster.Begin(n1, "SET " + key + " w");
  cluster.RunFor(Milliseconds(10));
  EXPECT_GT(cluster.At(n1).shard()->Inspect(key).pending.promised, cluster.promised_alone);
}

// The oracle "one value per ballot" judges this.
TEST(Groups, WhoGetsSlotsBackOwnsNoEntry) {
  Split cluster;
  ASSERT_TRUE(cluster.Change(Kind::kAdd, n4, cluster.moving));
  cluster.RunFor(Milliseconds(100));
  // The value is too large for a page, so node 1 learns it again through the object's protocol.
  const std::string value = " " + std::string(20'000, 'v');
  const std::string key = cluster.Fill(cluster.moving, 1, "SET ", value.c_str())[0];
  cluster.WritesAloneAndReturns(key);
  ASSERT_EQ(cluster.promised_alone, FastBallot(n1));
  EXPECT_EQ(cluster.Ask(n1, "APPEND " + key + " w"), "(integer) 20001");
}

// Of its group only node 4 has heard that node 7 has joined. Then it forgets that.
TEST(Groups, ALostDiskIsToldToTheNeighbourThatOnlyTheKeepersKnow) {
  Split cluster;
  for (const NodeId to : {n4, n5, n6}) cluster.MoveTo(to);
  ASSERT_TRUE(cluster.RunUntil([&] { return cluster.At(n7).router()->lifecycle().Prepare().ok(); },
                               Seconds(1)));
  for (const NodeId from : {n1, n2, n3, n4, n7}) {
    for (const NodeId to : {n5, n6}) cluster.network().SetBlocked(from, to, true);
  }
  ASSERT_TRUE(cluster.Change(Kind::kAdd, n7, cluster.moving));
  cluster.RunFor(Milliseconds(100));
  WipeDisk(cluster, n4);
  cluster.RunFor(Seconds(5));  // what it had sent is lost
  cluster.Partition({{n1, n2, n3, n7}, {n4, n5, n6}});
  cluster.RunFor(Seconds(1));
  cluster.Start(n4);
  const auto rejoined = [&] {
    return cluster.At(n4).holds() && cluster.At(n4).generations().announced;
  };
  EXPECT_FALSE(cluster.RunUntil(rejoined, Seconds(5)));
  cluster.HealAll();
  EXPECT_TRUE(cluster.RunUntil(rejoined, Seconds(20)));
}

TEST(Groups, WhoHasLostItsDiskKnowsAllOnlyWhenItKnowsEachGroup) {
  Split cluster({.initial_members = 6, .anti_entropy_every = Seconds(1)});
  std::vector<std::string> keys = cluster.Fill(SlotSet::All(), 200);
  std::erase_if(keys, [&](const auto& key) { return !cluster.NewestOf(ShardId()).Holds(n1, key); });
  WipeDisk(cluster, n1);
  cluster.Start(n1);
  cluster.AwaitServing(n1);
  // A peer may take a second to reconnect, and the next question may come a second after that.
  ASSERT_TRUE(cluster.RunUntil([&] { return cluster.At(n1).generations().announced; }, Seconds(2)));
  cluster.Crash(n5);
  const auto knows_all = [&] { return cluster.At(n1).generations().knows_all; };
  EXPECT_FALSE(cluster.RunUntil(knows_all, Seconds(10)));
  cluster.Start(n5);
  ASSERT_TRUE(cluster.RunUntil(knows_all, Seconds(20)));
  for (const std::string& key : keys) {
    const LogState state = cluster.At(n1).shard()->Inspect(key);
    ASSERT_TRUE(state.chosen != EntryId() && !state.recovering) << key;
  }
}

TEST(Groups, WhoWasAwayCatchesUpInEachOfThem) {
  Split cluster({.initial_members = 6, .anti_entropy_every = Milliseconds(100)});
  cluster.Crash(n4);
  cluster.Fill(SlotSet::All(), 40);
  cluster.RunFor(Seconds(5));
  cluster.Start(n4);
  EXPECT_TRUE(cluster.Converges());
}

// The oracle "chosen is kept" judges this.
TEST(Groups, TakeOverAlsoWhenANodeHasGone) {
  Split cluster;
  for (const NodeId node : {n4, n5}) ASSERT_TRUE(cluster.Change(Kind::kAdd, node, cluster.moving));
  cluster.RunFor(Milliseconds(100));
  for (const NodeId node : {n4, n5}) cluster.Crash(node);
  const auto keys = cluster.Fill(cluster.moving, 5);
  for (const NodeId node : {n4, n5}) cluster.Start(node);
  cluster.RunFor(Seconds(1));
  for (const NodeId node : {n1, n2})
    ASSERT_TRUE(cluster.Change(Kind::kRelease, node, cluster.moving));
  cluster.RunFor(Seconds(1));
  EXPECT_EQ(cluster.CountHeld(n4, keys), 5u);
}

TEST(Groups, ATakeoverMakesUpForEarlierOnes) {
  Split cluster({.objects_a_second = 1000});
  const auto keys = cluster.Fill(cluster.moving, 100);
  ASSERT_TRUE(cluster.Change(Kind::kAdd, n4, cluster.moving));
  cluster.Pause(n4);
  ASSERT_TRUE(cluster.Change(Kind::kAdd, n5, ~cluster.moving));
  cluster.Resume(n4);
  ASSERT_TRUE(cluster.TakesOver(n4));
  EXPECT_EQ(cluster.CountHeld(n4, keys), 100u);
}

TEST(Groups, OnlyThoseThatChangeAreTakenOverAndWaitedFor) {
  Split cluster({.objects_a_second = 100});
  for (const NodeId to : {n4, n5, n6}) cluster.MoveTo(to);
  cluster.Fill(SlotSet::All(), 400);
  ASSERT_TRUE(cluster.Change(Kind::kAdd, n7, cluster.moving));
  EXPECT_FALSE(cluster.Change(Kind::kRelease, n4, cluster.moving, Seconds(1)));
  EXPECT_TRUE(cluster.At(n1).shard()->has_taken_over());
  EXPECT_EQ(cluster.At(n1).shard()->membership().objects_taken, 0u);
  EXPECT_TRUE(cluster.Change(Kind::kRelease, n4, cluster.moving));
}

TEST(Groups, TheSlotsOfADeadNodeGoToTheOtherOneOfItsZone) {
  Split cluster({.initial_members = 6});
  const auto keys = cluster.Fill(SlotSet::All(), 50);
  cluster.Crash(n5);
  cluster.RunFor(Seconds(3));
  Operator hand(&cluster);
  hand.Remove(n5);
  ASSERT_TRUE(
      cluster.RunUntil([&] { return cluster.NewestOf(ShardId()).WasRemoved(n5); }, Seconds(10)));
  ASSERT_TRUE(cluster.TakesOver(n2));
  EXPECT_EQ(cluster.CountHeld(n2, keys), 50u);
}

// The keepers 1, 2 and 3 share no group with nodes 4, 5 and 6. Node 4 cannot rejoin without node 1.
TEST(Groups, NoChangeCountsOnANodeThatIsConnectedButCannotVote) {
  Split cluster({.anti_entropy_every = Seconds(1)});
  for (const NodeId to : {n4, n5, n6}) cluster.MoveTo(to);
  const auto keys = cluster.Fill(SlotSet::All(), 20);
  cluster.Crash(n1);
  WipeDisk(cluster, n4);
  cluster.Start(n4);
  cluster.RunFor(Seconds(3));
  const ConfigurationId before = cluster.ConfigurationOf(ShardId());
  EXPECT_FALSE(cluster.Change(Kind::kAdd, n4, ~cluster.moving, Seconds(3)));
  EXPECT_FALSE(cluster.Change(Kind::kAdd, n4, ~cluster.moving, Seconds(3), {n1}));
  EXPECT_FALSE(cluster.Change(Kind::kAdd, n7, cluster.moving, Seconds(3))) << "two of four";
  ASSERT_EQ(cluster.ConfigurationOf(ShardId()), before);
  for (const std::string& key : keys) ASSERT_EQ(cluster.Ask(n2, "GET " + key), "\"v\"");
  cluster.Start(n1);
  EXPECT_TRUE(cluster.Change(Kind::kAdd, n4, ~cluster.moving, Seconds(20)));
}

TEST(Groups, AnyZoneMayBeDownWhileSlotsMove) {
  for (const std::vector<NodeId>& zone : {std::vector{n1, n4, n7}, {n2, n5}, {n3, n6}}) {
    Split cluster({.objects_a_second = 1});
    const auto keys = cluster.Fill(cluster.moving, 40);
    cluster.BeginMove(n4);
    for (const NodeId node : zone) cluster.Crash(node);
    cluster.RunFor(Seconds(6));  // The others now know that these are gone.
    ASSERT_EQ(cluster.NewestOf(ShardId()).HoldersOf(keys[0]).size(), 4u);
    for (const NodeId node : cluster.nodes()) {
      if (!cluster.running(node)) continue;
      const std::string& key = keys[node.value()];
      ASSERT_EQ(cluster.Ask(node, "GET " + key), "\"v\"");
      ASSERT_EQ(cluster.Ask(node, "APPEND " + key + " w"), "(integer) 2");
      ASSERT_EQ(cluster.ListAt(node).objects.size(), keys.size());
    }
  }
}

// The two nodes that stay are a quorum, so they are enough as witnesses.
TEST(Groups, BothNodesOfAHandoverMayLoseTheirDisks) {
  Split cluster({.anti_entropy_every = Seconds(1)});
  const auto keys = cluster.Fill(cluster.moving, 20);
  ASSERT_TRUE(cluster.Change(Kind::kAdd, n4, cluster.moving, Seconds(5), {n1}));
  ASSERT_TRUE(cluster.TakesOver(n4));
  for (const NodeId node : {n1, n4}) WipeDisk(cluster, node);
  for (const NodeId node : {n1, n4}) cluster.Start(node);
  const auto votes = [&](NodeId node) {
    return cluster.At(node).holds() && cluster.At(node).generations().knows_all;
  };
  ASSERT_TRUE(cluster.RunUntil([&] { return votes(n1) && votes(n4); }, Seconds(30)));
  cluster.Crash(n2);
  for (const std::string& key : keys) ASSERT_EQ(cluster.Ask(n4, "GET " + key), "\"v\"");
}

TEST(Groups, ClientsOfTheNodeThatGivesSlotsAwayNoticeNothing) {
  Split cluster;
  const auto keys = cluster.Fill(SlotSet::All(), 50);
  Operator hand(&cluster);
  hand.Move(cluster.half, n4);
  std::vector<Cluster::Answer> answers;
  for (size_t i = 0; i < 1000; ++i) {
    answers.push_back(cluster.Begin(n1, "SET " + keys[i % keys.size()] + " w"));
    cluster.RunFor(Microseconds(100));
  }
  ASSERT_EQ(cluster.ConfigurationOf(ShardId()), ConfigurationId(2));
  cluster.RunFor(Seconds(1));
  for (const Cluster::Answer& answer : answers) ASSERT_EQ(answer->value().outcome, Outcome::kOk);
}

TEST(Groups, OnlyAWholeListOfThemIsDecoded) {
  Configuration whole{
      ConfigurationId(3),
      {{n1}, {n2}, {n3}, {n4}},
      {},
      /*data_format=*/0,
      {{{0, 9}, {n1, n2, n3}, ConfigurationId(1)}, {{10, 99}, {n2, n3, n4}, ConfigurationId(3)}},
      /*has_had_groups=*/true};
  EXPECT_EQ(DecodeConfiguration(Encode(whole)).value(), whole);
  for (const SlotGroup& wrong :
       std::vector<SlotGroup>{{{9, 99}, {n2, n3, n4}},
                              {{10, kSlots}, {n2, n3, n4}},
                              {{99, 10}, {n2, n3, n4}},
                              {{10, 99}, {n3, n4}},
                              {{10, 99}, {n4, n3, n2}},
                              {{10, 99}, {n1, n2, n3}},
                              {{10, 99}, {n3, n4, n5}},
                              {{10, 99}, {n2, n3, n4}, ConfigurationId(4)}}) {
    whole.groups[1] = wrong;
    EXPECT_FALSE(DecodeConfiguration(Encode(whole)).ok()) << ToString(whole);
  }
  whole.data_format = kDataFormatOfHandovers;
  for (const SlotGroup& wrong : std::vector<SlotGroup>{{{10, 99}, {n2, n3, n4}, {}, {n3, n4}},
                                                       {{10, 99}, whole.Nodes(), {}, {n4, n4}},
                                                       {{10, 99}, whole.Nodes(), {}, {n4, n5}}}) {
    whole.groups[1] = wrong;
    EXPECT_FALSE(DecodeConfiguration(Encode(whole)).ok()) << ToString(whole);
  }
  EXPECT_THAT(AfterChange(whole, {Kind::kAdd, {n6}}).status().message(),
              testing::HasSubstr("as a whole"));
}

INSTANTIATE_TEST_SUITE_P(
    Groups, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kLeftoversStay", "Groups.HalfOfTheSlotsGoAwayAndComeBack"},
        {"kListedByOneGroup", "Groups.EveryNodeListsAndCountsAllKeys"},
        {"kRemovedBeforeTakeover", "Groups.NothingIsRemovedBeforeTheGroupHoldsAllOfIt"},
        {"kBallotReusedAfterRemoval", "Groups.WhoGetsSlotsBackUsesNoBallotAgain"},
        {"kOwnerAfterRemoval", "Groups.WhoGetsSlotsBackOwnsNoEntry"},
        {"kRejoinsWithoutKeepers", "Groups.ALostDiskIsToldToTheNeighbourThatOnlyTheKeepersKnow"},
        {"kInventoryOfOneGroup", "Groups.WhoHasLostItsDiskKnowsAllOnlyWhenItKnowsEachGroup"},
        {"kOneGroupCompared", "Groups.WhoWasAwayCatchesUpInEachOfThem"},
        {"kReleaseNeedsNoTakeover", "Groups.TakeOverAlsoWhenANodeHasGone"},
        {"kEarlierChangeNotTakenOver", "Groups.ATakeoverMakesUpForEarlierOnes"},
        {"kConnectedTakenForVoter", "Groups.NoChangeCountsOnANodeThatIsConnectedButCannotVote"},
        {"kNoJointQuorum", "Groups.AnyZoneMayBeDownWhileSlotsMove"},
        {"kKeepersSpeakForAll", "Groups.OnlyThoseThatChangeAreTakenOverAndWaitedFor"},
    }),
    PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore::sim
