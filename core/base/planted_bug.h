// Planted bugs: deliberate mistakes in this code that the simulator must find.
//
// In every ordinary build `PLANTED_BUG(kName)` is the constant false, and the compiler removes the
// code that it guards. In the test build (PAXOSSTORE_PLANTED_BUGS defined, targets `*_planted`) it
// is true while the bug of that name is switched on for the run. The catalogue is
// core/base/planted_bugs.def. The correct code comes first:
//
//   if (!PLANTED_BUG(kPromiseNotSynced)) WaitForDisk();        leaves out a step
//   return MUTATE(kOwnVoteCountedEarly, durable_, actual_);    the right value, and the wrong one
#ifndef PAXOSSTORE_CORE_BASE_PLANTED_BUG_H_
#define PAXOSSTORE_CORE_BASE_PLANTED_BUG_H_

#include <cstdint>
#include <string_view>

#include "core/base/name_hash.h"

namespace paxosstore {

enum class PlantedBug : uint64_t { kNone };

// Returns the id of the planted bug that has this name in planted_bugs.def, for example
// BugNamed("kPromiseNotSynced").
consteval PlantedBug BugNamed(std::string_view name) { return PlantedBug{HashOfName(name)}; }

#ifdef PAXOSSTORE_PLANTED_BUGS
namespace internal_planted_bug {
// The planted bug that is switched on in this thread, or kNone. constinit avoids a wrapper function
// around each use, whose result the undefined-behaviour sanitizer of g++ 12 wrongly takes for null.
extern constinit thread_local PlantedBug active;

// The per-thread state of one planted bug (a deliberate mistake that tests can switch on).
struct BugState {
  // Whether this thread has evaluated PLANTED_BUG for this bug.
  bool reached = false;
  // Whether this bug is switched on in addition to the bug in `active`. This lets one run test
  // several bugs at once.
  bool in_group = false;
};
template <PlantedBug bug>
inline constinit thread_local BugState state;

template <PlantedBug bug>
bool IsOn() {
  state<bug>.reached = true;
  return active == bug || state<bug>.in_group;
}
}  // namespace internal_planted_bug
#endif

// A coverage build has no planted bugs, so that their lines do not count as unreached.
#if defined(PAXOSSTORE_PLANTED_BUGS) && !defined(PAXOSSTORE_COVERAGE)
#define PLANTED_BUG(name) \
  (::paxosstore::internal_planted_bug::IsOn<::paxosstore::BugNamed(#name)>())
#else
#define PLANTED_BUG(name) false
#endif

}  // namespace paxosstore

#define MUTATE(name, right, wrong) (PLANTED_BUG(name) ? (wrong) : (right))

#endif  // PAXOSSTORE_CORE_BASE_PLANTED_BUG_H_
