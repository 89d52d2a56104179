// Shards that move and nodes that stop, by script: one test for each rule of
// core/forward/replica_lifecycle.h and router.h.
#include <gmock/gmock.h>

#include <algorithm>

#include "core/replica/context/shard_options.h"
#include "sim/store/shards/disk_verbs.h"
#include "sim/store/shards/operator.h"
#include "tests/core/replica/planted_bug_cases.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

using Kind = MemberChange::Kind;
using testing::ElementsAre;

// One shard on nodes 1, 2 and 3. Nodes 4 and 7 lie in the zone of 1, 5 in that of 2, 6 in that
// of 3.
class Moving : public Cluster {
 public:
  explicit Moving(uint32_t objects_a_second = 10'000) : Cluster(With(objects_a_second), 1) {
    RunFor(Milliseconds(50));
    EXPECT_EQ(Ask(n2, "SET k v"), "OK");
  }

  ReplicaHost& At(NodeId node) { return host(node, ShardId()); }
  bool IsMember(NodeId node) { return std::ranges::count(MembersOf(ShardId()), node) > 0; }
  void BeginMove(NodeId to) { operator_.Move(0, to); }
  void MoveTo(NodeId to) {
    BeginMove(to);
    ASSERT_TRUE(
        RunUntil([&] { return IsMember(to) && MembersOf(ShardId()).size() == 3; }, Seconds(5)));
  }
  void MoveAllAway() {
    for (const NodeId to : {n4, n5, n6}) MoveTo(to);
  }
  void Settle() {
    for (int i = 0; i < 100 && operator_.FindUnfinished().has_value(); ++i)
      RunFor(Milliseconds(100));
    ASSERT_EQ(operator_.FindUnfinished(), std::nullopt);
  }
  // A single step, asked for at node 3.
  void Change(Kind kind, NodeId node) {
    const auto is_made = [&] {
      if (IsMember(node) == (kind == Kind::kAdd)) return true;
      const absl::StatusOr<uint64_t> blank =
          kind == Kind::kAdd ? At(node).router()->lifecycle().Prepare() : 0;
      if (blank.ok())
        At(n3).shard()->ChangeMembers({kind, {.id = node, .blank = *blank}}).IgnoreError();
      return false;
    };
    ASSERT_TRUE(RunUntil(is_made, Seconds(5)));
  }
  // Runs on at the pace of a client.
  Answer Submit(NodeId node, const std::string& line, uint64_t connection, uint64_t waiter = 0) {
    Request request{"", {MakeCommand(line)}, {}, waiter, connection};
    request.object = request.commands[0].Keys()[0];
    auto answer = std::make_shared<std::optional<Result>>();
    At(node).Submit(std::move(request), [answer](Result result) { *answer = std::move(result); });
    RunFor(Microseconds(100));
    return answer;
  }
  std::string Await(const Answer& answer) {
    if (!RunUntil([&] { return answer->has_value(); }, Seconds(5))) return "no answer";
    return (*answer)->outcome == Outcome::kOk ? ToString((*answer)->replies[0]) : (*answer)->reason;
  }

 private:
  static WorldOptions With(uint32_t objects_a_second) {
    WorldOptions options = Options(7, /*repair=*/true);
    options.initial_members = 3;
    options.parts = 1;
    options.shard->inventory_rate = objects_a_second;
    return options;
  }

  Operator operator_{this};
};

TEST(Moves, AShardGoesAwayAndComesBack) {
  Moving cluster;
  for (int i = 0; i < 100; ++i)
    ASSERT_EQ(cluster.Ask(n1, "HSET k" + std::to_string(i) + " f v"), "(integer) 1");
  ASSERT_TRUE(cluster.At(n1).disk().Mount()->Open("log-notes.txt", OpenMode::kCreate).ok());
  cluster.MoveAllAway();
  cluster.Settle();
  EXPECT_THAT(cluster.At(n1).disk().DurableNames(), ElementsAre("log-notes.txt", "route"));
  std::optional<ObjectPage> page;
  cluster.At(n1).router()->ListObjects("", 1000,
                                       [&page](ObjectPage listed) { page = std::move(listed); });
  ASSERT_TRUE(cluster.RunUntil([&] { return page.has_value(); }, Seconds(5)));
  EXPECT_EQ(page->live_keys, 101u);
  for (const NodeId to : {n1, n2, n3}) cluster.MoveTo(to);
  cluster.Settle();
  for (const NodeId node : {n4, n5, n6}) cluster.Crash(node);
  for (int i = 0; i < 100; ++i)
    ASSERT_EQ(cluster.Ask(n7, "HGET k" + std::to_string(i) + " f"), "\"v\"");
}

