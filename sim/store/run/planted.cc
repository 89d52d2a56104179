#include "sim/store/run/planted.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"

namespace paxosstore::sim {
namespace {

constexpr PlantedBugInfo kBugs[] = {
#define PAXOSSTORE_BUG(name, mechanism, anchor) \
  {BugNamed(#name), std::string_view(#name).substr(1), mechanism, anchor},
#include "core/base/planted_bugs.def"
#undef PAXOSSTORE_BUG
};

#ifdef PAXOSSTORE_PLANTED_BUGS
// Returns the states of the bugs in this thread, in the order of kBugs.
std::vector<internal_planted_bug::BugState*> BugStates() {
  return {
#define PAXOSSTORE_BUG(name, mechanism, anchor) &internal_planted_bug::state<BugNamed(#name)>,
#include "core/base/planted_bugs.def"
#undef PAXOSSTORE_BUG
  };
}
#endif

}  // namespace

std::span<const PlantedBugInfo> PlantedBugs() { return kBugs; }

const PlantedBugInfo& InfoOf(PlantedBug bug) {
  const auto info = std::ranges::find(kBugs, bug, &PlantedBugInfo::bug);
  CHECK(info != std::end(kBugs));
  return *info;
}

std::optional<PlantedBugInfo> FindPlantedBug(std::string_view name) {
  for (const PlantedBugInfo& info : kBugs) {
    if (info.name == name) return info;
  }
  return std::nullopt;
}

#ifdef PAXOSSTORE_PLANTED_BUGS
bool PlantedBugsAreCompiledIn() { return true; }
void ActivatePlantedBug(PlantedBug bug) { internal_planted_bug::active = bug; }
PlantedBug ActivePlantedBug() { return internal_planted_bug::active; }

void ActivatePlantedBugGroup(std::span<const PlantedBug> group) {
  const auto states = BugStates();
  for (size_t i = 0; i < states.size(); ++i) {
    states[i]->in_group = std::ranges::count(group, kBugs[i].bug) > 0;
  }
}

std::vector<PlantedBug> TakeReachedPlantedBugs() {
  const auto states = BugStates();
  std::vector<PlantedBug> reached;
  for (size_t i = 0; i < states.size(); ++i) {
    if (std::exchange(states[i]->reached, false)) reached.push_back(kBugs[i].bug);
  }
  return reached;
}
#else
bool PlantedBugsAreCompiledIn() { return false; }
void ActivatePlantedBug(PlantedBug bug) { CHECK(bug == PlantedBug::kNone); }
PlantedBug ActivePlantedBug() { return PlantedBug::kNone; }
void ActivatePlantedBugGroup(std::span<const PlantedBug> group) { CHECK(group.empty()); }
std::vector<PlantedBug> TakeReachedPlantedBugs() { return {}; }
#endif

}  // namespace paxosstore::sim
