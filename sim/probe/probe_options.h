// How often a run is probed for the effects of power cuts and of damage.
#ifndef PAXOSSTORE_SIM_PROBE_PROBE_OPTIONS_H_
#define PAXOSSTORE_SIM_PROBE_PROBE_OPTIONS_H_

#include <cstdint>

namespace paxosstore::sim {

// A boundary is the moment before or after a sync completes. Each of the three probes looks at one
// boundary in so many; 0 turns it off.
struct ProbeOptions {
  uint64_t one_boundary_in = 0;  // for the log
  uint32_t images_max = 64;      // for each moment; if there are more, they are sampled
  // For the engines. Only boundaries count at which an engine has just reported something as
  // durable, or at which files are being created, renamed or removed.
  uint64_t engines_one_in = 0;
  uint64_t damage_one_in = 0;

  bool any() const { return one_boundary_in + engines_one_in + damage_one_in > 0; }
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_PROBE_PROBE_OPTIONS_H_
