// What the checker knows about the time by which the store has evaluated one request.
//
// A replica uses two times. A time to live begins at the first one, which is called "now" here.
// Keys whose deadline is not after the second one have expired. All times are Unix milliseconds,
// and all bounds are inclusive. The defaults say that nothing is known.
#ifndef PAXOSSTORE_SIM_STORE_REFERENCE_TIME_BOUNDS_H_
#define PAXOSSTORE_SIM_STORE_REFERENCE_TIME_BOUNDS_H_

#include <cstdint>

namespace paxosstore::sim::reference {

// No clock shows a time this far from 0, and the sum of a few such times does not overflow.
inline constexpr int64_t kFarMs = int64_t{1} << 60;

struct TimeBounds {
  int64_t now_min = -kFarMs;
  int64_t now_max = kFarMs;
  // A key whose deadline is not after this time must be gone.
  int64_t expired_min = -kFarMs;
  // A key whose deadline is after this time must still be there. A clock can go back, so this also
  // covers all earlier evaluations, any of which may have removed the key.
  int64_t expired_max = kFarMs;
  // True if the replica may not have known the time. It then refuses commands that need the time.
  bool may_be_unknown = true;

  friend bool operator==(const TimeBounds&, const TimeBounds&) = default;
};

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_REFERENCE_TIME_BOUNDS_H_
