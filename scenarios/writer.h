// Converts a scenario to text, from which ParseScenario reads an equal scenario.
#ifndef PAXOSSTORE_SCENARIOS_WRITER_H_
#define PAXOSSTORE_SCENARIOS_WRITER_H_

#include <string>

#include "sim/store/run/scenario.h"

namespace paxosstore::scenarios {

// Writes one line for each part, and omits fields that have their default values. The scenario's
// name is not part of the text.
std::string WriteScenario(const sim::Scenario& scenario);

}  // namespace paxosstore::scenarios

#endif  // PAXOSSTORE_SCENARIOS_WRITER_H_
