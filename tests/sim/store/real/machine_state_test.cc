#include "sim/store/real/preloaded/machine_state.h"

#include <gtest/gtest.h>

namespace paxosstore::sim::real {
namespace {

TEST(MachineState, ASlowClockNeverGoesBack) {
  MachineState state{};
  state.drift = -500'000;  // half speed
  state.drifts_since = 1000;
  state.gained = 7;
  int64_t last = 0;
  for (int64_t now = 1000; now < 3000; ++now) {
    const int64_t shown = now + AheadAt(state, now);
    EXPECT_GE(shown, last);
    last = shown;
  }
  EXPECT_NEAR(static_cast<double>(last), 2007, 1);
}

}  // namespace
}  // namespace paxosstore::sim::real
