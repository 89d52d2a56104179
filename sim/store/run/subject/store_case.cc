#include "sim/store/run/subject/store_case.h"

#include <paxsim/minimise.h>
#include <paxsim/story_text.h>

#include "absl/cleanup/cleanup.h"
#include "core/base/check.h"
#include "sim/store/run/planted.h"

namespace paxosstore::sim {

RunReport StoreCase::RunWith(uint64_t seed, const RunSettings& settings, RunOptions options) const {
  static_cast<RunSettings&>(options) = settings;
  if (options.guests == nullptr && guests_) options.guests = guests_();
  const absl::Cleanup restore = [before = ActivePlantedBug()] { ActivatePlantedBug(before); };
  if (!bug_.empty()) {
    const std::optional<PlantedBugInfo> info = FindPlantedBug(bug_);
    CHECK(info.has_value());
    ActivatePlantedBug(info->bug);
  }
  return RunScenario(scenario_, seed, options);
}

RunResult StoreCase::Run(uint64_t seed, const RunSettings& settings) const {
  return RunWith(seed, settings, {});
}

std::string StoreCase::NameOfActor(uint64_t seed, ActorId actor) const {
  return ActorName(scenario_, seed, actor);
}

std::unique_ptr<Case> StoreCase::Drawn(uint64_t seed) const {
  return std::make_unique<StoreCase>(DrawSwarm(scenario_, seed), bug_);
}

std::unique_ptr<Case> StoreCase::WrittenOut(uint64_t seed, const RunSettings& settings) const {
  RunSettings with_choices = settings;
  with_choices.choices = true;
  const RunReport report = RunWith(seed, with_choices, {});
  return std::make_unique<StoreCase>(sim::WrittenOut(scenario_, report), bug_);
}

std::vector<Instant> StoreCase::OperationTimes() const {
  std::vector<Instant> times;
  for (const ScriptedOperation& listed : scenario_.workload.script) times.push_back(listed.at);
  return times;
}

void StoreCase::KeepOperations(const std::vector<size_t>& kept) {
  scenario_.workload.script = Pick(scenario_.workload.script, kept);
}

std::vector<std::string> StoreCase::TellStory(uint64_t seed, const RunSettings& settings,
                                              size_t lines_max) const {
  Trace trace;
  RunSettings recorded = settings;
  recorded.recording = &trace;
  Run(seed, recorded);
  return StoryText(trace, lines_max);
}

}  // namespace paxosstore::sim
