#include <gmock/gmock.h>
#include <paxsim/test.h>

#include "tests/sim/test/support.h"

namespace paxsim {
namespace {

extern "C" int Step(int count);

TEST(CMacros, BranchesAreListedAndCounted) {
  EXPECT_THAT(RegisteredTests().RareBranches(),
              testing::Contains(testing::Field(&PointInfo::name, "two steps")));
  const RunResult result = TestCase("test", OneNode([](Node&) { Step(1), Step(0); })).Run(1, {});
  EXPECT_EQ(result.sometimes, (Counts{{"one step", 1}}));
  EXPECT_EQ(result.counters, (Counts{{"steps", 2}}));
}

TEST(CMacros, ALogLineIsInTheStoryWithItsSource) {
  EXPECT_THAT(
      TestCase("test", OneNode([](Node&) { Step(7); })).TellStory(1, {}, 10),
      testing::Contains(testing::EndsWith("n1 takes 7 steps  (tests/sim/test/c_macros.c:9)")));
}

TEST(CMacros, AnAssertionFailsTheRun) {
  EXPECT_THAT(FailureOf(OneNode([](Node&) { Step(-1); })),
              testing::StartsWith("assert(count >= 0): n1: c_macros.c:5"));
}

TEST(CMacros, ARareChoiceIsMadeOnlyIfItsPointIsActive) {
  const SimBody body =
      OneNode([](Node& node) { node.Every(Milliseconds(1), [] { PAXSIM_ASSERT(!Step(0)); }); });
  EXPECT_EQ(FailureOf(body, {.buggify = {}}), "");
  EXPECT_NE(FailureOf(body, {.buggify = {1, 1}}), "");
  EXPECT_FALSE(Step(0));
}

}  // namespace
}  // namespace paxsim
