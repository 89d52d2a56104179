// Looks up planted bugs (deliberate mistakes that only test builds contain) by name, and activates
// them for the runs of this thread.
#ifndef PAXOSSTORE_SIM_STORE_RUN_PLANTED_H_
#define PAXOSSTORE_SIM_STORE_RUN_PLANTED_H_

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "core/base/planted_bug.h"

namespace paxosstore::sim {

struct PlantedBugInfo {
  PlantedBug bug;
  std::string_view name;       // the name of the planted bug, for example "PromiseNotSynced"
  std::string_view mechanism;  // what the bug does, in one sentence
  std::string_view anchor;     // where the same bug occurred in another system, or empty
};

// Returns all bugs of core/base/planted_bugs.def, in the order of that file.
std::span<const PlantedBugInfo> PlantedBugs();
// Returns the name and description of a planted bug. REQUIRES: `bug` is not kNone.
const PlantedBugInfo& InfoOf(PlantedBug bug);
std::optional<PlantedBugInfo> FindPlantedBug(std::string_view name);
// Returns true if this binary contains the planted bugs (CMake option PAXOSSTORE_PLANTED_BUGS).
bool PlantedBugsAreCompiledIn();
// Makes `bug` the active planted bug of this thread; kNone activates none. REQUIRES:
// PlantedBugsAreCompiledIn(), or `bug` is kNone.
void ActivatePlantedBug(PlantedBug bug);
PlantedBug ActivePlantedBug();
// Activates the planted bugs in `group` for this thread, in addition to ActivePlantedBug(). They
// replace the group of the previous call. REQUIRES: PlantedBugsAreCompiledIn(), or `group` is
// empty.
void ActivatePlantedBugGroup(std::span<const PlantedBug> group);
// Returns the bugs whose lines this thread has executed since the previous call, whether or not
// they were switched on.
std::vector<PlantedBug> TakeReachedPlantedBugs();

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_PLANTED_H_
