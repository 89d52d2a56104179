#include "sim/store/real/abilities.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace paxosstore::sim::real {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

TEST(Abilities, WhatCannotBeDoneIsNamedAndLeftOut) {
  sim::FaultPlan plan = {{.kind = sim::faults::kIsolate, .node = NodeId(1)},
                         {.kind = sim::faults::kUnblock},
                         {.kind = sim::faults::kLyingSync, .node = NodeId(1), .amount = 1},
                         {.kind = sim::faults::kPause, .node = NodeId(2)},
                         {.kind = sim::faults::kCrash, .node = NodeId(2)}};
  const std::vector<std::string> lines = Adapt(Means(), &plan);
  EXPECT_THAT(lines, ElementsAre(HasSubstr("not done: lying sync: "),
                                 HasSubstr("not done: isolate: the nodes share"),
                                 HasSubstr("done as: crash: kill -9")));
  ASSERT_EQ(plan.size(), 2u);
  EXPECT_EQ(plan[0].kind, sim::faults::kPause);
  EXPECT_EQ(plan[1].kind, sim::faults::kCrash);
}

TEST(Abilities, ProceduresAndMistakesAreLeftOut) {
  const sim::Fault wipe{.kind = sim::faults::kWipeDisk, .node = NodeId(1)};
  sim::FaultPlan plan = {{.kind = sim::faults::kProcedure}, {.kind = sim::faults::kMistake}, wipe};
  EXPECT_THAT(Adapt({.whole_nodes = true}, &plan),
              ElementsAre(HasSubstr("not done: make mistake, run procedure, wipe disk: ")));
  EXPECT_TRUE(plan.empty());
  EXPECT_EQ(WhyNot(wipe, Means()), "");
}

TEST(Abilities, ASystemWithoutTheCLibraryHasNoFaultsOfItsCalls) {
  const sim::Fault stall{.kind = sim::faults::kStallDisk, .node = NodeId(1)};
  Means means{.preloaded = true};
  EXPECT_EQ(WhyNot(stall, means), "");
  means.without_libc = true;
  EXPECT_NE(WhyNot(stall, means), "");
}

}  // namespace
}  // namespace paxosstore::sim::real
