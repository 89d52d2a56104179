// Faults of a node's clocks and disk calls, in memory that paxsim shares with the node.
#ifndef PAXOSSTORE_SIM_STORE_REAL_PRELOADED_MACHINE_STATE_H_
#define PAXOSSTORE_SIM_STORE_REAL_PRELOADED_MACHINE_STATE_H_

#include <atomic>
#include <cstdint>

namespace paxosstore::sim::real {

// The environment variable with the path of the file that holds a node's MachineState.
inline constexpr char kMachineStateVariable[] = "PAXSIM_MACHINE_STATE";

// The clock and disk faults that are active at one node, in memory that paxsim shares with the
// node. If all fields are zero, there are no faults. Times are in nanoseconds.
struct MachineState {
  // A sequence lock for `gained`, `drift` and `drifts_since`. It is odd while they are being
  // updated.
  std::atomic<uint64_t> changes;
  // The node's monotonic and wall clocks are ahead by `gained` nanoseconds, plus `drift` parts per
  // million of the time since `drifts_since`.
  std::atomic<int64_t> gained, drift, drifts_since;
  std::atomic<int64_t> wall_ahead;  // an additional offset of the wall clock only, in nanoseconds

  // The node's syncs block until the host's monotonic clock reaches this time, in nanoseconds.
  std::atomic<int64_t> syncs_stall_until;
  std::atomic<int64_t> sync_takes_max;  // the maximum random delay added to a sync, in nanoseconds
  std::atomic<int64_t> syncs_to_fail;
  // The percentages of disk reads that fail with EIO, and that return data from a wrong offset.
  std::atomic<int64_t> read_errors, misreads;

  std::atomic<uint64_t> syncs;  // the number of syncs since the node's process started
};

// Returns by how many nanoseconds the node's clocks are ahead when the host's monotonic clock shows
// `now`.
inline int64_t AheadAt(const MachineState& state, int64_t now) {
  for (;;) {
    const uint64_t before = state.changes;
    // This product does not overflow for two hours, and is exact enough that a slow clock never
    // goes backwards.
    const int64_t ahead = state.gained + (now - state.drifts_since) * state.drift / 1'000'000;
    if (before % 2 == 0 && state.changes == before) return ahead;
  }
}

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_PRELOADED_MACHINE_STATE_H_
