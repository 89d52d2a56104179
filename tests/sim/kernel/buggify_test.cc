#include <gtest/gtest.h>
#include <paxsim/buggify.h>

#include <algorithm>
#include <vector>

namespace paxsim {
namespace {

constexpr BuggifyPoint kUnlistedPoint("Unlisted");
constexpr PointInfo kListedPoints[] = {{"Listed", ""}};

class BuggifyTest : public testing::Test {
 protected:
  // Returns whether `point` fires at each of 4096 visits.
  static std::vector<bool> Visit(BuggifyPoint point) {
    std::vector<bool> fired;
    for (int i = 0; i < 4096; ++i) fired.push_back(internal_buggify::Fires(point));
    return fired;
  }

  DeterminismHash hash_;
  EventQueue queue_{&hash_};
  Decisions decisions_{7, nullptr};
};

TEST_F(BuggifyTest, AnUnlistedPointFiresAndIsCountedUntilStop) {
  Buggify buggify(7, {1, 1}, &decisions_, &queue_, kListedPoints);
  EXPECT_FALSE(buggify.HasFired(kUnlistedPoint, Instant()));
  const auto fired = static_cast<uint64_t>(std::ranges::count(Visit(kUnlistedPoint), true));
  EXPECT_GT(fired, 0u);
  EXPECT_LT(fired, 4096u);
  EXPECT_EQ(buggify.counts(), (Counts{{"Unlisted", fired}}));
  EXPECT_TRUE(buggify.HasFired(kUnlistedPoint, Instant()));
  EXPECT_FALSE(buggify.HasFired(kUnlistedPoint, Instant() + Nanoseconds(1)));
  EXPECT_FALSE(buggify.HasFired(BuggifyPoint("Listed"), Instant()));
  buggify.Stop();
  EXPECT_FALSE(buggify.MayFire(kUnlistedPoint));
  EXPECT_EQ(std::ranges::count(Visit(kUnlistedPoint), true), 0);
}

TEST_F(BuggifyTest, TheChoicesOfAnUnlistedPointDoNotDependOnOtherPoints) {
  std::vector<bool> alone;
  {
    Buggify buggify(7, {1, 1}, &decisions_, &queue_);
    alone = Visit(kUnlistedPoint);
  }
  Buggify buggify(7, {1, 1}, &decisions_, &queue_, kListedPoints);
  Visit(BuggifyPoint("Listed"));
  Visit(BuggifyPoint("Other"));
  EXPECT_EQ(Visit(kUnlistedPoint), alone);
}

TEST_F(BuggifyTest, AnInactivePointNeverFires) {
  Buggify buggify(7, {0, 1}, &decisions_, &queue_);
  EXPECT_EQ(std::ranges::count(Visit(kUnlistedPoint), true), 0);
  EXPECT_TRUE(buggify.counts().empty());
}

}  // namespace
}  // namespace paxsim
