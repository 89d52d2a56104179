#include "sim/store/real/abilities.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace paxosstore::paxsim::real {
namespace {

using sim::FaultKind;
using testing::ElementsAre;
using testing::HasSubstr;

TEST(Abilities, WhatCannotBeDoneIsNamedAndLeftOut) {
  sim::FaultPlan plan = {{.kind = faults::kIsolate, .node = NodeId(1)},
                         {.kind = faults::kUnblock},
                         {.kind = faults::kLyingSync, .node = NodeId(1), .amount = 1},
                         {.kind = faults::kPause, .node = NodeId(2)},
                         {.kind = faults::kCrash, .node = NodeId(2)}};
  const std::vector<std::string> lines = Adapt(Means(), &plan);
  EXPECT_THAT(lines, ElementsAre(HasSubstr("not done: lying sync: "),
                                 HasSubstr("not done: isolate: the nodes share"),
                                 HasSubstr("done as: crash: kill -9")));
  ASSERT_EQ(plan.size(), 2u);
  EXPECT_EQ(plan[0].kind, faults::kPause);
  EXPECT_EQ(plan[1].kind, faults::kCrash);
}

TEST(Abilities, ASystemWithoutTheCLibraryHasNoFaultsOfItsCalls) {
  const sim::Fault stall{.kind = faults::kStallDisk, .node = NodeId(1)};
  Means means{.preloaded = true};
  EXPECT_EQ(WhyNot(stall, means), "");
  means.without_libc = true;
  EXPECT_NE(WhyNot(stall, means), "");
}

}  // namespace
}  // namespace paxosstore::paxsim::real
