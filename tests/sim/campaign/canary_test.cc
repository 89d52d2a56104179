#include "sim/store/run/bugs/canary.h"

#include <gtest/gtest.h>

#include <set>

#include "scenarios/loader.h"

namespace paxosstore::sim {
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
  const absl::StatusOr<std::string> path = scenarios::FindScenario(kCanaryScenario, {"scenarios"});
  ASSERT_TRUE(path.ok()) << path.status().message();
  const absl::StatusOr<sim::Scenario> swarm = scenarios::LoadScenario(*path);
  ASSERT_TRUE(swarm.ok()) << swarm.status().message();
  const Canaries canaries(100, CanaryBugs(), {*path, *swarm});
  int found = 0;
  std::set<std::string_view> bugs;
  for (uint64_t seed = 1; seed <= 50'000; ++seed) {
    const Canaries::Canary canary = canaries.Of(seed);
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
  const Canaries none(0, CanaryBugs(), {});
  for (uint64_t seed = 0; seed < 1000; ++seed) EXPECT_EQ(none.Of(seed).bug, nullptr);
}

}  // namespace
}  // namespace paxosstore::sim
