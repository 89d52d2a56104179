// Explores every schedule of a small cluster, breadth first. So the first failure is one of the
// shortest.
#ifndef PAXOSSTORE_SIM_STORE_EXPLORE_EXPLORER_H_
#define PAXOSSTORE_SIM_STORE_EXPLORE_EXPLORER_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "sim/store/explore/small_replica.h"
#include "sim/store/oracles/judge.h"

namespace paxosstore::sim {

struct Exploration {
  uint64_t states = 0;  // the number of distinct states
  uint64_t moves = 0;
  uint32_t depth = 0;  // the depth of the deepest state that was reached
  // True if all states were visited. Otherwise only the states up to some depth were.
  bool complete = false;
  std::optional<Failure> failure;
  std::vector<std::string> path;  // the text of each move that leads to the failure
  // If not complete: a possible failure for which no real schedule was found.
  std::optional<Failure> suspected;
};

// Stops at the first failure, or when `goes_on`, which is called periodically, returns false.
Exploration Explore(const SmallWorldLimits& limits,
                    absl::FunctionRef<bool(const Exploration& so_far)> goes_on);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_EXPLORE_EXPLORER_H_
