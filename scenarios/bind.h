// Binds the fields of a scenario file to variables. One description serves both reading and writing
// (net/node/settings/fields.h), so each template exists for FieldReader and FieldWriter.
#ifndef PAXOSSTORE_SCENARIOS_BIND_H_
#define PAXOSSTORE_SCENARIOS_BIND_H_

#include "net/node/settings/fields.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::scenarios {

using settings::FieldReader;
using settings::FieldWriter;

// Binds a Scenario message, except for the scenario's name.
template <typename Io>
void BindScenario(const Io& io, sim::Scenario* scenario);

// Reports an error unless `scenario` has the level and the declarations that its faults need.
void CheckScenarioSuitsFaults(const FieldReader& in, const sim::Scenario& scenario);

// Reports an error for each part of `scenario`, which was read from `in`, that can have no effect.
void RejectInertParts(const FieldReader& in, const sim::Scenario& scenario);

// Reads the Lua program of `scenario` from its file in `folder`, unless the scenario contains it,
// and reports its errors.
void LoadLuaProgram(const FieldReader& in, const std::string& folder, sim::Scenario* scenario);

// These bind the parts of a scenario. References to nodes and objects are resolved against the
// parts that are already bound.
template <typename Io>
void BindLinks(const Io& io, sim::LinkOptions* link);
template <typename Io>
void BindFaults(const Io& io, uint32_t nodes, sim::FaultSpec* spec);
template <typename Io>
void BindEvent(const Io& io, uint32_t nodes, sim::Fault* fault);
template <typename Io>
void BindLatencyBound(const Io& io, sim::LatencyBound* bound);
template <typename Io>
void BindLua(const Io& io, sim::Scenario* scenario);
// Also adds the keys of the operation to WorkloadSpec::keys, unless the workload has their object.
template <typename Io>
void BindOperation(const Io& io, sim::Scenario& scenario, sim::ScriptedOperation* operation);
template <typename Io>
void BindRestriction(const Io& io, sim::Restriction* restriction);
// Reports an error at `field` unless `name` is the name of one of sim::kStorePurposes.
template <typename Io>
void CheckPurpose(const Io& io, const char* field, const std::string& name);

}  // namespace paxosstore::scenarios

#endif  // PAXOSSTORE_SCENARIOS_BIND_H_
