// Oracle "the time is right": the times by which a replica evaluates commands are what
// docs/OPERATIONS.md promises under "Clocks".
//
// - No key expires early because of a single wrong clock: the time up to which keys have expired
//   is not after the second highest clock.
// - With correct clocks, a time to live begins at the true time.
// - With correct clocks in a healthy cluster, the time is known, and keys expire soon after their
//   deadline.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_STORE_TIME_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_STORE_TIME_H_

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/model/object_state.h"
#include "core/runtime/time.h"
#include "sim/store/oracles/judge.h"

namespace paxosstore::sim {

class StoreTime {
 public:
  static constexpr char kName[] = "the time is right";

  struct Cluster {
    uint32_t nodes = 0;
    WallTime start;      // The time that a correct wall clock shows at virtual time 0.
    Duration lag_max;    // The longest delay until a healthy node receives the other clocks.
    bool alone = false;  // Whether a node may be the only replica, whose own clock then decides.
    // Returns true if all nodes have been healthy for long enough to have received each other's
    // clock readings. It is called only when a time looks wrong.
    std::function<bool()> is_settled;
  };

  StoreTime(Judge* judge, Cluster cluster);

  // These functions report clock faults. A drift is in parts per million, and affects only the
  // monotonic clock.
  void OnJump(NodeId node, Duration by);
  void OnDrift(int64_t drift);

  // `node` evaluates commands on `state` at the virtual time `now`.
  void OnEvaluating(NodeId node, std::string_view object, const model::ObjectState& state,
                    Instant now);

  // Returns the true time in Unix milliseconds, or nothing if a clock has ever been wrong.
  std::optional<int64_t> AgreedTimeMs(Instant now) const;

 private:
  struct WallError {
    Duration offset;
    // The greatest offset of the whole run. It matters because the other nodes remember the clock
    // readings that they have received.
    Duration offset_max;
  };

  Judge* const judge_;
  const Cluster cluster_;
  std::vector<WallError> errors_;  // Indexed by node, starting at 1.
  Duration ahead_max_;             // The greatest `offset_max` that may determine the store's time.
  int64_t drift_max_ = 0;
  bool wrong_ = false;  // Whether there has been any clock fault.
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_STORE_TIME_H_
