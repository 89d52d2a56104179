// Random batches, imports, drops, scans, crashes, restarts and failing disks beside the model.
// RapidCheck's cases shrink; the seeded runs are longer.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <tuple>
#include <vector>

#include "tests/conformance/engine/copy_run.h"
#include "tests/conformance/engine/engine_run.h"
#include "tests/nightly/nightly.h"

namespace paxosstore {
namespace {

using Drawn = std::vector<std::tuple<uint8_t, uint16_t, uint16_t, uint16_t>>;

RC_GTEST_PROP(EngineModel, WhateverHappensEachObjectIsAsOfOneOfItsEntries, (uint32_t seed)) {
  const auto drawn = *rc::gen::resize(300, rc::gen::arbitrary<Drawn>());
  EngineRun run(FixtureUnderTest(), seed);
  std::string text;
  for (const auto& [kind, a, b, c] : drawn) {
    run.Do(EngineCommandOf(kind, a, b, c));
    text += ToString(EngineCommandOf(kind, a, b, c)) + " ";
  }
  run.Finish();
  if (!run.failure().empty()) RC_FAIL(run.failure() + "\n" + text);
}

class EngineSeededRun : public testing::TestWithParam<uint32_t> {};

TEST_P(EngineSeededRun, StaysTrueThroughManyRestarts) {
  for (uint64_t seed = GetParam() * 10; seed < GetParam() * 10 + 10; ++seed) {
    ASSERT_EQ(RunEngine(FixtureUnderTest(), seed, 800), "") << "seed " << seed;
  }
}
INSTANTIATE_TEST_SUITE_P(Seeds, EngineSeededRun, testing::Range(0u, ShortOrNightly(1, 10)));

TEST(EngineCopy, AnObjectCopiedWhileItChangesIsThatOfItsLastVersion) {
  uint64_t copies = 0;
  uint64_t beginnings = 0;
  for (uint64_t seed = 0; seed < ShortOrNightly(15, 40); ++seed) {
    CopyRun run(FixtureUnderTest(), seed);
    for (int step = 0; step < 400 && run.failure().empty(); ++step) run.Do();
    ASSERT_EQ(run.failure(), "") << "seed " << seed;
    copies += run.copies();
    beginnings += run.beginnings();
  }
  EXPECT_GT(copies, ShortOrNightly(5, 60)) << "after beginning " << beginnings << " times again";
}

}  // namespace
}  // namespace paxosstore
