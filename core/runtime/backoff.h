// Exponential back-off: the one rule by which delays between retries grow.
#ifndef PAXOSSTORE_CORE_RUNTIME_BACKOFF_H_
#define PAXOSSTORE_CORE_RUNTIME_BACKOFF_H_

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "core/runtime/time.h"

namespace paxosstore {

// A sequence of delays that begins with `first`, grows by `factor`, and never exceeds `most`.
struct ExponentialBackoff {
  // Returns the sequence that begins with `first` and doubles at most `doublings` times.
  static constexpr ExponentialBackoff Doubling(Duration first, size_t doublings) {
    return {first, first * (int64_t{1} << doublings)};
  }

  // Returns the delay that follows the delay `previous`. Pass zero to get the first delay.
  constexpr Duration After(Duration previous) const {
    return std::min(std::max(previous * factor, first), most);
  }

  // Returns the delay after this many retries. At(0) is the first delay.
  constexpr Duration At(size_t retries) const {
    Duration delay = After(Duration());
    for (; retries > 0 && delay < most; --retries) delay = After(delay);
    return delay;
  }

  Duration first, most;
  int64_t factor = 2;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_RUNTIME_BACKOFF_H_
