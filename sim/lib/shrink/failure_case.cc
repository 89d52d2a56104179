#include "sim/lib/shrink/failure_case.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "absl/strings/str_format.h"

namespace paxsim {

std::optional<FailureCase> Capture(const Case& scenario, uint64_t seed,
                                   const RunSettings& settings) {
  RunSettings plain;
  plain.until = settings.until;
  plain.continue_past = settings.continue_past;
  const RunResult first = scenario.Run(seed, plain);
  if (!first.failure.has_value()) return std::nullopt;
  FailureCase failing{scenario.WrittenOut(seed, plain),
                      seed,
                      plain.until,
                      plain.continue_past,
                      *first.failure,
                      first.trace_hash};
  const RunResult again = Rerun(failing);
  if (again.failure.has_value() && again.failure->oracle == first.failure->oracle) {
    failing.failure = *again.failure;
    failing.trace_hash = again.trace_hash;
  } else {
    failing.scenario = scenario.Drawn(seed);
  }
  return failing;
}

RunSettings SettingsOf(const FailureCase& failing, RunSettings settings) {
  if (!settings.until.has_value()) settings.until = failing.until;
  settings.continue_past.insert(settings.continue_past.end(), failing.continue_past.begin(),
                                failing.continue_past.end());
  // Shrinking may have removed all operations that succeed. The case must still pass after a fix.
  settings.may_acknowledge_nothing |= failing.failure.oracle != kSomethingAcknowledged;
  return settings;
}

RunResult Rerun(const FailureCase& failing, RunSettings settings) {
  return failing.scenario->Run(failing.seed, SettingsOf(failing, std::move(settings)));
}

std::vector<std::string> TellStory(const FailureCase& failing, size_t lines_max) {
  return failing.scenario->TellStory(failing.seed, SettingsOf(failing), lines_max);
}

CaseSize SizeOf(const Case& scenario) {
  const std::unique_ptr<Case> copy = scenario.Clone();
  CaseSize size{copy->faults().size(), copy->OperationTimes().size()};
  for (const Restriction& only : copy->restrictions()) size.choices += only.kept.size();
  return size;
}

std::string DescribeSize(const Case& scenario) {
  const CaseSize size = SizeOf(scenario);
  std::string text =
      absl::StrFormat("%d fault events, %d operations of clients, ", size.faults, size.operations);
  if (scenario.node_count() > 0) text += absl::StrFormat("%d nodes, ", scenario.node_count());
  text += absl::StrFormat("%d random choices", size.choices);
  const std::vector<Restriction> restrictions = scenario.Clone()->restrictions();
  const char* separator = " and all of: ";
  for (const Purpose& purpose : scenario.RemovableChoices()) {
    if (std::ranges::count(restrictions, purpose.name(), &Restriction::purpose) > 0) continue;
    text += std::exchange(separator, ", ") + std::string(purpose.name());
  }
  return text;
}

}  // namespace paxsim
