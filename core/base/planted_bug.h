// Planted bugs: deliberate mistakes in this code that the simulator must find.
//
// With the CMake option PAXOSSTORE_PLANTED_BUGS, `PLANTED_BUG(kName)` is true while the bug of that
// name is switched on, which only the simulator and the tests can do. Without the option, as in the
// packages, it is the constant false, and the compiler removes the code that it guards. The
// catalogue is core/base/planted_bugs.def. The correct code comes first:
//
//   RULE(promised <= ballot, kAcceptIgnoresPromise)     a condition, which the bug takes for true
//   TRIGGER(report.pending, kReadIgnoresPending)        a condition, which the bug takes for false
//   STEP(views_ = {}, kViewsKeptOverChange);            an action, which the bug leaves out
//   MUTATE(kOwnVoteCountedEarly, durable_, actual_)     the right value, and the wrong one
//   if (PLANTED_BUG(kOwnerByBallot)) OwnByBallot();     an additional, wrong action
//
// Longer wrong code belongs in a function of its own. An assertion never depends on a planted bug.
#ifndef PAXOSSTORE_CORE_BASE_PLANTED_BUG_H_
#define PAXOSSTORE_CORE_BASE_PLANTED_BUG_H_

#include <cstdint>
#include <string_view>

#include "core/base/imports.h"

namespace paxosstore {

enum class PlantedBug : uint64_t { kNone };

// Returns the id of the planted bug that has this name in planted_bugs.def, for example
// BugNamed("kPromiseNotSynced").
consteval PlantedBug BugNamed(std::string_view name) { return PlantedBug{HashOfName(name)}; }

#ifdef PAXOSSTORE_PLANTED_BUGS
namespace internal_planted_bug {
// The planted bug that is switched on in this thread, or kNone. constinit avoids a wrapper function
// around each use, whose result the undefined-behaviour sanitizer of g++ 12 wrongly takes for null.
inline constinit thread_local PlantedBug active = PlantedBug::kNone;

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
  return __builtin_expect(active == bug || state<bug>.in_group, 0);
}
}  // namespace internal_planted_bug

#define PLANTED_BUG(name) \
  (::paxosstore::internal_planted_bug::IsOn<::paxosstore::BugNamed(#name)>())
#else
#define PLANTED_BUG(name) false
#endif

}  // namespace paxosstore

#define RULE(condition, name) ((condition) || PLANTED_BUG(name))
#define TRIGGER(condition, name) ((condition) && !PLANTED_BUG(name))
#define STEP(action, name) (PLANTED_BUG(name) ? static_cast<void>(0) : static_cast<void>(action))
#define MUTATE(name, right, wrong) (PLANTED_BUG(name) ? (wrong) : (right))

#endif  // PAXOSSTORE_CORE_BASE_PLANTED_BUG_H_
