#include "sim/store/run/bugs/seed_search.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>

namespace paxosstore::sim {
namespace {

// Searches for the bugs 1 to 40 with a fake simulator, in which no run reaches bug 40.
class SeedSearchTest : public testing::Test {
 protected:
  static bool Has(const Trial& trial, uint64_t bug) {
    return std::ranges::count(trial.bugs, PlantedBug{bug}) > 0;
  }

  // Returns the oracle of each found bug. `oracle_of` says how a trial fails.
  std::map<uint64_t, std::string> Search(std::function<std::string(const Trial&)> oracle_of) {
    SeedSearch::Bugs bugs;
    for (SoughtBug& bug : bugs_) {
      bugs.push_back(&bug);
      bug.bug = PlantedBug{bugs.size()};
    }
    const auto runner = [&](const Trial& trial) {
      TrialResult result;
      result.oracle = oracle_of(trial);
      for (uint64_t bug = 1; bug < 40; ++bug) result.reached.push_back(PlantedBug{bug});
      return result;
    };
    std::map<uint64_t, std::string> found;
    for (uint64_t seed = 1; seed <= 200; ++seed) {
      const SeedFindings findings = SeedSearch({.seed = seed}, runner, bugs).TryInGroups();
      runs_ += findings.runs;
      for (const auto& find : findings.finds) found[static_cast<uint64_t>(find.bug)] = find.oracle;
    }
    return found;
  }

  using Found = std::map<uint64_t, std::string>;
  std::array<SoughtBug, 40> bugs_;
  uint64_t runs_ = 0;
};

TEST_F(SeedSearchTest, FindsRareBugsWithFewRuns) {
  const Found found = Search([](const Trial& trial) {
    return trial.seed % 50 == 0 && (Has(trial, 7) || Has(trial, 23)) ? "check" : "";
  });
  EXPECT_EQ(found, (Found{{7, "check"}, {23, "check"}}));
  EXPECT_LT(runs_, 200u * 4);
  EXPECT_EQ(bugs_[39].runs_alone, 0u);
}

TEST_F(SeedSearchTest, ASeedThatFailsWithoutABugFindsNothing) {
  EXPECT_EQ(Search([](const Trial&) { return "check"; }), Found());
  EXPECT_EQ(runs_, 200u);
}

TEST_F(SeedSearchTest, BugsThatFailOnlyTogetherAreNotFound) {
  EXPECT_EQ(Search([](const Trial& t) { return Has(t, 1) && Has(t, 2) ? "check" : ""; }), Found());
}

TEST_F(SeedSearchTest, OneBugCannotMaskAnotherForEver) {
  const Found found = Search([](const Trial& trial) {
    return trial.seed > 20 && Has(trial, 1) && !Has(trial, 2) ? "check" : "";
  });
  EXPECT_EQ(found, (Found{{1, "check"}}));
}

TEST_F(SeedSearchTest, OnlyARunThatExceedsTheLongLimitIsAHang) {
  const Found found = Search([](const Trial& trial) {
    const bool slow = Has(trial, 1) && trial.cpu_limit < std::chrono::seconds(5);
    return slow || Has(trial, 2) ? kRunHung : "";
  });
  EXPECT_EQ(found, (Found{{2, kRunHung}}));
}

}  // namespace
}  // namespace paxosstore::sim
