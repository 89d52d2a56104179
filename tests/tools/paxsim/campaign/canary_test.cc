#include "tools/paxsim/campaign/canary.h"

#include <gtest/gtest.h>

#include <set>

namespace paxosstore::paxsim {
namespace {

TEST(CanaryBugs, AreThoseThatTheSwarmFindsOften) {
  const std::vector<CanaryBug> bugs = CanaryBugs();
  EXPECT_GT(bugs.size(), 20u) << "measure them: paxsim bugs --canaries";
  for (const CanaryBug& bug : bugs) {
    EXPECT_GT(bug.expected_permille, 250u) << bug.name;
    EXPECT_LT(bug.expected_permille, 1000u) << bug.name << ": one miss would make a campaign red";
  }
}

TEST(Canaries, AreAboutOneSeedInSoMany) {
  const absl::StatusOr<Canaries> canaries = Canaries::Load(100);
  ASSERT_TRUE(canaries.ok()) << canaries.status().message();
  int found = 0;
  std::set<std::string_view> bugs;
  for (uint64_t seed = 1; seed <= 50'000; ++seed) {
    const Canaries::Canary canary = canaries->Of(seed);
    if (canary.bug == nullptr) continue;
    ++found;
    bugs.insert(canary.bug->name);
    ASSERT_EQ(canary.scenario->scenario.name, kCanaryScenario);
  }
  EXPECT_GT(found, 400);
  EXPECT_LT(found, 600);
  EXPECT_GT(bugs.size(), CanaryBugs().size() * 9 / 10) << "some are never drawn";
}

TEST(Canaries, AreNoneIfNoneAreWanted) {
  const absl::StatusOr<Canaries> none = Canaries::Load(0);
  ASSERT_TRUE(none.ok());
  for (uint64_t seed = 0; seed < 1000; ++seed) EXPECT_EQ(none->Of(seed).bug, nullptr);
}

}  // namespace
}  // namespace paxosstore::paxsim
