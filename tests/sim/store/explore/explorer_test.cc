// Every schedule of some small worlds; and each planted bug of core/paxos, core/paxoslog and
// core/replica/protocol that shows in one of them.
#include "sim/store/explore/explorer.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>

#include "core/base/planted_bug.h"
#include "sim/store/explore/schedule.h"
#include "sim/store/explore/state_space.h"
#include "tests/nightly/nightly.h"

namespace paxosstore::sim {
namespace {

bool Always(const Exploration&) { return true; }

constexpr SmallWorldLimits kMarked{
    .writers = 1, .writes = 2, .entries = 2, .alarms = 0, .crashes = 1, .marks = 1};

TEST(Explorer, NothingBreaksWhereTwoWrite) {
  const Exploration all = Explore({.alarms = 0, .crashes = 0}, Always);
  EXPECT_TRUE(all.complete);
  EXPECT_FALSE(all.failure.has_value()) << all.failure->oracle << ": " << all.failure->what;
  EXPECT_GT(all.states, 10'000u);
}

TEST(Explorer, NothingBreaksWhereOneWritesAndOneReads) {
  const Exploration all = Explore({.writers = 1, .readers = 1, .alarms = 0, .crashes = 1}, Always);
  EXPECT_TRUE(all.complete);
  EXPECT_FALSE(all.failure.has_value()) << all.failure->oracle << ": " << all.failure->what;
}

TEST(Explorer, NothingBreaksWhereAnEntryIsMarkedOnItsOwn) {
  const Exploration all = Explore(kMarked, Always);
  EXPECT_TRUE(all.complete);
  EXPECT_FALSE(all.failure.has_value()) << all.failure->oracle << ": " << all.failure->what;
}

// The object is written and removed, in any order, and all messages may come again afterwards.
constexpr SmallWorldLimits kCollected{
    .writers = 1, .alarms = 0, .crashes = 0, .unanimous = true, .skips = 2};

TEST(Explorer, NothingBreaksWhereATombstoneIsRemoved) {
  const Exploration all = Explore(kCollected, Always);
  EXPECT_TRUE(all.complete);
  EXPECT_FALSE(all.failure.has_value()) << all.failure->oracle << ": " << all.failure->what;
}

// Four of the five only vote. Of the states that differ only in which of them does what, one
// counts.
TEST(Explorer, NothingBreaksAmongFive) {
  const Exploration all = Explore({.replicas = 5, .writers = 1, .alarms = 0, .crashes = 1}, Always);
  EXPECT_TRUE(all.complete);
  EXPECT_FALSE(all.failure.has_value()) << all.failure->oracle << ": " << all.failure->what;
  EXPECT_LT(all.states, 2'000u);
}

TEST(Explorer, SeesTheSameStatesEachTime) {
  const SmallWorldLimits world{.writers = 1, .alarms = 1, .crashes = 1};
  const Exploration first = Explore(world, Always), second = Explore(world, Always);
  EXPECT_EQ(first.states, second.states);
  EXPECT_EQ(first.moves, second.moves);
}

TEST(Explorer, StopsWhenItIsTold) {
  const Exploration some =
      Explore({.crashes = 2}, [](const Exploration& so_far) { return so_far.states < 10'000; });
  EXPECT_FALSE(some.complete);
  EXPECT_GE(some.states, 10'000u);
}

// n2 has had another value chosen, and is told of the first: it objects, and stays as it is.
TEST(Explorer, AFailedCheckCountsThoughNothingHasChanged) {
  internal_planted_bug::active = BugNamed("kAdoptsNothing");
  const Schedule schedule{
      {.alarms = 0, .crashes = 0},
      "AdoptsNothing",
      {"n1 is asked", "n1 syncs", "n2 is asked", "n2 syncs",
       "n1 hears from n2: paxos x[1] state(m=1.2 n=-) view(m=- n=-)", "n1 syncs",
       "n2 hears from n1: paxos x[1] state(m=1.2 n=0.1 v=1/1/1) view(m=1.2 n=-)",
       "n3 hears from n1: paxos x[1] state(m=0.1 n=0.1 v=1/1/1) view(m=- n=-)", "n3 syncs",
       "n2 hears from n3: paxos x chosen(1@0.1)"},
      {}};
  const std::optional<Failure> failure = Play(schedule);
  internal_planted_bug::active = PlantedBug::kNone;
  ASSERT_TRUE(failure.has_value());
  EXPECT_EQ(failure->oracle, "check");
}

struct Case {
  const char* name;
  PlantedBug bug;
  SmallWorldLimits world;
};
void PrintTo(const Case& c, std::ostream* out) { *out << c.name; }

class BugsInASmallWorld : public testing::TestWithParam<Case> {
 protected:
  void SetUp() override { internal_planted_bug::active = GetParam().bug; }
  void TearDown() override { internal_planted_bug::active = PlantedBug::kNone; }
};

TEST_P(BugsInASmallWorld, AreFoundAndSeenAgain) {
  const SmallWorldLimits& world = GetParam().world;
  bool gave_up = false;
  const Exploration found = Explore(world, [&gave_up](const Exploration& so_far) {
    gave_up = gave_up || (!IsNightly() && so_far.states > 50'000);
    return !gave_up;
  });
  if (gave_up && !found.failure.has_value()) GTEST_SKIP() << "the rest of the search is nightly";
  ASSERT_TRUE(found.failure.has_value());
  const Schedule schedule = Shorten({world, GetParam().name, found.path, *found.failure});
  EXPECT_LE(schedule.moves.size(), found.path.size());
  std::string impossible;
  const std::optional<Failure> again = Play(schedule, &impossible);
  ASSERT_TRUE(again.has_value()) << impossible;
  EXPECT_EQ(again->oracle, found.failure->oracle);
  internal_planted_bug::active = PlantedBug::kNone;
  EXPECT_FALSE(Play(schedule).has_value());
}

constexpr SmallWorldLimits kTwoWrite{.alarms = 0, .crashes = 0};
constexpr SmallWorldLimits kPowerCut{.alarms = 0, .crashes = 1};
constexpr SmallWorldLimits kImpatient{.alarms = 1, .crashes = 0};
constexpr SmallWorldLimits kOneWritesOneReads{
    .writers = 1, .readers = 1, .alarms = 0, .crashes = 0};
constexpr SmallWorldLimits kTwoRead{.writers = 1, .readers = 2, .alarms = 0, .crashes = 0};
constexpr SmallWorldLimits kOwner{
    .writers = 1, .writes = 3, .entries = 2, .alarms = 0, .crashes = 1};
constexpr SmallWorldLimits kTwoEntries{.entries = 2, .alarms = 1, .crashes = 0};
constexpr SmallWorldLimits kLostDisk{.alarms = 0, .crashes = 0, .lost_disks = 1};
constexpr SmallWorldLimits kOneAdded{.alarms = 0, .crashes = 0, .added = 1};
constexpr SmallWorldLimits kTwoAdded{.writers = 1, .alarms = 0, .crashes = 0, .added = 2};
constexpr SmallWorldLimits kOneReturns{
    .writers = 1, .writes = 2, .alarms = 0, .crashes = 0, .removed = 1, .returns = true};
constexpr SmallWorldLimits kUnanimous{.alarms = 0, .crashes = 0, .unanimous = true};
constexpr SmallWorldLimits kUnanimousTwoWrite{
    .alarms = 0, .crashes = 1, .owned = false, .unanimous = true};
constexpr SmallWorldLimits kUnanimousPowerCut{
    .writers = 1, .writes = 2, .alarms = 0, .crashes = 1, .owned = false, .unanimous = true};
constexpr SmallWorldLimits kUnanimousOneAdded{.replicas = 4,
                                              .writers = 1,
                                              .alarms = 0,
                                              .crashes = 0,
                                              .owned = false,
                                              .unanimous = true,
                                              .added = 1};
constexpr SmallWorldLimits kTwoAskForChanges{
    .writes = 2, .alarms = 0, .crashes = 0, .added = 2, .agrees = true};
constexpr SmallWorldLimits kAgreedAndForgotten{.replicas = 4,
                                               .writers = 1,
                                               .alarms = 0,
                                               .crashes = 0,
                                               .lost_disks = 1,
                                               .added = 1,
                                               .agrees = true};

// The nightly form visits all states of `world`, and the short form only the first ones.
void ExpectNothingBreaks(const SmallWorldLimits& world) {
  const Exploration found = Explore(
      world, [](const Exploration& so_far) { return IsNightly() || so_far.states < 10'000; });
  EXPECT_FALSE(found.failure.has_value()) << found.failure->what;
  EXPECT_TRUE(found.complete || !IsNightly());
}

TEST(UnanimityInASmallWorld, BreaksNoPromise) {
  for (const SmallWorldLimits& world :
       {kUnanimous, kUnanimousTwoWrite, kUnanimousPowerCut, kUnanimousOneAdded}) {
    ExpectNothingBreaks(world);
  }
}

TEST(MembersInASmallWorld, ChangeWithoutBreakingAPromise) {
  for (const SmallWorldLimits& world :
       {SmallWorldLimits{.replicas = 4, .writers = 1, .alarms = 0, .crashes = 1, .added = 1},
        SmallWorldLimits{.writers = 1, .alarms = 1, .crashes = 0, .removed = 2},
        SmallWorldLimits{.alarms = 0, .crashes = 0, .added = 2},
        SmallWorldLimits{.writers = 1, .alarms = 0, .crashes = 0, .lost_disks = 1, .added = 1},
        kOneReturns, kTwoAskForChanges, kAgreedAndForgotten}) {
    ExpectNothingBreaks(world);
  }
}

// Replica 4 takes the place of replica 1, which writes; or of replica 3, which only votes.
constexpr SmallWorldLimits kHandoverBegins{
    .replicas = 4, .writers = 1, .alarms = 0, .crashes = 0, .added = 1, .replaced = 1};
constexpr SmallWorldLimits kHandoverEnds{
    .replicas = 4, .writers = 1, .alarms = 0, .crashes = 0, .removed = 1, .replaced = 1};

TEST(MembersInASmallWorld, HandOverWithoutBreakingAPromise) {
  SmallWorldLimits given_up = kHandoverEnds, forgotten = kAgreedAndForgotten;
  given_up.replaced = forgotten.replaced = 3;
  given_up.given_up = true;
  for (const SmallWorldLimits& world : {kHandoverBegins, kHandoverEnds, given_up, forgotten}) {
    ExpectNothingBreaks(world);
  }
}

// One schedule of a world with too many states for all of them. Replicas are counted from 0.
class Script {
 public:
  using Kind = Move::Kind;
  using Replicas = std::set<uint8_t>;

  explicit Script(SmallWorldLimits world) : world_(world) {}

  // False if one of them cannot do it now.
  bool Each(const Replicas& replicas, Kind kind, uint32_t which = 0) {
    return std::ranges::all_of(replicas, [&](uint8_t replica) {
      return MakeFirst([&](const Move& move) {
        return move.replica == replica && move.kind == kind && move.which == which;
      });
    });
  }
  // Until they have heard all that these have said, and synced it.
  void Hear(const Replicas& replicas, const std::set<size_t>& from) {
    const auto fits = [&](const Move& move) {
      const bool arrives = move.kind == Kind::kDeliver && !delivered_.contains(move.which) &&
                           from.contains(space_.message(move.which).from);
      return replicas.contains(move.replica) && (arrives || move.kind == Kind::kSync);
    };
    while (MakeFirst(fits)) {
    }
  }
  int answered() const { return state_.answered; }

  std::optional<Failure> failure;

 private:
  bool MakeFirst(absl::FunctionRef<bool(const Move&)> fits) {
    std::optional<Move> next;
    space_.ForEachMove(state_, [&](const Move& move, const auto&, const auto&) {
      if (!next.has_value() && fits(move)) next = move;
    });
    if (!next.has_value() || failure.has_value()) return false;
    if (next->kind == Kind::kDeliver) delivered_.insert(next->which);
    state_ = space_.Make(state_, *next, &failure);
    return true;
  }

  const SmallWorldLimits world_;
  StateSpace space_{&world_};
  StateSpace::State state_ = space_.First();
  std::set<uint32_t> delivered_;
};

// Three become five. Replica 1 has the promise of replica 2 and falls silent, while the others
// choose among five.
std::optional<Failure> AnOldProposerReturns() {
  using Kind = Move::Kind;
  Script script({.replicas = 5, .alarms = 3, .crashes = 0, .added = 2});
  script.Each({1}, Kind::kAsk);
  script.Hear({1, 2}, {1});
  script.Each({0, 2, 3, 4}, Kind::kRegroup);
  script.Each({0, 2, 3}, Kind::kTakeOver);
  script.Each({0, 2, 3}, Kind::kAlarm);
  script.Hear({0, 2, 3}, {0, 2, 3});
  script.Each({0, 3, 4}, Kind::kRegroup);
  script.Each({0}, Kind::kAsk);
  script.Hear({0, 3, 4}, {0, 3, 4});
  EXPECT_EQ(script.answered(), 1);
  script.Hear({1}, {2});
  script.Each({1}, Kind::kRegroup);
  script.Each({1}, Kind::kRegroup);
  script.Hear({0, 1}, {0, 1});
  return script.failure;
}

// Three become four. Replica 1 promises the newcomer, and then forgets that and the change.
std::optional<Failure> ANewcomerHoldsAForgottenPromise() {
  using Kind = Move::Kind;
  Script script({.replicas = 4, .writers = 4, .crashes = 0, .lost_disks = 1, .added = 1});
  EXPECT_TRUE(script.Each({1, 3}, Kind::kRegroup) && script.Each({3}, Kind::kAsk));
  script.Hear({1, 3}, {1, 3});
  EXPECT_TRUE(script.Each({1}, Kind::kLoseDisk) && script.Each({0, 2}, Kind::kPutAside, 1));
  script.Each({1}, Kind::kRecover);
  script.Hear({0, 1, 2}, {0, 1, 2});
  script.Each({2}, Kind::kAsk);
  script.Hear({1, 2}, {1, 2});
  script.Each({0}, Kind::kRegroup);
  script.Hear({0, 3}, {0, 3});
  return script.failure;
}

TEST(MembersInASmallWorld, DoNotLetALostDiskRejoinAmongEarlierOnes) {
  EXPECT_FALSE(ANewcomerHoldsAForgottenPromise().has_value());
  internal_planted_bug::active = BugNamed("kRejoinsAmongFormerMembers");
  const std::optional<Failure> failure = ANewcomerHoldsAForgottenPromise();
  internal_planted_bug::active = PlantedBug::kNone;
  ASSERT_TRUE(failure.has_value());
  EXPECT_EQ(failure->oracle, "one chosen value") << failure->what;
}

TEST(MembersInASmallWorld, HaveToTakeOverPromises) {
  EXPECT_FALSE(AnOldProposerReturns().has_value());
  internal_planted_bug::active = BugNamed("kTakeoverLeavesPromises");
  const std::optional<Failure> failure = AnOldProposerReturns();
  internal_planted_bug::active = PlantedBug::kNone;
  ASSERT_TRUE(failure.has_value());
  EXPECT_NE(failure->what.find("chosen at 1.1: 1/1/1, but accepted m=1.2 n=1.2"), std::string::npos)
      << failure->what;
}

// Replica 3 owns entry 2, and only its own disk gets its value. It leaves; the other three choose
// unanimously, and none of them learns so. Replica 3 returns, and finishes the entry with two.
std::optional<Failure> AnOwnerReturns() {
  using Kind = Move::Kind;
  Script script({.replicas = 4,
                 .writes = 2,
                 .entries = 2,
                 .alarms = 2,
                 .crashes = 0,
                 .unanimous = true,
                 .removed = 1,
                 .returns = true});
  script.Each({3}, Kind::kAsk);
  script.Hear({0, 1, 2, 3}, {0, 1, 2, 3});
  EXPECT_TRUE(script.Each({3}, Kind::kAsk) && script.Each({3}, Kind::kSync));
  EXPECT_TRUE(script.Each({0, 1, 2, 3}, Kind::kRegroup) && script.Each({0, 1, 2}, Kind::kTakeOver));
  script.Hear({0, 1, 2}, {0, 1, 2});
  EXPECT_TRUE(script.Each({2}, Kind::kAsk) && script.Each({2}, Kind::kSync));
  script.Hear({0, 1}, {2});
  EXPECT_TRUE(script.Each({0, 1, 3}, Kind::kRegroup));
  for (int alarm = 0; alarm < 2; ++alarm) {  // it reads, then it begins a trial
    EXPECT_TRUE(script.Each({3}, Kind::kAlarm));
    script.Hear({0, 1, 3}, {0, 1, 3});
  }
  return script.failure;
}

// Two of three have voted at entry 2. A fourth joins, and hears of it while it catches up.
std::optional<Failure> ANewcomerHearsOfTwoVotes() {
  using Kind = Move::Kind;
  Script script({.replicas = 4,
                 .writers = 4,
                 .entries = 2,
                 .alarms = 0,
                 .crashes = 0,
                 .unanimous = true,
                 .added = 1});
  script.Each({0}, Kind::kAsk);
  script.Hear({0, 1, 2}, {0, 1, 2});
  EXPECT_TRUE(script.Each({1}, Kind::kAsk));
  script.Hear({0, 1}, {1});
  EXPECT_TRUE(script.Each({0, 3}, Kind::kRegroup) && script.Each({3}, Kind::kAsk));
  script.Hear({0, 3}, {0, 3});
  EXPECT_TRUE(script.Each({1}, Kind::kRegroup));
  script.Hear({1, 3}, {1});
  return script.failure;
}

TEST(UnanimityInASmallWorld, OutlastsChangesOfMembers) {
  // An assertion stops the first bug as it proposes the second value.
  for (const auto& [play, bug, oracle] :
       {std::tuple(&AnOwnerReturns, BugNamed("kOwnerOutranksTwo"), "check"),
        std::tuple(&ANewcomerHearsOfTwoVotes, BugNamed("kUnanimousAfterChange"),
                   "one chosen value")}) {
    EXPECT_FALSE(play().has_value());
    internal_planted_bug::active = bug;
    const std::optional<Failure> failure = play();
    internal_planted_bug::active = PlantedBug::kNone;
    EXPECT_EQ(failure.value_or(Failure()).oracle, oracle);
  }
}

#define CASE(name, world) \
  Case { #name, BugNamed("k" #name), world }
INSTANTIATE_TEST_SUITE_P(
    All, BugsInASmallWorld,
    testing::Values(
        CASE(AcceptIgnoresPromise, kTwoWrite), CASE(AcceptNotSynced, kTwoWrite),
        CASE(AdoptsLowestBallot, kImpatient), CASE(AdoptsNothing, kTwoWrite),
        CASE(BallotReusedAfterRestart, kPowerCut), CASE(ChosenNotFrozen, kTwoWrite),
        CASE(RecoveryIgnoresAccepted, kLostDisk), CASE(RecoveryIgnoresPromises, kLostDisk),
        CASE(EveryoneOwnsFirst, kTwoWrite), CASE(FastPathAfterRestart, kMarked),
        CASE(FastOverPromise, kTwoWrite), CASE(FirstEntryAtOnce, kOwner),
        CASE(IssueAcceptTwice, kTwoWrite), CASE(IssueAcceptWithoutOwnPromise, kTwoWrite),
        CASE(MemoryRevealed, kTwoWrite), CASE(NoneAcceptedCounts, kTwoWrite),
        CASE(NoticeTakesWhatIsHeld, kTwoWrite), CASE(OwnVoteCountedEarly, kTwoWrite),
        CASE(OwnerByBallot, kTwoEntries), CASE(OwnerOfEarlierLife, kOwner),
        CASE(PendingTakenForChosen, kPowerCut), CASE(PromiseHidesValue, kTwoWrite),
        CASE(PromiseNotSynced, kTwoWrite), CASE(QuorumIsHalf, kTwoWrite),
        CASE(ReadIgnoresPending, kTwoRead), CASE(ReadWithoutMajority, kOneWritesOneReads),
        CASE(ReplicaCountedTwice, kTwoWrite), CASE(FirstEntryOwnedAnew, kOneAdded),
        CASE(ChangeBeforeTakeover, kTwoAdded), CASE(BallotReusedAfterRemoval, kOneReturns),
        CASE(EitherMajoritySuffices, kHandoverEnds), CASE(ChangeNotCompared, kTwoAskForChanges),
        CASE(RejoinsAmongFormerMembers, kAgreedAndForgotten), CASE(UnanimousByMajority, kUnanimous),
        CASE(RemovedWithoutSkip, kCollected), CASE(ExcludedNotRecorded, kCollected),
        CASE(UnanimousVoteGivenUp, kUnanimousTwoWrite),
        CASE(UnanimousBallotReused, kUnanimousPowerCut)),
    [](const testing::TestParamInfo<Case>& c) { return std::string(c.param.name); });

}  // namespace
}  // namespace paxosstore::sim
