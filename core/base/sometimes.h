// SOMETIMES(kName): some run of a campaign must reach this rare branch.
//
// A campaign counts how often each point was passed, and names those that never were: no oracle has
// checked what no run reaches. In the simulation build (PAXOSSTORE_PLANTED_BUGS defined, targets
// `*_planted`) a point is one increment; in every other build it is nothing. It never affects a
// decision. core/base/sometimes.def describes each point. Usage:
//
//   if (slot->sequence == id.sequence) {
//     SOMETIMES(kRepeatAnswered);
#ifndef PAXOSSTORE_CORE_BASE_SOMETIMES_H_
#define PAXOSSTORE_CORE_BASE_SOMETIMES_H_

#include <cstdint>
#include <vector>

#ifdef PAXOSSTORE_PLANTED_BUGS
#include <span>

#include "core/base/name_hash.h"
#endif

namespace paxosstore {

// How often each SOMETIMES point (a marked rare branch) was reached, in the order of sometimes.def.
using SometimesCounts = std::vector<uint64_t>;

#ifdef PAXOSSTORE_PLANTED_BUGS
namespace internal_sometimes {
// Returns how often this thread has reached each SOMETIMES point, in the order of sometimes.def.
// The caller resets the counts to zero before a simulation run.
std::span<uint64_t> Counts();
// Increments the count of a SOMETIMES point. REQUIRES: `name` is the HashOfName of a point in
// sometimes.def.
void Pass(uint64_t name);
template <uint64_t hash>
inline constexpr uint64_t kPoint = hash;
}  // namespace internal_sometimes
#define SOMETIMES(name)                    \
  (::paxosstore::internal_sometimes::Pass( \
      ::paxosstore::internal_sometimes::kPoint<::paxosstore::HashOfName(#name)>))
#define SOMETIMES_IF(condition, name) \
  (static_cast<bool>(condition) ? SOMETIMES(name) : static_cast<void>(0))
#else
#define SOMETIMES(name) static_cast<void>(0)
// SOMETIMES_IF counts the point `name` if `condition` is true. Outside the simulation build, as
// here, the condition is not evaluated.
#define SOMETIMES_IF(condition, name) static_cast<void>(sizeof((condition)))
#endif

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_SOMETIMES_H_
