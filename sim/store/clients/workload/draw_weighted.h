// Random choices with weights.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_DRAW_WEIGHTED_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_DRAW_WEIGHTED_H_

#include <cstddef>
#include <cstdint>
#include <numeric>
#include <span>

#include "core/base/check.h"
#include "sim/lib/kernel/sim_random.h"

namespace paxosstore::sim {

// Draws an index of `weights` with a probability proportional to its weight. REQUIRES: not all
// weights are 0.
inline size_t DrawWeighted(std::span<const uint32_t> weights, RandomStream& random) {
  const uint64_t sum = std::accumulate(weights.begin(), weights.end(), uint64_t{0});
  CHECK(sum > 0);
  uint64_t at = random.Below(sum);
  size_t place = 0;
  while (at >= weights[place]) at -= weights[place++];
  return place;
}

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_DRAW_WEIGHTED_H_
