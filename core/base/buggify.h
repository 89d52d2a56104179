// BUGGIFY(kName): at this point the code may make a legal but rare choice.
//
// Examples are a tiny commit group, an early time-out, or a cleaner that starts at once. The store
// must cope with them, but would meet them in one run of a million. Each simulated run activates
// some of the points, and an active point fires by chance at each visit. Outside the simulator the
// macro tests one pointer and is false.
// The store's points are listed in core/base/buggify.def. Every promise must hold with every
// choice: a failure is a real one. Usage:
//
//   if (BUGGIFY(kNoBackoff)) return {};
#ifndef PAXOSSTORE_CORE_BASE_BUGGIFY_H_
#define PAXOSSTORE_CORE_BASE_BUGGIFY_H_

#include "core/base/imports.h"

#define BUGGIFY(name) \
  (::paxsim::internal_buggify::Fires(::paxsim::NamedAfterConstant<::paxsim::BuggifyPoint>(#name)))

#endif  // PAXOSSTORE_CORE_BASE_BUGGIFY_H_
