// The neighbours of a failure are runs of the same case with slightly different latencies, other
// random choices or another seed. Almost any change of the code moves events a little, so a stored
// failure may pass although its bug is still there. Usually one of its neighbours then fails.
#ifndef PAXOSSTORE_SIM_LIB_SHRINK_NEIGHBOURS_H_
#define PAXOSSTORE_SIM_LIB_SHRINK_NEIGHBOURS_H_

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "sim/lib/shrink/failure_case.h"

namespace paxsim {

inline constexpr uint32_t kNeighboursByDefault = 100;

// Returns true if `result` is a failure of the same oracle as `failing`.
bool FailsAlike(const FailureCase& failing, const RunResult& result);

// Returns `failing` with a later end, so that a failure that is only delayed still shows.
FailureCase WithLaterEnd(FailureCase failing);

// Returns `failing` with `change` applied to a copy of its case.
FailureCase Changed(FailureCase failing, const Case::Simplification& change);

// Returns `failing` with the fault at `index` moved in time. Returns nullopt if the fault would
// reach another fault or the start of the run.
std::optional<FailureCase> WithMovedFault(const FailureCase& failing, size_t index, Duration by);

struct Neighbour {
  FailureCase failing;
  RunSettings settings;    // the complete settings for Case::Run
  std::string difference;  // such as "with latencies changed by up to 2 %"
};
// Returns the neighbour of `failing` with this number, from 1.
Neighbour NeighbourOf(const FailureCase& failing, uint32_t number);

// Runs the neighbours 1 to `count`, and returns the number of the first that fails. Any oracle
// counts, because one bug can break several promises. `each`, if set, receives the number and the
// result of every run.
std::optional<uint32_t> FindFailingNeighbour(
    const FailureCase& failing, uint32_t count = kNeighboursByDefault,
    const std::function<void(uint32_t, const RunResult&)>& each = {});

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_SHRINK_NEIGHBOURS_H_
