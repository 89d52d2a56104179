// A small change of the random choices of a run (Decisions::Vary). `replay`, `shrink` and `why`
// use variations to learn how a failure depends on chance. The default changes nothing.
#ifndef PAXOSSTORE_SIM_LIB_KERNEL_VARIATION_H_
#define PAXOSSTORE_SIM_LIB_KERNEL_VARIATION_H_

#include <cstdint>
#include <optional>
#include <string>

#include "sim/lib/kernel/sim_random.h"

namespace paxosstore::sim {

struct Variation {
  uint64_t number = 0;  // Each number gives other draws, and other factors for the latencies.

  // If set, the choices made at this time or later are drawn again, even those that a Restriction
  // has switched off. What clients ask for stays the same (Purpose::DefiningOperations).
  std::optional<Instant> redraw_from = {};
  // If set, these two fields limit that to the purpose with this name, and to one occasion.
  std::string purpose = {};
  std::optional<Occasion> occasion = {};

  // The latencies of each purpose, such as those of syncs, are all made longer or shorter by one
  // factor, by at most this many thousandths.
  int16_t stretch_max = 0;
  // A choice that a Restriction keeps also applies if its occasion has moved by up to this time.
  Duration tolerance = {};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_KERNEL_VARIATION_H_
