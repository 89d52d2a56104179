// Faults of a node's clocks and disk calls, in memory that paxsim shares with the node.
#ifndef PAXOSSTORE_SIM_STORE_REAL_PRELOADED_MACHINE_STATE_H_
#define PAXOSSTORE_SIM_STORE_REAL_PRELOADED_MACHINE_STATE_H_

#include <atomic>
#include <cstdint>

namespace paxosstore::paxsim::real {

// The environment variable that names the file with the state.
inline constexpr char kMachineStateVariable[] = "PAXSIM_MACHINE_STATE";

// If all fields are zero, there are no faults. Times are in nanoseconds.
struct MachineState {
  // Both clocks of the node are ahead by `gained`, and by `drift` parts per million of the time
  // elapsed since `drifts_since`. `changes` is odd while these three change.
  std::atomic<uint64_t> changes;
  std::atomic<int64_t> gained, drift, drifts_since;
  std::atomic<int64_t> wall_ahead;  // the wall clock only

  std::atomic<int64_t> syncs_stall_until;  // by this machine's monotonic clock
  std::atomic<int64_t> sync_takes_max;     // the maximum delay added to a sync
  std::atomic<int64_t> syncs_to_fail;
  std::atomic<int64_t> read_errors, misreads;  // in percent of all reads

  std::atomic<uint64_t> syncs;  // done by the node since its process started
};

// How far the clocks are ahead at `now` of this machine's monotonic clock.
inline int64_t AheadAt(const MachineState& state, int64_t now) {
  for (;;) {
    const uint64_t before = state.changes;
    // This product does not overflow for two hours, and is exact enough that a slow clock never
    // goes backwards.
    const int64_t ahead = state.gained + (now - state.drifts_since) * state.drift / 1'000'000;
    if (before % 2 == 0 && state.changes == before) return ahead;
  }
}

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_PRELOADED_MACHINE_STATE_H_
