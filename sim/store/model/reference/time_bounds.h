// What the checker knows about the wall-clock time that the store used to evaluate one request.
//
// A replica uses two times: "now", at which a new time to live begins, and an expiry cutoff. Keys
// whose deadline is not after the cutoff have expired. All times are Unix milliseconds, and all
// bounds are inclusive. The defaults say that nothing is known.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_TIME_BOUNDS_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_TIME_BOUNDS_H_

#include <cstdint>

namespace paxosstore::sim::reference {

// A time in Unix milliseconds that stands for infinity in a bound. No clock reaches it, and the sum
// of a few such times does not overflow.
inline constexpr int64_t kFarMs = int64_t{1} << 60;

struct TimeBounds {
  int64_t now_min = -kFarMs;
  int64_t now_max = kFarMs;  // This is negative if the replica certainly did not know the time.
  // The lower bound of the expiry cutoff, in Unix milliseconds. A key whose deadline is not after
  // this time must have expired.
  int64_t expired_min = -kFarMs;
  // The upper bound of the expiry cutoff, in Unix milliseconds. A key whose deadline is after this
  // time must not have expired. A clock can go back, so the bound also covers all earlier requests,
  // any of which may have removed the key.
  int64_t expired_max = kFarMs;
  // True if the replica may not have known the time. It then refuses commands that need the time.
  bool may_be_unknown = true;

  friend bool operator==(const TimeBounds&, const TimeBounds&) = default;
};

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_TIME_BOUNDS_H_
