// The time bounds of the oracle "no gap" (no_gap.cc). They follow from the links, the disks and the
// settings of a run.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_GAP_BOUNDS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_GAP_BOUNDS_H_

#include <optional>

#include "core/replica/context/boxed_options.h"
#include "core/replica/shard.h"
#include "core/runtime/runtime.h"
#include "sim/store/shards/world_options.h"

namespace paxosstore::sim {

// The latencies and settings of a run when no fault is active. The time bounds follow from them.
struct Timing {
  Duration round_trip = {};  // The longest round trip between any two nodes.
  Duration sync = {};        // The longest time that a disk sync takes.
  BoxedShardOptions settings = {};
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
  // (Waits). If nullopt, the oracle "no gap" checks neither such waits nor refused requests.
  std::optional<Duration> idle = {};
  // If true, most reads must finish within one round trip, and most writes within two and their
  // syncs.
  bool full_pace = false;
  // If true, a connection may carry as little as one byte a microsecond, even without faults.
  bool has_narrow_connections = false;
  Timing timing = {};
};

// Computes the time bounds of the oracle "no gap" for a run with this timing.
GapBounds BoundsOf(const Timing& timing);
GapBounds GapBoundsOf(const WorldOptions& options);

// Returns the longest time that a request may take, whatever the faults.
Duration RequestBoundOf(const WorldOptions& options);

// Returns the time within which a healthy replica learns the outcome of an entry.
Duration SpreadBoundOf(const WorldOptions& options);

// Returns true if a replica may ignore messages because too much data waits for its disk. Simulated
// clients write far less than 4 MiB in the time of a sync.
bool HasSmallBacklog(const ShardOptions& settings);

// Returns true if `message` asks for a further piece of a large answer to a forwarded request,
// which shows that the transfer makes progress.
bool AsksForNextPiece(const Message& message);

// Names a request in the message of a failure, as in "c3#17 for k2". Both parts may be unknown.
std::string RequestInWords(const RequestId& id, const std::string& object);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_GAP_BOUNDS_H_
