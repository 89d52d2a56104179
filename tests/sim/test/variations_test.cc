// Variations of a run, and what `replay`, `shrink` and `why` conclude from them.
#include <gmock/gmock.h>
#include <paxsim/test.h>

#include "core/base/decision.h"
#include "sim/lib/shrink/neighbours.h"
#include "sim/lib/shrink/shrink.h"
#include "sim/lib/shrink/why.h"
#include "tests/sim/test/support.h"

namespace paxsim {
namespace {

using testing::HasSubstr;

constexpr FaultKind kKnock("knock");
constexpr Purpose kCoin("coin");

// A node waits for `latency`, and then tosses a coin. The run fails after one second if the coin
// has shown heads and a knock has come after the toss.
TestCase CoinTest(Duration latency, Duration knock_at, bool fixed = false) {
  const auto body = [=](Sim& sim) {
    bool heads = false, doomed = false;
    sim.Nodes(1, [&](Node& node) {
      RandomStream delay = sim.decisions().At(purposes::kSyncTime, {});
      node.After(Sample({latency, {}, {}, {}}, delay), [&] {
        heads = sim.decisions().At(kCoin, {1, sim.now().ns}).Chance({1, 20});
        if (heads) DECISION("coin", "sees heads");
        if (!heads) DECISION("coin", "sees tails");
      });
      node.After(Seconds(1), [&] {
        if (doomed && !fixed) sim.Fail("doom", "it has come");
      });
    });
    sim.OnFault(kKnock, [&](const Fault&) { doomed = heads; });
    sim.Run();
  };
  return TestCase("Coin", body, {},
                  {.faults = FaultPlan{{.at = Instant() + knock_at, .kind = kKnock}}});
}

// Returns a failure in which, as after shrinking, the coin is random only at exactly 10 ms.
FailureCase CoinFailure(TestCase test) {
  TestCase original = CoinTest(Milliseconds(10), Milliseconds(20));
  test.plan.restrictions = {{"coin", {{1, Milliseconds(10).ns}}}};
  for (uint64_t seed = 1;; ++seed) {
    if (std::optional<FailureCase> failing = Capture(original, seed)) {
      failing->scenario = test.Clone();
      return *failing;
    }
  }
}

TEST(Variations, TheDefaultChangesNothing) {
  const FailureCase failing = CoinFailure(CoinTest(Milliseconds(10), Milliseconds(20)));
  RunSettings settings;
  settings.variation.emplace();
  EXPECT_EQ(Rerun(failing, settings).trace_hash, failing.trace_hash);
}

TEST(Variations, ARunStopsAfterItsLastEvent) {
  const FailureCase failing = CoinFailure(CoinTest(Milliseconds(10), Milliseconds(20)));
  RunSettings settings;
  settings.last_event = failing.failure.moment.event;
  EXPECT_TRUE(Rerun(failing, settings).failure.has_value());
  --*settings.last_event;
  EXPECT_FALSE(Rerun(failing, settings).failure.has_value());
  EXPECT_EQ(Rerun(failing, settings).events, settings.last_event);
}

TEST(Neighbours, FindAFailureThatAChangeOfTimingHides) {
  const FailureCase slower = CoinFailure(CoinTest(Microseconds(10'100), Milliseconds(20)));
  ASSERT_FALSE(Rerun(slower).failure.has_value());
  EXPECT_TRUE(FindFailingNeighbour(slower, 2).has_value());
  EXPECT_FALSE(
      FindFailingNeighbour(CoinFailure(CoinTest(Milliseconds(10), Milliseconds(20), true))));
}

TEST(Robustness, ShrinkingMovesAFaultAwayFromTheEdge) {
  const auto body = [](Sim& sim) {
    sim.Nodes(1, [](Node&) {});
    sim.OnFault(kKnock, [&](const Fault&) {
      RandomStream delay = sim.decisions().At(purposes::kSyncTime, {});
      if (sim.now() >= Instant() + Sample({Milliseconds(4), {}, {}, {}}, delay))
        sim.Fail("late", "");
    });
    sim.Run();
  };
  const Instant edge = Instant() + Milliseconds(4);
  const TestCase test("Edge", body, {}, {.faults = FaultPlan{{.at = edge, .kind = kKnock}}});
  const FailureCase smallest = Shrink(Capture(test, 1).value()).smallest;
  EXPECT_GT(smallest.scenario->Clone()->faults().at(0).at, edge);
  EXPECT_EQ(smallest.robustness.failed, 8u);
}

TEST(Why, FindsTheMomentTheChoicesAndTheDecision) {
  const WhyResult why = Why(CoinFailure(CoinTest(Milliseconds(10), Milliseconds(20))));
  EXPECT_EQ(why.inevitable.value().time, Instant() + Milliseconds(20));
  ASSERT_EQ(why.needs.size(), 2u);
  EXPECT_EQ(why.needs[0].text, "choice: coin");
  EXPECT_THAT(why.needs[1].text, HasSubstr("knock"));
  EXPECT_EQ(why.change, "with another draw of the choice: coin");
  const WhyResult::Row& row = why.rows.at(why.first_difference);
  EXPECT_THAT(row.failing.value().text, HasSubstr("sees heads"));
  EXPECT_THAT(row.passing.value().text, HasSubstr("sees tails"));
  EXPECT_THAT(row.failing->source, HasSubstr("variations_test.cc:"));
  EXPECT_EQ(why.suspects.at(0).step.source, row.failing->source);
}

}  // namespace
}  // namespace paxsim
