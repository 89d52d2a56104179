// How often a run is probed for the effects of power cuts and of damage.
#ifndef PAXOSSTORE_SIM_STORE_PROBE_PROBE_OPTIONS_H_
#define PAXOSSTORE_SIM_STORE_PROBE_PROBE_OPTIONS_H_

#include <cstdint>

namespace paxosstore::sim {

// A boundary is the moment before or after a sync completes. Each of the three probes runs at one
// boundary in N, where N is its option below. 0 disables the probe.
struct ProbeOptions {
  uint64_t one_boundary_in = 0;  // the rate of the probe of the log
  // The maximum number of images for each boundary. If there are more, they are sampled.
  uint32_t images_max = 64;
  // The rate of the probe of the engines. It counts only the boundaries at which an engine has just
  // reported something as durable, or at which files are being created, renamed or removed.
  uint64_t engines_one_in = 0;
  uint64_t damage_one_in = 0;

  bool any() const { return one_boundary_in + engines_one_in + damage_one_in > 0; }
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_PROBE_PROBE_OPTIONS_H_
