// The time bounds of the oracle "no gap" (no_gap.h). They follow from the links, the disks and the
// settings of a run.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_GAP_BOUNDS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_GAP_BOUNDS_H_

#include <optional>

#include "core/replica/context/shard_options.h"
#include "core/replica/shard.h"
#include "core/runtime/runtime.h"

namespace paxosstore::sim {

// The latencies and settings of a run when no fault is active. The time bounds follow from them.
struct Timing {
  Duration round_trip = {};  // The longest round trip between any two nodes.
  Duration sync = {};        // The longest time that a disk sync takes.
  ShardOptions settings = {};
  bool loses_messages = false;
};

struct GapBounds {
  // A node counts as healthy when its last fault has been over for this long.
  Duration healthy_for;
  // The longest time for which a node may answer no request while clients wait, even under
  // contention.
  Duration silence;
  // The longest time that one request may take, whatever the contention.
  Duration request;
  // The longest time for which a request may wait while no message shows progress on its object
  // (waits.h). If nullopt, the oracle "no gap" checks neither such waits nor refused requests.
  std::optional<Duration> idle = {};
  // If true, most reads must finish within one round trip, and most writes within two and their
  // syncs.
  bool full_pace = false;
  Timing timing = {};
};

// Computes the time bounds of the oracle "no gap" for a run with this timing.
GapBounds BoundsOf(const Timing& timing);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_GAP_BOUNDS_H_
