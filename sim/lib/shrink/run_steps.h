// Compares what the nodes decided in a failing and in a passing run.
#ifndef PAXOSSTORE_SIM_LIB_SHRINK_RUN_STEPS_H_
#define PAXOSSTORE_SIM_LIB_SHRINK_RUN_STEPS_H_

#include <paxsim/trace.h>

#include <optional>
#include <string>
#include <vector>

namespace paxsim {

struct RunStep {
  WhyResult::Step shown;
  std::string object;  // empty if the step concerns the whole node
  // Steps of the same kind count as equal. The kind is the source line, or else the text.
  const std::string& kind() const { return shown.source.empty() ? shown.text : shown.source; }
};

// Returns the decisions in `trace` about `object` and about whole nodes, in their order; with an
// empty `object`, all. If the run has no objects or no decisions, notes and messages count too.
std::vector<RunStep> StepsOf(const Trace& trace, const std::string& object);

struct StepDifference {
  Instant at;                // the time of the first step that differs
  bool of_object = false;    // whether that step concerns an object
  bool both_decide = false;  // whether its node takes a step in both runs
  std::vector<WhyResult::Row> rows;
  size_t first_row = 0;  // the index of the first row that differs
};

// Finds the first step that differs, up to the time `end` of the failing run. The steps of each
// node about each object are compared separately, so their interleaving does not count. Steps about
// a whole node count only if no others differ. Returns nullopt if none differs.
std::optional<StepDifference> CompareSteps(const std::vector<RunStep>& failing,
                                           const std::vector<RunStep>& passing, Instant end);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_SHRINK_RUN_STEPS_H_
