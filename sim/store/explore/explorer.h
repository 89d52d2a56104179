// A model checker that explores every schedule (order of events) of a small cluster. The search is
// breadth first, so the first failure has one of the shortest schedules.
#ifndef PAXOSSTORE_SIM_STORE_EXPLORE_EXPLORER_H_
#define PAXOSSTORE_SIM_STORE_EXPLORE_EXPLORER_H_

#include <paxsim/judge.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "sim/store/explore/small_replica.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

struct Exploration {
  uint64_t states = 0;  // the number of distinct cluster states that the search reached
  uint64_t moves = 0;
  uint32_t depth = 0;  // the greatest number of moves from the first state to an expanded state
  // True if all states were visited. Otherwise only the states up to some depth were.
  bool complete = false;
  std::optional<Failure> failure;
  // the events that lead to `failure`, as texts; empty without a failure
  std::vector<std::string> path;
  // A failure that the over-approximating search found, and that the exact search had neither
  // confirmed nor ruled out when it was stopped. It is only set if `complete` is false.
  std::optional<Failure> suspected;
};

// Explores all states of the cluster that `limits` describes. Stops at the first failure, or when
// `goes_on`, which is called periodically, returns false.
Exploration Explore(const SmallWorldLimits& limits,
                    absl::FunctionRef<bool(const Exploration& so_far)> goes_on);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_EXPLORE_EXPLORER_H_
