// SOMETIMES(kName): some run of a campaign must reach this rare branch.
//
// A campaign counts how often each point was passed, and names those that never were: no oracle has
// checked what no run reaches. Outside the simulator a point only tests one pointer. It never
// affects a decision. core/base/sometimes.def describes each point. Usage:
//
//   if (slot->sequence == id.sequence) {
//     SOMETIMES(kRepeatAnswered);
#ifndef PAXOSSTORE_CORE_BASE_SOMETIMES_H_
#define PAXOSSTORE_CORE_BASE_SOMETIMES_H_

#include "core/base/imports.h"

#define SOMETIMES(name) \
  (::paxsim::internal_sometimes::Reach(::paxsim::NamedAfterConstant<::paxsim::RareBranch>(#name)))
// SOMETIMES_IF counts the point `name` if `condition` is true. Outside the simulator the condition
// is not evaluated.
#define SOMETIMES_IF(condition, name)                                             \
  (::paxsim::internal_sometimes::sink != nullptr && (condition) ? SOMETIMES(name) \
                                                                : static_cast<void>(0))

#endif  // PAXOSSTORE_CORE_BASE_SOMETIMES_H_