TEST(Moves, FoundersDoNotFoundAShardAgainThatTheyHaveGivenAway) {
  Moving cluster;
  cluster.MoveAllAway();
  cluster.Settle();
  cluster.CrashAll();
  for (const NodeId node : {n1, n2, n3}) cluster.Start(node);
  cluster.RunFor(Seconds(1));
  EXPECT_EQ(cluster.Ask(n1, "GET k"), "refused");
}

TEST(Moves, AllNodesHearOfThem) {
  Moving cluster;
  cluster.MoveAllAway();
  cluster.RunFor(Milliseconds(10));
  for (const NodeId node : {n1, n2, n3}) cluster.Crash(node);
  EXPECT_EQ(cluster.Ask(n7, "GET k"), "\"v\"");
}

TEST(Moves, ARequestFollowsItsShard) {
  Moving cluster;
  cluster.Isolate(n7);
  const Cluster::Answer answer = cluster.Begin(n7, "GET k");
  cluster.MoveAllAway();
  cluster.HealNetwork();
  EXPECT_EQ(cluster.Await(answer), "\"v\"");
}

TEST(Moves, NothingIsDeletedBeforeTheMembersHoldAllOfIt) {
  Moving cluster(/*objects_a_second=*/100);
  for (int i = 0; i < 100; ++i)
    ASSERT_EQ(cluster.Ask(n1, "SET k" + std::to_string(i) + " v"), "OK");
  cluster.MoveTo(n4);
  cluster.RunFor(Milliseconds(500));
  EXPECT_TRUE(cluster.At(n1).holds());
  cluster.Settle();
  EXPECT_FALSE(cluster.At(n1).holds());
}

TEST(Moves, DeletingGoesOnAfterAPowerCut) {
  Moving cluster;
  cluster.MoveTo(n4);
  ASSERT_TRUE(cluster.RunUntil([&] { return !cluster.At(n1).holds(); }, Seconds(5)));
  const auto count_files = [&] { return cluster.At(n1).disk().DurableNames().size(); };
  ASSERT_TRUE(
      cluster.RunUntil([&, all = count_files()] { return count_files() < all; }, Seconds(1)));
  cluster.Restart(n1);
  cluster.AwaitServing(n1);
  EXPECT_FALSE(cluster.At(n1).holds());
  cluster.RunFor(Seconds(1));
  EXPECT_THAT(cluster.At(n1).disk().DurableNames(), ElementsAre("route"));
}

TEST(Moves, WhoLosesItsDiskGetsBackWhatWasMovedToIt) {
  Moving cluster;
  cluster.MoveTo(n4);
  cluster.Settle();
  WipeDisk(cluster, n4);
  cluster.Start(n4);
  EXPECT_TRUE(cluster.Converges());
}

TEST(Moves, AFounderThatLosesPowerWhileItGetsAShardBackHasLostNothing) {
  for (int step = 0; step < 30; ++step) {
    Moving cluster;
    cluster.MoveTo(n4);
    cluster.Settle();
    cluster.Change(Kind::kAdd, n1);
    const Generation first = FirstGeneration(cluster.ConfigurationOf(ShardId()));
    cluster.RunFor(Microseconds(50) * step);
    cluster.Restart(n1);
    cluster.RunFor(Milliseconds(1500));
    ASSERT_EQ(cluster.At(n1).generations().own, first) << step;
  }
}

TEST(Moves, WhoComesBackUsesNoBallotAgain) {
  Moving cluster;
  const auto prepares_alone = [&] {
    cluster.RunFor(Milliseconds(100));
    cluster.Isolate(n1);
    cluster.Begin(n1, "SET k w");
    cluster.RunFor(Milliseconds(10));
    return cluster.At(n1).shard()->Inspect("k").pending.promised;
  };
  cluster.Change(Kind::kAdd, n4);
  const Ballot before = prepares_alone();
  cluster.Change(Kind::kRelease, n1);
  cluster.RunFor(Milliseconds(100));
  cluster.HealNetwork();
  cluster.Change(Kind::kAdd, n1);
  EXPECT_GT(prepares_alone(), before);
}

