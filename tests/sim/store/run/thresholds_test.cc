#include "sim/store/run/thresholds.h"

#include <gtest/gtest.h>
#include <paxsim/buggify.h>

#include <set>

#include "core/base/threshold.h"
#include "sim/store/run/run.h"

namespace paxosstore::sim {
namespace {

constexpr auto kTenNames = THRESHOLD(kListedNames, size_t{10});

TEST(Thresholds, AreLoweredOnlyWithinTheScopeAndNeverRaised) {
  {
    const ScopedThresholds lowered({{"ListedNames", 3}, {"TokenAge", Seconds(2).ns}});
    EXPECT_EQ(kTenNames.value(), 3u);
    EXPECT_EQ(THRESHOLD(kTokenAge, Seconds(5)).value(), Seconds(2));
    EXPECT_EQ(THRESHOLD(kTokenAge, Seconds(1)).value(), Seconds(1));
    EXPECT_FALSE(IS_LOWERED(kListedBytes));
  }
  EXPECT_EQ(kTenNames.value(), 10u);
}

TEST(Thresholds, CompareLikeNumbersAndCountOnlyCrossings) {
  for (const size_t limit : {3, 10}) {
    const ScopedThresholds lowered(ThresholdValues{{"ListedNames", limit == 3 ? 3 : 99}});
    const paxsim::SometimesCounter counter;
    EXPECT_TRUE(limit - 1 < kTenNames && limit <= kTenNames);
    EXPECT_EQ(kTenNames.Cap(limit - 1), limit - 1);
    EXPECT_EQ(counter.counts(), Counts{});
    EXPECT_TRUE(limit == kTenNames && limit >= kTenNames && limit + 1 > kTenNames);
    EXPECT_EQ(kTenNames.Cap(limit + 1), limit);
    EXPECT_EQ(CountOf(counter.counts(), "ListedNamesCrossed"), 4u);
  }
}

TEST(Thresholds, ASwarmDrawsEachIndependentlyWithinItsRange) {
  Scenario swarm;
  swarm.swarm = true;
  swarm.level = Level::kNodes;
  std::map<std::string, std::set<uint64_t>> seeds;
  for (uint64_t seed = 0; seed < 300; ++seed) {
    for (const auto& [name, value] : DrawSwarm(swarm, seed).thresholds) {
      seeds[name].insert(seed);
      EXPECT_GE(value, FindThreshold(name)->least) << name;
      EXPECT_LE(value, FindThreshold(name)->most) << name;
    }
  }
  std::set<std::set<uint64_t>> patterns = {std::set<uint64_t>()};
  for (const ThresholdInfo& info : AllThresholds()) {
    if (FindThreshold(info.name) == nullptr) continue;
    EXPECT_TRUE(patterns.insert(seeds[std::string(info.name)]).second) << info.name;
  }
}

TEST(Thresholds, ARunCrossesWhatItsScenarioLowers) {
  Scenario scenario;
  scenario.fault_time = scenario.grace = scenario.calm_time = Milliseconds(300);
  scenario.thresholds["RowValueBytes"] = 1;
  EXPECT_GT(CountOf(RunScenario(scenario, 1).sometimes, "RowValueBytesCrossed"), 0u);
  scenario.thresholds.clear();
  EXPECT_EQ(CountOf(RunScenario(scenario, 1).sometimes, "RowValueBytesCrossed"), 0u);
}

}  // namespace
}  // namespace paxosstore::sim
