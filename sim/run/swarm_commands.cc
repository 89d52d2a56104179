// A swarm draws the data types of the keys and the mix of commands.
#include <algorithm>

#include "sim/run/swarm.h"
#include "sim/workload/commands/forms.h"

namespace paxosstore::sim {
namespace {

// A third of the seeds have other types than strings, in any share.
void DrawTypes(RandomStream& random, WorkloadSpec* workload) {
  if (random.Below(3) != 0) return;
  uint64_t left = 10;
  for (size_t type = 1; type < workload->of_ten.size(); ++type) {
    workload->of_ten[type] = static_cast<uint32_t>(random.Below(left + 1));
    left -= workload->of_ten[type];
  }
  workload->wrong_type = {random.Below(6), 100};
}

}  // namespace

void DrawCommands(RandomStream& random, Scenario* scenario) {
  WorkloadSpec* workload = &scenario->workload;
  for (const CommandForm& form : StringForms().commands) {
    if (form.weight == 0) continue;  // only for scenarios that ask for it
    if (random.Below(3) != 0) {
      workload->mix.push_back({std::string(form.command), form.weight});
    } else if (form.command == "get" || form.command == "set") {  // never without both
      workload->mix.push_back({std::string(form.command), 5});
    }
  }
  DrawTypes(random, workload);
}

}  // namespace paxosstore::sim