// The oracle "views within actual" judges this.
TEST(Moves, WhoHasMissedThemDoesNotCountDeletedVotes) {
  Moving cluster;
  for (const NodeId node : {n4, n5}) cluster.Change(Kind::kAdd, node);
  ASSERT_EQ(cluster.Ask(n3, "SET k w"), "OK");
  cluster.RunFor(Milliseconds(100));
  for (const NodeId node : {n3, n4, n5}) cluster.BlockOneWay(n2, node);
  cluster.Begin(n2, "SET k x");
  cluster.RunFor(Milliseconds(100));
  ASSERT_EQ(cluster.At(n1).shard()->Inspect("k").pending.promised.replica, n2);
  cluster.Isolate(n2);
  cluster.Change(Kind::kRelease, n1);
  cluster.Change(Kind::kAdd, n1);
  cluster.RunFor(Milliseconds(100));
  cluster.HealNetwork();
  EXPECT_TRUE(cluster.RunFor(Seconds(3)));
}

TEST(Moves, AConnectionKeepsItsOrder) {
  Moving cluster;
  cluster.BeginMove(n4);
  std::vector<Cluster::Answer> answers;
  for (int i = 0; i < 500; ++i) answers.push_back(cluster.Submit(n4, "INCR n", /*connection=*/1));
  ASSERT_TRUE(cluster.IsMember(n4));
  for (size_t i = 0; i < answers.size(); ++i)
    ASSERT_EQ(cluster.Await(answers[i]), "(integer) " + std::to_string(i + 1));
}

TEST(Moves, ClientsOfTheNodeThatLeavesNoticeNothing) {
  Moving cluster;
  const Cluster::Answer waiter =
      cluster.Submit(n1, "BLPOP queue 0", /*connection=*/1, /*waiter=*/1);
  cluster.BeginMove(n4);
  std::vector<Cluster::Answer> answers;
  for (int i = 0; i < 1000; ++i)
    answers.push_back(
        cluster.Submit(n1, "SET k" + std::to_string(i % 50) + " v", /*connection=*/2));
  ASSERT_FALSE(cluster.IsMember(n1));
  for (const Cluster::Answer& answer : answers) ASSERT_EQ(cluster.Await(answer), "OK");
  cluster.Settle();
  ASSERT_EQ(cluster.Ask(n2, "RPUSH queue job"), "(integer) 1");
  EXPECT_THAT(cluster.Await(waiter), testing::HasSubstr("job"));
}

TEST(Moves, APipelineThatNeverPausesDoesNotHoldThemUp) {
  Moving cluster;
  cluster.BeginMove(n4);
  std::vector<Cluster::Answer> answers;
  while (cluster.IsMember(n1) && answers.size() < 1500)
    answers.push_back(cluster.Submit(n1, "INCR n", /*connection=*/1));
  ASSERT_FALSE(cluster.IsMember(n1));
  for (size_t i = 0; i < answers.size(); ++i)
    ASSERT_EQ(cluster.Await(answers[i]), "(integer) " + std::to_string(i + 1));
}

TEST(Moves, AStreamReaderMissesNoEntry) {
  Moving cluster;
  const Cluster::Answer reader = cluster.Submit(n1, "XREAD BLOCK 0 STREAMS s $", 1, /*waiter=*/1);
  cluster.RunFor(Milliseconds(10));
  cluster.Isolate(n1);
  ASSERT_EQ(cluster.Ask(n2, "XADD s 1-1 field news"), "\"1-1\"");
  cluster.HealNetwork();
  ASSERT_TRUE(cluster.At(n1).router()->DrainSlots({}));
  EXPECT_THAT(cluster.Await(reader), testing::HasSubstr("news"));
}

// A job is pushed, and `delay` later `interrupt` is applied to the node at which a client waits.
// Returns whether the client gets the job. If it does not, the job must be in the list.
bool GetsJob(NodeId node, Duration delay, absl::FunctionRef<void(Router&)> interrupt) {
  Moving cluster;
  const Cluster::Answer waiter = cluster.Submit(node, "BLPOP queue 0", 1, /*waiter=*/1);
  cluster.RunFor(Milliseconds(10));
  cluster.Begin(n2, "RPUSH queue job");
  cluster.RunFor(delay);
  interrupt(*cluster.At(node).router());
  const std::string answer = cluster.Await(waiter);
  const bool got_it = answer == "[\"queue\", \"job\"]";
  EXPECT_TRUE(got_it || waiter->value().outcome == Outcome::kRefused) << answer;
  cluster.RunFor(Milliseconds(20));
  EXPECT_EQ(cluster.Ask(n2, "LLEN queue"), got_it ? "(integer) 0" : "(integer) 1");
  return got_it;
}

constexpr Duration kDelayStep = Microseconds(200);
constexpr int kDelaySteps = 25;

TEST(Moves, ABlockedClientGetsItsJobWheneverItsNodeStepsBack) {
  for (int step = 0; step < kDelaySteps; ++step)
    EXPECT_TRUE(GetsJob(n1, kDelayStep * step, [](Router& at) { at.DrainSlots({}); })) << step;
}

