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

#include <paxsim/judge.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/model/object_state.h"
#include "core/runtime/runtime.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

class StoreTime {
 public:
  static constexpr char kName[] = "the time is right";

  struct Cluster {
    uint32_t nodes = 0;
    WallTime start;  // The time that a correct wall clock shows at virtual time 0.
    // The longest delay until a healthy node receives the clock readings of the other nodes.
    Duration lag_max;
    // True if the cluster has a single node, whose own clock then decides the time.
    bool alone = false;
    // Returns true if all nodes have been healthy for long enough to have received each other's
    // clock readings. It is called only when a time looks wrong.
    std::function<bool()> is_settled;
  };

  StoreTime(Judge* judge, Cluster cluster);

  // Reports that the wall clock of `node` has jumped by `by`.
  void OnJump(NodeId node, Duration by);
  // Reports that the monotonic clock of some node now drifts by `drift` parts per million.
  void OnDrift(int64_t drift);

  // Checks the times in `state`, with which `node` evaluates commands, against the true time. `now`
  // is the virtual time.
  void OnEvaluating(NodeId node, std::string_view object, const model::ObjectState& state,
                    Instant now);

  // Returns the true time in Unix milliseconds, or nothing if a clock has ever been wrong.
  std::optional<int64_t> AgreedTimeMs(Instant now) const;

 private:
  struct WallError {
    Duration offset;
    // The furthest that this node's wall clock has ever been ahead. It matters because the other
    // nodes remember the clock readings that they have received.
    Duration offset_max;
  };

  Judge* const judge_;
  const Cluster cluster_;
  // The error of each node's wall clock, indexed by node id. Element 0 is unused.
  std::vector<WallError> errors_;
  // How far the store's time may be ahead of the true time: the second greatest `offset_max` of all
  // nodes, or the greatest if a node may be the only replica.
  Duration ahead_max_;
  int64_t drift_max_ = 0;
  bool wrong_ = false;  // Whether there has been any clock fault.
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_STORE_TIME_H_
