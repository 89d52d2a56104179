// The header of a property-based test over simulated runs. sim/lib/properties/README.md is the
// guide.
//
//   RC_GTEST_PROP(Suite, Name, ()) {
//     const uint64_t seed = *AnySeed();
//     const FaultPlan plan = *AnyFaultPlan({.nodes = 3});
//     CheckRun(seed, plan, [&](Sim& sim) { ... describe the system ...; sim.Run(); });
//   }
#ifndef PAXSIM_RAPIDCHECK_H_
#define PAXSIM_RAPIDCHECK_H_

#include <paxsim/test.h>

// This header needs GoogleTest's to come first.
#include <paxsim/generators.h>
#include <paxsim/properties.h>
#include <rapidcheck/gtest.h>

#endif  // PAXSIM_RAPIDCHECK_H_