// Node 1 holds the list, and node 7 forwards.
TEST(Stops, AJobIsDeliveredOrStaysInItsList) {
  for (const NodeId node : {n1, n7}) {
    int delivered = 0;
    for (int step = 0; step < kDelaySteps; ++step)
      delivered += GetsJob(node, kDelayStep * step, [](Router& at) { at.BeginStop(); }) ? 1 : 0;
    EXPECT_GT(delivered, 0);
    EXPECT_LT(delivered, kDelaySteps);
  }
}

TEST(Stops, NoForwardedRequestIsInTransitWhenANodeExits) {
  Moving cluster;
  std::vector<Cluster::Answer> answers;
  const auto write = [&] {
    answers.push_back(cluster.Submit(n7, "INCR n" + std::to_string(answers.size() % 20), 0));
    cluster.RunFor(Milliseconds(1));
  };
  for (int i = 0; i < 20; ++i) write();
  bool drained = false;
  const Instant began = cluster.now();
  cluster.At(n1).router()->BeginStop();
  cluster.At(n1).router()->Drain([&drained] { drained = true; });
  while (!drained && cluster.now() - began < ShardOptions().resend_after * 8) write();
  ASSERT_TRUE(drained) << "node 7 still asks it";
  cluster.KillProcess(n1);
  for (const Cluster::Answer& answer : answers)
    ASSERT_THAT(cluster.Await(answer), testing::StartsWith("(integer)"));
}

// A forwarder that is idle during the stop gets no refusal, so only the notice can keep it away.
TEST(Stops, AnIdleForwarderAvoidsANodeThatIsAboutToExit) {
  Moving cluster;
  const auto increment = [](int key) { return "INCR n" + std::to_string(key); };
  for (int key = 0; key < 20; ++key) cluster.Await(cluster.Submit(n7, increment(key), 0));
  bool drained = false;
  cluster.At(n1).router()->BeginStop();
  cluster.At(n1).router()->Drain([&drained] { drained = true; });
  cluster.RunUntil([&drained] { return drained; }, Seconds(1));
  ASSERT_TRUE(drained);
  int writes_to_n1 = 0;
  cluster.set_on_message([&](const Hop& hop, const Message& message) {
    const auto* query = std::get_if<ForwardQuery>(&message.body);
    if (hop.to == n1 && query != nullptr && MayWrite(query->request)) ++writes_to_n1;
  });
  for (int key = 0; key < 20; ++key)
    EXPECT_EQ(cluster.Await(cluster.Submit(n7, increment(key), 0)), "(integer) 2");
  EXPECT_EQ(writes_to_n1, 0);
}

INSTANTIATE_TEST_SUITE_P(
    Moves, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kListedAmongFounders", "Moves.AShardGoesAwayAndComesBack"},
        {"kRouteForgotten", "Moves.FoundersDoNotFoundAShardAgainThatTheyHaveGivenAway"},
        {"kOutsidersNotTold", "Moves.AllNodesHearOfThem"},
        {"kPassedOnToFormer", "Moves.ARequestFollowsItsShard"},
        {"kDeletedBeforeTakeover", "Moves.NothingIsDeletedBeforeTheMembersHoldAllOfIt"},
        {"kHalfAReplicaOpened", "Moves.DeletingGoesOnAfterAPowerCut"},
        {"kLostReplicaNotMade", "Moves.WhoLosesItsDiskGetsBackWhatWasMovedToIt"},
        {"kReturnsAsFounder", "Moves.AFounderThatLosesPowerWhileItGetsAShardBackHasLostNothing"},
        {"kBallotReusedAfterReturn", "Moves.WhoComesBackUsesNoBallotAgain"},
        {"kViewsKeptOverChange", "Moves.WhoHasMissedThemDoesNotCountDeletedVotes"},
        {"kMoveOvertakes", "Moves.AConnectionKeepsItsOrder"},
        {"kWaitersLeftBehind", "Moves.ClientsOfTheNodeThatLeavesNoticeNothing"},
        {"kPipelineKeepsReplica", "Moves.APipelineThatNeverPausesDoesNotHoldThemUp"},
        {"kStreamStartForgotten", "Moves.AStreamReaderMissesNoEntry"},
        {"kDismissedWhileTaking", "Stops.AJobIsDeliveredOrStaysInItsList"},
        {"kStopNotAnnounced", "Stops.AnIdleForwarderAvoidsANodeThatIsAboutToExit"},
        {"kLeavesWithOpenWrites", "Moves.ClientsOfTheNodeThatLeavesNoticeNothing"},
    }),
    PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore::sim
