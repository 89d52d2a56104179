// Connects the fields of a scenario file with variables. The same description serves reading and
// writing (settings/fields.h); each function exists for both.
#ifndef PAXOSSTORE_SCENARIOS_BIND_H_
#define PAXOSSTORE_SCENARIOS_BIND_H_

#include "settings/fields.h"
#include "sim/run/scenario.h"
#include "sim/shrink/failure_case.h"

namespace paxosstore::scenarios {

using settings::FieldReader;
using settings::FieldWriter;

// A message Scenario, without its name.
template <typename Io>
void BindScenario(const Io& io, sim::Scenario* scenario);

// Reports an error for each part of `scenario`, which was read from `in`, that can have no effect.
void RejectInertParts(const FieldReader& in, const sim::Scenario& scenario);

// A message StoredFailure, without the name of its scenario.
template <typename Io>
void BindFailure(const Io& io, sim::FailureCase* failing);

// Parts of a scenario. Nodes and objects refer to the parts of the scenario that are already bound.
template <typename Io>
void BindLinks(const Io& io, sim::LinkOptions* link);
template <typename Io>
void BindStorageLimits(const Io& io, sim::WorldOptions* world);
template <typename Io>
void BindFaults(const Io& io, uint32_t nodes, sim::FaultSpec* spec);
template <typename Io>
void BindEvent(const Io& io, uint32_t nodes, sim::Fault* fault);
template <typename Io>
void BindOperation(const Io& io, const sim::Scenario& scenario, sim::ScriptedOperation* operation);
template <typename Io>
void BindRestriction(const Io& io, sim::Restriction* restriction);

}  // namespace paxosstore::scenarios

#endif  // PAXOSSTORE_SCENARIOS_BIND_H_
