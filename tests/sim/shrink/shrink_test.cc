#include "sim/lib/shrink/shrink.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/base/check.h"
#include "sim/store/run/planted.h"
#include "sim/store/run/subject/store_case.h"
#include "tests/nightly/nightly.h"

namespace paxosstore::sim {
namespace {

using testing::Contains;
using testing::HasSubstr;

class ShrinkTest : public testing::Test {
 protected:
  ~ShrinkTest() override { ActivatePlantedBug(PlantedBug::kNone); }

  // The first failure of the scenario with the bug on, within `seeds`. If `oracle` is not empty,
  // failures of other oracles are skipped.
  static FailureCase Find(PlantedBug bug, const Scenario& scenario, uint64_t seeds,
                          const std::string& oracle = "") {
    ActivatePlantedBug(bug);
    for (uint64_t seed = 1; seed <= seeds; ++seed) {
      auto failing = Capture(StoreCase(scenario), seed);
      if (failing && (oracle.empty() || failing->failure.oracle == oracle))
        return *std::move(failing);
    }
    ADD_FAILURE() << "the bug was not found";
    FailureCase none;
    none.scenario = std::make_shared<StoreCase>(scenario);
    return none;
  }
};

const Scenario& ScenarioOf(const FailureCase& failing) {
  return StoreCase::Of(*failing.scenario).scenario();
}

Scenario Crashes() {
  Scenario scenario;
  scenario.world.store.segment_bytes = 64 << 10;
  scenario.faults["crashes"].every = Milliseconds(600);
  scenario.faults["partitions"].every = Milliseconds(900);
  scenario.faults["bad_links"].every = Seconds(1);
  scenario.fault_time = Seconds(4);
  return scenario;
}

TEST_F(ShrinkTest, ACapturedRunFailsAgainInTheSameWay) {
  const FailureCase failing = Find(BugNamed("kAcceptNotSynced"), Crashes(), 20);
  EXPECT_FALSE(ScenarioOf(failing).workload.script.empty());
  EXPECT_FALSE(ScenarioOf(failing).faults["crashes"].on());
  const RunResult again = Rerun(failing);
  ASSERT_TRUE(again.failure.has_value());
  EXPECT_EQ(again.failure->what, failing.failure.what);
  EXPECT_EQ(again.trace_hash, failing.trace_hash);
}

TEST_F(ShrinkTest, ARunThatPassesIsNotCaptured) {
  ActivatePlantedBug(PlantedBug::kNone);
  EXPECT_FALSE(Capture(StoreCase(Crashes()), 1).has_value());
}

// One that needs no fault, one that needs a crash, one that needs competing proposers.
TEST_F(ShrinkTest, TypicalBugsShrinkToAHandful) {
  for (const PlantedBug bug : {BugNamed("kPromiseNotSynced"), BugNamed("kBallotReusedAfterRestart"),
                               BugNamed("kAdoptsNothing"), BugNamed("kReadWithoutMajority")}) {
    const FailureCase failing = Find(bug, Crashes(), 60);
    const ShrinkResult result = Shrink(failing);
    EXPECT_TRUE(result.finished);
    EXPECT_LE(ScenarioOf(result.smallest).events.size(), 10u) << InfoOf(bug).name;
    EXPECT_LE(ScenarioOf(result.smallest).workload.script.size(), 5u) << InfoOf(bug).name;
    EXPECT_EQ(result.smallest.failure.oracle, failing.failure.oracle);
    EXPECT_EQ(Rerun(result.smallest).trace_hash, result.smallest.trace_hash);
    if (!IsNightly()) break;
  }
}

// The boundary that the run probed by chance moves with every event that is left out.
TEST_F(ShrinkTest, WhatTheProbeFoundShrinksLikeTheRest) {
  if (!IsNightly()) GTEST_SKIP() << "nightly";
  Scenario scenario = Crashes();
  scenario.probe = {100, 8};
  // In some seeds a real crash finds the bug before a probe does.
  const FailureCase failing =
      Find(BugNamed("kTornTailAccepted"), scenario, 20, "power-cut recoverable");
  ASSERT_EQ(failing.failure.oracle, "power-cut recoverable");
  const ShrinkResult result = Shrink(failing);
  EXPECT_LE(ScenarioOf(result.smallest).events.size(), 10u);
  EXPECT_LE(ScenarioOf(result.smallest).workload.script.size(), 5u);
}

// Without repair a lost disk may break promises: that would be another failure.
TEST_F(ShrinkTest, ReplicasThatRepairThemselvesStillDo) {
  if (!IsNightly()) GTEST_SKIP() << "nightly";
  Scenario scenario = Crashes();
  scenario.world.store.repair = true;
  scenario.faults["wipes"].every = Seconds(1);
  const FailureCase failing = Find(BugNamed("kEmptyDiskTakenForNew"), scenario, 20);
  EXPECT_TRUE(ScenarioOf(Shrink(failing).smallest).world.store.repair);
}

TEST_F(ShrinkTest, WhatIsLeftIsNecessary) {
  const FailureCase failing = Find(BugNamed("kBallotReusedAfterRestart"), Crashes(), 60);
  const FailureCase smallest = Shrink(failing).smallest;
  for (size_t i = 0; i < ScenarioOf(smallest).events.size(); ++i) {
    FailureCase without = smallest;
    Scenario rest = ScenarioOf(smallest);
    rest.events.erase(rest.events.begin() + static_cast<ptrdiff_t>(i));
    without.scenario = std::make_shared<StoreCase>(rest);
    const RunResult report = Rerun(without);
    EXPECT_TRUE(!report.failure.has_value() || report.failure->oracle != smallest.failure.oracle);
  }
  const auto& script = ScenarioOf(smallest).workload.script;
  for (size_t i = 0; script.size() > 1 && i < script.size(); ++i) {
    FailureCase without = smallest;
    Scenario rest = ScenarioOf(smallest);
    rest.workload.script.erase(rest.workload.script.begin() + static_cast<ptrdiff_t>(i));
    without.scenario = std::make_shared<StoreCase>(rest);
    const RunResult report = Rerun(without);
    EXPECT_TRUE(!report.failure.has_value() || report.failure->oracle != smallest.failure.oracle);
  }
}

TEST_F(ShrinkTest, TheSearchEndsWhenItIsTold) {
  const FailureCase failing = Find(BugNamed("kBallotReusedAfterRestart"), Crashes(), 60);
  ShrinkOptions options;
  options.runs_max = 7;
  const ShrinkResult result = Shrink(failing, std::move(options));
  EXPECT_FALSE(result.finished);
  EXPECT_LE(result.runs, 7u);
  EXPECT_EQ(result.smallest.failure.oracle, failing.failure.oracle);
}

TEST_F(ShrinkTest, TheStorySaysWhatWasNotDurable) {
  const FailureCase failing = Find(BugNamed("kPromiseNotSynced"), Crashes(), 20);
  const std::vector<std::string> story = TellStory(Shrink(failing).smallest);
  EXPECT_THAT(story, Contains(HasSubstr("promises ballot")));
  EXPECT_THAT(story, Contains(HasSubstr("not on its disk at the end")));
}

TEST_F(ShrinkTest, ALongStorySaysThatLinesAreLeftOut) {
  const FailureCase failing = Find(BugNamed("kReadWithoutMajority"), Crashes(), 60);
  EXPECT_THAT(TellStory(failing, 5).front(), HasSubstr("less relevant lines are left out"));
}

TEST_F(ShrinkTest, ARunContinuesPastAKnownViolation) {
  const FailureCase failing = Find(BugNamed("kAcceptNotSynced"), Crashes(), 20);
  RunSettings settings;
  settings.continue_past = {failing.failure.oracle + ": "};
  const RunResult result = Rerun(failing, settings);
  ASSERT_TRUE(result.allowed_failure.has_value());
  EXPECT_EQ(result.allowed_failure->what, failing.failure.what);
  EXPECT_NE(result.failure.value_or(Failure{}).oracle, failing.failure.oracle);
  EXPECT_GT(result.events, Rerun(failing).events);
}

TEST(StoreCaseTest, ARunThatAKnownFailedCheckEndsPasses) {
  RunOptions options;
  int reports = 0;
  options.hear = [&reports](Instant, const Report&) {
    const bool first = ++reports == 1;
    CHECK(!first);
  };
  RunSettings settings;
  settings.continue_past = {"check: "};
  const RunReport report = StoreCase(Crashes()).RunWith(1, settings, options);
  EXPECT_EQ(report.clients.ok, 0u);
  EXPECT_FALSE(report.failure.has_value());
  EXPECT_EQ(report.allowed_failure.value_or(Failure{}).oracle, "check");
}

TEST(StoreCaseTest, EventsThatEndAFaultAreNotCounted) {
  RunReport report;
  report.fault_events = {{"crash", 3}, {"restart", 100}};
  DeriveCounts(&report);
  EXPECT_EQ(report.faults, (Counts{{"crash", 3}}));
}

TEST(Signature, PlacesValuesAndDetailsDoNotCount) {
  const auto of = [](const std::string& what) { return SignatureOf({"oracle", what, {}}); };
  EXPECT_EQ(of("n1/s0: accounts: a write is lost: c1#2 set a b"), "oracle: a write is lost");
  EXPECT_EQ(of("only n1, n2, n3 have voted"), of("only n2 have voted"));
  EXPECT_EQ(of(R"x(it reads "a: \")" instead of [x, {y}])x"), "oracle: it reads # instead of #");
}

TEST(Signature, OfACheckIsItsFileAndCondition) {
  EXPECT_EQ(
      SignatureOf({"check", "n2/s0: core/a.cc:17: CHECK failed: f(1) == (b | c) (x vs y)", {}}),
      "check: core/a.cc: f(1) == (b | c)");
}

TEST(Signature, EachStatedPropertyHasItsOwn) {
  EXPECT_NE(SignatureOf({"always", "rule 1", {}}), SignatureOf({"always", "rule 2", {}}));
  const auto of = [](const std::string& seen) {
    return SignatureOf({"expected answer", "wrong\n  expected: 1\n  seen: " + seen, {}});
  };
  EXPECT_NE(of("get a -> 2"), of("get b -> 2"));
  EXPECT_EQ(of("get a -> 2"), of("get a -> 3"));
}

TEST(Signature, NumbersDoNotCount) {
  const auto of = [](const std::string& what) { return SignatureOf({"oracle", what, {}}); };
  EXPECT_EQ(of("k3 entry 12: node 1"), of("k4 entry 7: node 3"));
  EXPECT_EQ(of("at ballot 3.1\nmore"), of("at ballot 12.2"));
  EXPECT_NE(of("k3 promises"), of("k3 accepts"));
  EXPECT_EQ(of("k12 entry 3: n2 shows it"), of("t0 entry 4: n1 shows it"));
  EXPECT_NE(of("one 1"), of("other 1"));
  EXPECT_NE(SignatureOf({"a", "x", {}}), SignatureOf({"b", "x", {}}));
}

}  // namespace
}  // namespace paxosstore::sim
