// A scenario together with the path of its file.
#ifndef PAXOSSTORE_SIM_STORE_RUN_SUBJECT_NAMED_SCENARIO_H_
#define PAXOSSTORE_SIM_STORE_RUN_SUBJECT_NAMED_SCENARIO_H_

#include <string>

#include "sim/store/run/scenario.h"

namespace paxosstore::sim {

struct NamedScenario {
  std::string path;  // the path of the scenario file, as a user would type it
  sim::Scenario scenario;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_SUBJECT_NAMED_SCENARIO_H_
