#include "core/peers/rtt_estimator.h"

#include <gtest/gtest.h>

#include <bit>
#include <random>

namespace paxosstore {
namespace {

constexpr NodeId kNode{2};

// Of 100,000 answers. `micros` makes the time of one from random bits.
int CountLate(uint64_t (*micros)(uint64_t), bool times_late_ones) {
  RttEstimator estimator(Duration(), Seconds(1));
  std::mt19937_64 random;
  int late = 0;
  for (int i = 0; i < 100'000; ++i) {
    const Duration took = Microseconds(static_cast<int64_t>(micros(random())));
    const bool is_late = took > estimator.For(kNode);
    late += is_late ? 1 : 0;
    is_late && !times_late_ones ? estimator.NoteLate(kNode) : estimator.Note(kNode, took);
  }
  return late;
}

uint64_t Even(uint64_t bits) { return 1000 + bits % 1000; }
uint64_t WithLongTail(uint64_t bits) {
  return Even(bits) + 1000 * static_cast<uint64_t>(std::countl_zero(bits));
}

TEST(RttEstimator, OneAnswerInAHundredIsLate) {
  for (const bool times_late_ones : {true, false}) {
    EXPECT_NEAR(CountLate(Even, times_late_ones), 1000, 300);
    EXPECT_NEAR(CountLate(WithLongTail, times_late_ones), 1000, 300);
  }
}

TEST(RttEstimator, AStallIsSoonForgotten) {
  RttEstimator estimator(Duration(), Seconds(1));
  for (int i = 0; i < 100; ++i) estimator.Note(kNode, Milliseconds(i == 50 ? 100 : 1));
  EXPECT_LT(estimator.For(kNode), Milliseconds(2));
}

}  // namespace
}  // namespace paxosstore
