// What the tests of the planted bugs in storage/ share. A random test is only worth what it finds:
// each planted bug must fail one of its seeds, and without a bug no seed may fail.
#ifndef PAXOSSTORE_TESTS_STORAGE_PLANTED_BUG_HARNESS_H_
#define PAXOSSTORE_TESTS_STORAGE_PLANTED_BUG_HARNESS_H_

#include <gtest/gtest.h>
#include <paxsim/counts.h>
#include <paxsim/sim_random.h>

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <initializer_list>
#include <stdexcept>
#include <string>

#include "absl/functional/function_ref.h"
#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "sim/store/library.h"

namespace paxosstore {

// While this object lives, `bug` is switched on, and a failed CHECK throws std::runtime_error.
class ScopedBug {
 public:
  explicit ScopedBug(PlantedBug bug) : before_(SetCheckFailureHandler(Throw)) {
    internal_planted_bug::active = bug;
  }
  ~ScopedBug() {
    internal_planted_bug::active = PlantedBug::kNone;
    SetCheckFailureHandler(before_);
  }
  ScopedBug(const ScopedBug&) = delete;
  ScopedBug& operator=(const ScopedBug&) = delete;

 private:
  [[noreturn]] static void Throw(const std::string& message) { throw std::runtime_error(message); }
  const CheckFailureHandler before_;
};

// While this object lives, half of the buggify points are active, and each of those fires at one
// visit in eight. A quarter of the thresholds have their least values.
class RandomChoices final : public BuggifySource {
 public:
  explicit RandomChoices(uint64_t seed)
      : active_(sim::SubSeed(seed, "active")), stream_(sim::SubSeed(seed, "buggify"), nullptr) {
    paxsim::internal_buggify::source = this;
    SetThresholds(/*lowers=*/true);
  }
  ~RandomChoices() {
    paxsim::internal_buggify::source = nullptr;
    SetThresholds(/*lowers=*/false);
  }
  bool Fires(BuggifyPoint point) override {
    if ((active_ >> (PositionOf(point) % 64) & 1) == 0) return false;
    const bool fires = stream_.Below(8) == 0;
    if (fires) ++counts[std::string(point.name())];
    return fires;
  }
  static inline sim::Counts counts;  // how often each point has fired, in all instances

 private:
  void SetThresholds(bool lowers) const {
#define PAXOSSTORE_THRESHOLD(name, scope, least, most, what) \
  if (std::string_view(#scope) == "kData")                   \
    internal_threshold::lowered<HashOfName(#name)> =         \
        lowers && sim::SubSeed(active_, #name) % 4 == 0 ? (least) : UINT64_MAX;
#define PAXOSSTORE_SETTING(...)
#include "sim/store/run/thresholds.def"
#undef PAXOSSTORE_SETTING
#undef PAXOSSTORE_THRESHOLD
  }

  // Returns the position of `point` in core/base/buggify.def.
  static size_t PositionOf(BuggifyPoint point) {
    static constexpr BuggifyPoint kPoints[] = {
#define PAXOSSTORE_BUGGIFY(name, what) NamedAfterConstant<BuggifyPoint>(#name),
#include "core/base/buggify.def"
#undef PAXOSSTORE_BUGGIFY
    };
    return static_cast<size_t>(std::ranges::find(kPoints, point) - kPoints);
  }

  const uint64_t active_;
  sim::RandomStream stream_;
};

// Runs one seed, and returns its failure, or "" if it has passed.
using SeedRun = absl::FunctionRef<std::string(uint64_t seed)>;

// The parameter of a test that searches for one bug.
struct BugCase {
  PlantedBug bug;
  const char* name;
};
#define BUG_CASE(name) \
  BugCase { BugNamed(#name), #name }

inline std::string NameOfCase(const testing::TestParamInfo<BugCase>& one) { return one.param.name; }

// Expects that one of the first `seeds` seeds fails with the bug. A failed CHECK is a failure too.
inline void ExpectFound(const BugCase& one, uint64_t seeds, SeedRun run) {
  const ScopedBug planted(one.bug);
  for (uint64_t seed = 0; seed < seeds; ++seed) {
    std::string failure;
    try {
      failure = run(seed);
    } catch (const std::runtime_error& failed_check) {
      failure = failed_check.what();
    }
    if (failure.empty()) continue;
    std::printf("found with seed %d: %.200s\n", static_cast<int>(seed), failure.c_str());
    return;
  }
  FAIL() << one.name << " was not found with " << seeds << " seeds";
}

// Expects that the first seeds pass without a bug, and that each of `points` fires in them.
// REQUIRES: `run` uses RandomChoices.
inline void ExpectRareChoicesBreakNothing(SeedRun run, std::initializer_list<BuggifyPoint> points) {
  for (uint64_t seed = 0; seed < 40; ++seed) ASSERT_EQ(run(seed), "") << "seed " << seed;
  for (const BuggifyPoint point : points) {
    EXPECT_GT(sim::CountOf(RandomChoices::counts, point.name()), 0u) << point.name();
  }
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_STORAGE_PLANTED_BUG_HARNESS_H_
