// The time bounds of the oracle "no gap" (no_gap.h). They follow from the links, the disks and the
// settings of a run.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_GAP_BOUNDS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_GAP_BOUNDS_H_

#include <optional>

#include "core/replica/shard.h"
#include "core/runtime/time.h"

namespace paxosstore::sim {

// The conditions of a run without its faults.
struct Timing {
  Duration round_trip = {};  // The longest round trip between any two nodes.
  Duration sync = {};        // The longest time that a disk sync takes.
  ShardOptions settings = {};
  bool loses_messages = false;
};

struct GapBounds {
  // A node counts as healthy when its last fault has been over for this long.
  Duration healthy_for;
  // The longest time between two answers of a node while clients wait, whatever the contention.
  Duration silence;
  // The longest time that one request may take, whatever the contention.
  Duration request;
  // The longest time for which a request may wait while nothing happens to its object (waits.h). If
  // it is not set, the oracle checks neither idle times nor refusals.
  std::optional<Duration> idle = {};
  // If this is true, most reads have to take one round trip and most writes two.
  bool full_pace = false;
  Timing timing = {};
};

GapBounds BoundsOf(const Timing& timing);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_GAP_BOUNDS_H_
