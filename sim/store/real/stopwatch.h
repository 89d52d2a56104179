// The clock of a run with real nodes. It starts at 0, like simulated time.
#ifndef PAXOSSTORE_SIM_STORE_REAL_STOPWATCH_H_
#define PAXOSSTORE_SIM_STORE_REAL_STOPWATCH_H_

#include <chrono>

#include "core/runtime/runtime.h"

namespace paxosstore::sim::real {

class Stopwatch {
 public:
  Instant now() const {
    const auto passed = std::chrono::steady_clock::now() - began_;
    return Instant{std::chrono::duration_cast<std::chrono::nanoseconds>(passed).count()};
  }
  // Returns the wall-clock time at `time`, by the current setting of the machine's clock.
  WallTime WallAt(Instant time) const {
    const auto wall = std::chrono::system_clock::now().time_since_epoch();
    return {(wall - std::chrono::nanoseconds((now() - time).ns)) / std::chrono::milliseconds(1)};
  }

 private:
  const std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
};

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_STOPWATCH_H_
