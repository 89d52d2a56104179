#include <gtest/gtest.h>

#include "core/runtime/runtime.h"

namespace paxosstore {
namespace {

TEST(ExponentialBackoff, GrowsFromTheFirstDelayToTheLimit) {
  const ExponentialBackoff backoff{Milliseconds(3), Milliseconds(100), /*factor=*/4};
  Duration delay;
  size_t retries = 0;
  for (const int64_t expected_ms : {3, 12, 48, 100, 100}) {
    delay = backoff.After(delay);
    EXPECT_EQ(delay, Milliseconds(expected_ms));
    EXPECT_EQ(backoff.At(retries++), delay);
  }
}

TEST(ExponentialBackoff, NeverOverflowsOrExceedsTheLimit) {
  EXPECT_EQ(ExponentialBackoff::Doubling(Seconds(1), 4).At(SIZE_MAX), Seconds(16));
  EXPECT_EQ((ExponentialBackoff{Seconds(2), Seconds(1)}.At(0)), Seconds(1));
}

}  // namespace
}  // namespace paxosstore
