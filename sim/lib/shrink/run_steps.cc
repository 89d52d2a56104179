#include "sim/lib/shrink/run_steps.h"

#include <algorithm>
#include <map>
#include <utility>

namespace paxsim {
namespace {

constexpr size_t kRowsBefore = 3, kRowsAfter = 4;

// The steps of one node about one object in both runs.
struct StepLists {
  std::vector<const RunStep*> failing, passing;
};

std::optional<StepDifference> DifferenceIn(const StepLists& lists, Instant end) {
  const auto [failing, passing] =
      std::ranges::mismatch(lists.failing, lists.passing, {}, &RunStep::kind, &RunStep::kind);
  const bool in_failing = failing != lists.failing.end(),
             in_passing = passing != lists.passing.end();
  if (!in_failing && (!in_passing || (*passing)->shown.at.time > end)) return std::nullopt;
  const RunStep& first = in_failing ? **failing : **passing;
  const auto equal = static_cast<size_t>(failing - lists.failing.begin());
  StepDifference difference{first.shown.at.time,
                            !first.object.empty(),
                            in_failing && in_passing,
                            {},
                            std::min(equal, kRowsBefore)};
  if (in_passing) difference.at = std::min(difference.at, (*passing)->shown.at.time);
  for (size_t i = equal - difference.first_row; i < equal + kRowsAfter; ++i) {
    WhyResult::Row row;
    if (i < lists.failing.size()) row.failing = lists.failing[i]->shown;
    if (i < lists.passing.size()) row.passing = lists.passing[i]->shown;
    if (row.failing || row.passing) difference.rows.push_back(std::move(row));
  }
  return difference;
}

}  // namespace

std::vector<RunStep> StepsOf(const Trace& trace, const std::string& object) {
  std::vector<RunStep> steps;
  for (const TracedDecision& decision : trace.decisions) {
    const std::string name = decision.object == kNoObject ? "" : trace.objects[decision.object];
    if (!object.empty() && !name.empty() && name != object) continue;
    const std::string about = name.empty() || name == object ? "" : " (" + name + ")";
    steps.push_back({{decision.at, decision.node, decision.text + about, decision.source}, name});
  }
  if (!trace.objects.empty() && !trace.decisions.empty()) return steps;
  for (const TracedNote& note : trace.notes)
    steps.push_back({{note.at, note.node, note.text, ""}, ""});
  for (const TracedMessage& message : trace.messages) {
    steps.push_back({{message.sent, message.from, "sends " + message.text, ""}, ""});
    if (message.end == FrameEnd::kDelivered && message.ended.has_value())
      steps.push_back({{*message.ended, message.to, "receives " + message.text, ""}, ""});
  }
  std::erase_if(steps, [&](const RunStep& step) { return step.shown.node.value() > trace.nodes; });
  std::ranges::stable_sort(steps, {}, [](const RunStep& step) { return step.shown.at.event; });
  return steps;
}

std::optional<StepDifference> CompareSteps(const std::vector<RunStep>& failing,
                                           const std::vector<RunStep>& passing, Instant end) {
  std::map<std::pair<NodeId, std::string>, StepLists> all;
  for (const RunStep& step : failing) all[{step.shown.node, step.object}].failing.push_back(&step);
  for (const RunStep& step : passing) all[{step.shown.node, step.object}].passing.push_back(&step);
  const auto order = [](const StepDifference& one) { return std::pair(!one.of_object, one.at); };
  std::optional<StepDifference> first;
  for (const auto& [key, lists] : all) {
    std::optional<StepDifference> difference = DifferenceIn(lists, end);
    if (difference && (!first || order(*difference) < order(*first))) first = std::move(difference);
  }
  return first;
}

}  // namespace paxsim
