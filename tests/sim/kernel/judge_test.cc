#include <gtest/gtest.h>
#include <paxsim/judge.h>

namespace paxsim {
namespace {

TEST(Judge, ContinuesPastKnownViolationsAndKeepsTheFirstOfEachSort) {
  uint64_t event = 0;
  Judge judge([&event] { return Moment{Instant{}, event}; });
  judge.ContinuePast({"one leader: term", "stale"});
  event = 1;
  judge.Fail("one leader", "term 3 has two");
  event = 2;
  judge.Fail("reads", "a stale value");
  EXPECT_FALSE(judge.failed());
  event = 3;
  judge.Fail("one leader", "nobody leads");
  event = 4;
  judge.Fail("reads", "a value from nowhere");

  ASSERT_TRUE(judge.known_failure().has_value());
  EXPECT_EQ(judge.known_failure()->what, "term 3 has two");
  EXPECT_EQ(judge.known_failure()->moment.event, 1u);
  ASSERT_TRUE(judge.failed());
  EXPECT_EQ(judge.failure()->what, "nobody leads");
  EXPECT_EQ(judge.failure()->moment.event, 3u);
}

}  // namespace
}  // namespace paxsim
