// How often a run is probed for the effects of power cuts and of damage.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_PROBE_OPTIONS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_PROBE_OPTIONS_H_

#include <cstdint>

namespace paxosstore::sim {

// The sampling rates of the three disk probes. A probe runs at one in N boundaries, where a
// boundary is the moment just before or after a sync completes. A rate of 0 disables the probe.
struct ProbeOptions {
  // The log's recovery from a power cut is probed at one in this many sync boundaries. 0 disables
  // it.
  uint64_t one_boundary_in = 0;
  // The maximum number of crash images (possible disk states after a power cut) that one probe of
  // the log tries. If more are possible, a random sample is tried.
  uint32_t images_max = 64;
  // The engines' recovery from a power cut is probed at one in this many sync boundaries, and less
  // often as the run goes on. Only boundaries count at which an engine has just reported data as
  // durable, or files are being created, renamed or removed. 0 disables it.
  uint64_t engines_one_in = 0;
  // The detection of damaged files is probed at one in this many sync boundaries. 0 disables it.
  uint64_t damage_one_in = 0;

  bool any() const { return one_boundary_in + engines_one_in + damage_one_in > 0; }
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_PROBE_OPTIONS_H_
