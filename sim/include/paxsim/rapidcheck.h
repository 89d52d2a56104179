// The header of a property-based test over simulated runs. sim/lib/properties/README.md is the
// guide.
//
//   RC_GTEST_PROP(Suite, Name, ()) {
//     const uint64_t seed = *AnySeed();
//     const FaultPlan plan = *AnyFaultPlan({.nodes = 3});
//     CheckRun(seed, plan, [&](Sim& sim) { ... describe the system ...; sim.Run(); });
//   }
#ifndef PAXOSSTORE_SIM_INCLUDE_PAXSIM_RAPIDCHECK_H_
#define PAXOSSTORE_SIM_INCLUDE_PAXSIM_RAPIDCHECK_H_

#include <paxsim/test.h>

// This header needs GoogleTest's to come first.
#include <rapidcheck/gtest.h>

#include "sim/lib/properties/check_run.h"
#include "sim/lib/properties/commands.h"
#include "sim/lib/properties/generators.h"
#include "sim/lib/properties/script.h"

#endif  // PAXOSSTORE_SIM_INCLUDE_PAXSIM_RAPIDCHECK_H_
