#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <paxsim/generators.h>

#include <algorithm>
#include <set>
#include <stdexcept>
#include <string>

namespace paxsim {
namespace {

// Returns the smallest value that `generator` shrinks to while `fails` holds.
template <typename T, typename Fails>
T Smallest(const rc::Gen<T>& generator, Fails fails) {
  for (uint64_t seed = 1;; ++seed) {
    const rc::Shrinkable<T> value = generator(rc::Random(seed), rc::kNominalSize);
    if (fails(value.value())) return rc::shrinkable::findLocalMin(value, fails).first;
  }
}

TEST(Generators, PlansStayInTheirSpaceAndFillIt) {
  const FaultSpace space{.kinds = {faults::kCrash, faults::kPartition, faults::kCutLink,
                                   faults::kLinks, faults::kDrift, faults::kRing},
                         .nodes = 4,
                         .milestones = {milestones::kSyncs}};
  std::set<FaultKind> kinds;
  std::set<uint32_t> sides, crashed;
  std::set<bool> waits;
  size_t longest = 0;
  for (uint64_t seed = 0; seed < 100; ++seed) {
    const FaultPlan plan = AnyFaultPlan(space)(rc::Random(seed), rc::kNominalSize).value();
    EXPECT_TRUE(std::ranges::is_sorted(plan, {}, &Fault::at));
    longest = std::max(longest, plan.size());
    for (const Fault& fault : plan) {
      kinds.insert(fault.kind);
      waits.insert(fault.when.on());
      EXPECT_TRUE(fault.at >= Instant() + space.from && fault.at < Instant() + space.until);
      EXPECT_TRUE(fault.lasts > Duration() && fault.lasts <= space.lasts_max) << ToString(fault);
      if (fault.kind == faults::kPartition) sides.insert(fault.nodes);
      if (fault.kind == faults::kCrash) crashed.insert(fault.node.value());
      if (fault.kind != faults::kCutLink) continue;
      EXPECT_EQ(fault.nodes >> (fault.node.value() - 1) & 1, 0u) << ToString(fault);
    }
  }
  EXPECT_EQ(kinds.size(), space.kinds.size());
  EXPECT_EQ(waits.size(), 2u);
  EXPECT_EQ(sides.size(), 14u);
  EXPECT_THAT(crashed, testing::ElementsAre(1, 2, 3, 4));
  EXPECT_EQ(longest, space.count_max);
}

TEST(Generators, APlanShrinksToTheSimplestFault) {
  const FaultPlan plan = Smallest(AnyFaultPlan({.milestones = {milestones::kSyncs}}),
                                  [](const FaultPlan& faults) { return !faults.empty(); });
  EXPECT_EQ(rc::toString(plan), "0.100000s crash n1 for " + ToString(Milliseconds(1)) + "\n");
}

TEST(Generators, ASeedShrinksOnlyToTheFirstSeeds) {
  EXPECT_EQ(Smallest(AnySeed(), [](uint64_t seed) { return seed > 1; }), 2u);
  EXPECT_GT(Smallest(AnySeed(), [](uint64_t seed) { return seed > 3; }), 1000u);
}

TEST(Generators, AnImpossibleSpaceIsAnError) {
  const auto expect_error = [](const FaultSpace& space, const std::string& text) {
    EXPECT_THAT([&] { AnyFaultPlan(space); },
                testing::ThrowsMessage<std::invalid_argument>(testing::HasSubstr(text)));
  };
  expect_error({.kinds = {}}, "kinds is empty");
  expect_error({.nodes = 0}, "from 1 to 31");
  expect_error({.nodes = 1}, "\"partition\": it needs two nodes");
  expect_error({.kinds = {faults::kRestart}}, "its own end");
  expect_error({.kinds = {faults::kCrashAfterSend}}, "FaultSpace::milestones");
  expect_error({.from = Seconds(5)}, "cannot generate a time");
}

}  // namespace
}  // namespace paxsim
