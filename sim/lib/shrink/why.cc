#include "sim/lib/shrink/why.h"

#include <paxsim/sim_network.h>
#include <paxsim/trace.h>

#include <algorithm>
#include <map>
#include <numeric>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "sim/lib/shrink/neighbours.h"
#include "sim/lib/shrink/premises.h"

namespace paxsim {
namespace {

// Compares what the nodes decided in a failing and in a passing run.
struct RunStep {
  WhyResult::Step shown;
  std::string object;  // empty if the step concerns the whole node
  // Steps of the same kind count as equal. The kind is the source line, or else the text.
  const std::string& kind() const { return shown.source.empty() ? shown.text : shown.source; }
};

struct StepDifference {
  Instant at;                // the time of the first step that differs
  bool of_object = false;    // whether that step concerns an object
  bool both_decide = false;  // whether its node takes a step in both runs
  std::vector<WhyResult::Row> rows;
  size_t first_row = 0;  // the index of the first row that differs
};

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

// Returns the decisions in `trace` about `object` and about whole nodes, in their order; with an
// empty `object`, all. If the run has no objects or no decisions, notes and messages count too.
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

// Finds the first step that differs, up to the time `end` of the failing run. The steps of each
// node about each object are compared separately, so their interleaving does not count. Steps about
// a whole node count only if no others differ. Returns nullopt if none differs.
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

// Of each purpose, at most this many choices are drawn again one by one.
constexpr size_t kSingleChoicesMax = 6;
constexpr size_t kSuspectsMax = 5;
// A smaller Occasion::at is taken for the number of an operation, and not for a time.
constexpr int64_t kOccasionTimeMin = 10'000;

// Describes a random choice by the message that it concerns, if there is one.
std::string DescribeChoice(const std::string& purpose, const Occasion& occasion,
                           const Trace& trace) {
  const std::string text = "choice: " + purpose;
  if (occasion.at > 0 && occasion.at < kOccasionTimeMin)
    return absl::StrFormat("%s in operation %d of a client", text, occasion.at);
  uint64_t ordinal = 0;
  for (const TracedMessage& message : trace.messages) {
    if (message.sent.time.ns == occasion.at && !message.duplicate &&
        IsStreamOfLink(occasion.stream, message.from, message.to) &&
        ordinal++ == occasion.ordinal) {
      return absl::StrFormat("%s of n%d -> n%d %s", text, message.from.value(), message.to.value(),
                             message.text);
    }
  }
  return text;
}

// Describes the listed operation that begins at `at`. `earlier` others begin at the same time.
std::string DescribeListedOperation(Instant at, ptrdiff_t earlier, const Trace& trace) {
  for (const TracedOperation& operation : trace.operations) {
    if (operation.started.time == at && earlier-- == 0)
      return absl::StrFormat("operation: c%d %s", operation.client, operation.command);
  }
  return "operation of a client";
}

class WhySearch {
 public:
  WhySearch(const FailureCase& failing, const WhyOptions& options);
  WhyResult Run();

 private:
  // The kinds of changes, from the one that explains least. Without an operation or the end of a
  // fault, a run often passes only because nobody looks at the damage.
  enum class Change : uint8_t { kLessActivity, kManyChoices, kOneChoice };

  // Runs a variation that `text` describes, and returns true if it fails in the same oracle.
  bool Fails(const FailureCase& varied, const std::optional<Variation>& variation, Change change,
             const std::string& text);
  void ConsiderPassing(const std::vector<RunStep>& steps, uint64_t answered, Change change,
                       const std::string& text);
  bool IsInevitableAfter(Moment moment);
  void FindInevitable();
  void VaryFaults();
  void VaryOperations();
  WhyResult::Need Redraw(Variation variation, Instant at, const std::string& text);
  void VaryChoices(const Restriction& made);
  void AddNeed(WhyResult::Need need);
  void RankSuspects();

  FailureCase failing_;
  const WhyOptions& options_;
  Trace trace_;
  RunResult original_;
  std::string object_;  // the object of the failure, or empty
  std::vector<RunStep> steps_;
  std::map<std::string, WhyResult::Suspect> suspects_;  // keyed by RunStep::kind
  // The rank of the nearest passing run so far; a greater one is nearer.
  std::optional<std::tuple<bool, bool, bool, bool, ptrdiff_t, Change, bool>> nearest_;
  WhyResult result_;
};

WhySearch::WhySearch(const FailureCase& failing, const WhyOptions& options)
    : failing_(failing), options_(options) {
  RunSettings settings;
  settings.recording = &trace_;
  settings.choices = true;
  original_ = Rerun(failing, std::move(settings));
  if (trace_.failure.has_value() && trace_.failure->object != kNoObject)
    object_ = trace_.objects[trace_.failure->object];
  steps_ = StepsOf(trace_, object_);
  for (const RunStep& step : steps_) suspects_[step.kind()].step = step.shown;
  if (FailsAlike(failing, Rerun(WithLaterEnd(failing)))) failing_ = WithLaterEnd(failing);
}

bool WhySearch::Fails(const FailureCase& varied, const std::optional<Variation>& variation,
                      Change change, const std::string& text) {
  if (options_.progress && !options_.progress(result_.runs)) result_.finished = false;
  if (!result_.finished) return false;
  Trace trace;
  RunSettings settings;
  settings.recording = &trace;
  settings.variation = variation;
  const RunResult run = Rerun(varied, std::move(settings));
  ++result_.runs;
  // A correct program also violates a stated property without the operations that it relies on.
  const bool fails = FailsAlike(failing_, run) &&
                     (variation.has_value() || IsSameViolation(failing_.failure, *run.failure));
  if (!fails && run.failure.has_value()) return false;
  ++(fails ? result_.failing_runs : result_.passing_runs);
  const std::vector<RunStep> steps = StepsOf(trace, object_);
  std::set<std::string> kinds;
  for (const RunStep& step : steps) kinds.insert(step.kind());
  for (auto& [kind, suspect] : suspects_) {
    if (kinds.contains(kind)) ++(fails ? suspect.failing : suspect.passing);
  }
  if (!fails) ConsiderPassing(steps, run.answered, change, text);
  return fails;
}

// The nearest passing run is the one that agrees with the failing run in most steps. A
// run with fewer answers may only hide the failure, so it is a last resort.
void WhySearch::ConsiderPassing(const std::vector<RunStep>& steps, uint64_t answered, Change change,
                                const std::string& text) {
  StepDifference difference =
      CompareSteps(steps_, steps, failing_.failure.moment.time).value_or(StepDifference());
  const ptrdiff_t agreeing = std::ranges::count_if(steps_, [&](const RunStep& step) {
    return step.shown.at.time < difference.at && step.object.empty() != difference.of_object;
  });
  const std::tuple rank(!difference.rows.empty(), change != Change::kLessActivity,
                        answered >= original_.answered, difference.of_object, agreeing, change,
                        difference.both_decide);
  if (nearest_.has_value() && rank <= *nearest_) return;
  nearest_ = rank;
  result_.change = text;
  result_.rows = std::move(difference.rows);
  result_.first_difference = difference.first_row;
}

// Whether a later fault happens is a choice too. Operations stay, because they reveal the failure.
bool WhySearch::IsInevitableAfter(Moment moment) {
  const Instant from = moment.event == 0 ? Instant() : moment.time + Nanoseconds(1);
  WhyResult::Point point{moment};
  while (point.runs < options_.redraws) {
    const Variation variation{.number = ++point.runs, .redraw_from = from};
    std::string text = "with the choices after " + ToString(moment.time) + " drawn again";
    const FailureCase varied = Changed(failing_, [&](Case& c) {
      const size_t removed = std::erase_if(c.faults(), [&](const Fault& fault) {
        return fault.at >= from && Injects(fault.kind) &&
               SubSeed(variation.number, ToString(fault)) % 3 == 0;
      });
      if (removed > 0) text += absl::StrFormat(", and without %d of the later faults", removed);
    });
    point.failed += Fails(varied, variation, Change::kManyChoices, text) ? 1 : 0;
  }
  if (!result_.finished) return false;
  result_.points.push_back(point);
  if (point.failed == point.runs) result_.inevitable = moment;
  return point.failed == point.runs;
}

// Bisects the moments at which something happened.
void WhySearch::FindInevitable() {
  if (IsInevitableAfter({})) return;
  std::vector<Moment> moments = {failing_.failure.moment};
  for (const RunStep& step : steps_) moments.push_back(step.shown.at);
  for (const TracedFault& fault : trace_.faults) moments.push_back(fault.at);
  for (const TracedMessage& message : trace_.messages) moments.push_back(message.sent);
  for (const TracedSync& sync : trace_.syncs) moments.push_back(sync.asked);
  std::erase_if(moments, [](const Moment& moment) { return moment.event == 0; });
  std::ranges::sort(moments, {}, [](const Moment& one) { return std::pair(one.time, one.event); });
  moments.erase(std::ranges::unique(moments, {}, &Moment::time).begin(), moments.end());
  for (size_t low = 0, high = moments.size(); low < high && result_.finished;) {
    const size_t middle = (low + high) / 2;
    if (IsInevitableAfter(moments[middle])) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  std::ranges::stable_sort(result_.points, {}, [](const auto& point) { return point.after.time; });
}

void WhySearch::AddNeed(WhyResult::Need need) {
  if (!result_.finished) return;
  if (need.failed * 2 > need.runs) {
    ++result_.needless;
  } else {
    result_.needs.push_back(std::move(need));
  }
}

void WhySearch::VaryFaults() {
  const FaultPlan faults = failing_.scenario->Clone()->faults();
  for (size_t i = faults.size(); i-- > 0 && result_.finished;) {
    const Fault& fault = faults[i];
    const std::string text =
        "fault: " + Describe(fault) + (fault.when.on() ? " " + ToString(fault.when) : "");
    const FailureCase without = Changed(failing_, [i](Case& c) {
      c.faults().erase(c.faults().begin() + static_cast<ptrdiff_t>(i));
    });
    const bool fails =
        Fails(without, {}, Injects(fault.kind) ? Change::kOneChoice : Change::kLessActivity,
              "without the " + text);
    std::string limits;
    for (const int sign : {-1, 1}) {
      for (int ms = 1; ms <= 100 && !fails; ms *= 10) {
        const auto moved = WithMovedFault(failing_, i, Milliseconds(sign * ms));
        const std::string shift = absl::StrFormat("%d ms %s", ms, sign < 0 ? "earlier" : "later");
        if (!moved || Fails(*moved, {}, Change::kOneChoice, "with the " + text + ", " + shift))
          continue;
        limits += ", not " + shift;
        break;
      }
    }
    AddNeed({fault.at, text + limits, fails, 1});
  }
}

void WhySearch::VaryOperations() {
  const std::vector<Instant> times = failing_.scenario->OperationTimes();
  // Case::KeepOperations cannot remove the only operation.
  for (ptrdiff_t i = std::ssize(times); times.size() > 1 && i-- > 0 && result_.finished;) {
    std::vector<size_t> kept(times.size());
    std::iota(kept.begin(), kept.end(), size_t{0});
    kept.erase(kept.begin() + i);
    const auto at = times.begin() + i;
    const std::string text =
        DescribeListedOperation(*at, std::count(times.begin(), at, *at), trace_);
    const FailureCase without = Changed(failing_, [&](Case& c) { c.KeepOperations(kept); });
    AddNeed({*at, text, Fails(without, {}, Change::kLessActivity, "without the " + text), 1});
  }
}

WhyResult::Need WhySearch::Redraw(Variation variation, Instant at, const std::string& text) {
  const Change change = variation.occasion ? Change::kOneChoice : Change::kManyChoices;
  variation.redraw_from = Instant();
  WhyResult::Need need{at, text};
  while (need.runs * 2 < options_.redraws) {
    variation.number = ++need.runs;
    need.failed += Fails(failing_, variation, change, "with another draw of the " + text) ? 1 : 0;
  }
  return need;
}

// Many choices of one purpose are first drawn again together. If that matters, the last ones
// before the failure became inevitable are also tried one by one.
void WhySearch::VaryChoices(const Restriction& made) {
  const auto time_of = [](const Occasion& one) {
    return Instant{one.at < kOccasionTimeMin ? 0 : one.at};
  };
  std::vector<Occasion> occasions = made.kept;
  occasions.erase(std::ranges::unique(occasions).begin(), occasions.end());
  std::ranges::stable_sort(occasions, {}, &Occasion::at);
  if (occasions.size() > kSingleChoicesMax) {
    const WhyResult::Need all =
        Redraw({.purpose = made.purpose}, time_of(occasions.front()),
               absl::StrFormat("choices: %s, all %d together", made.purpose, occasions.size()));
    AddNeed(all);
    if (all.failed == all.runs) return;
    const Instant last = result_.inevitable.value_or(failing_.failure.moment).time;
    std::erase_if(occasions, [&](const Occasion& one) { return time_of(one) > last; });
  }
  for (const Occasion& one :
       std::span(occasions).last(std::min(occasions.size(), kSingleChoicesMax))) {
    AddNeed(Redraw({.purpose = made.purpose, .occasion = one}, time_of(one),
                   DescribeChoice(made.purpose, one, trace_)));
  }
}

// A decision is suspect if its share of the failing runs exceeds its share of the passing runs by
// at least a third.
void WhySearch::RankSuspects() {
  const int64_t failing = result_.failing_runs, passing = result_.passing_runs;
  if (failing == 0 || passing == 0) return;
  const auto excess = [&](const WhyResult::Suspect& one) {
    return one.failing * passing - one.passing * failing;
  };
  for (const auto& [kind, suspect] : suspects_) {
    if (excess(suspect) * 3 >= failing * passing) result_.suspects.push_back(suspect);
  }
  std::ranges::stable_sort(result_.suspects, {}, [&](const WhyResult::Suspect& one) {
    return std::pair(-excess(one), one.step.at.event);
  });
  // One long event, such as a recovery, must not fill the list.
  std::map<uint64_t, int> of_event;
  std::erase_if(result_.suspects,
                [&](const auto& one) { return ++of_event[one.step.at.event] > 2; });
  result_.suspects.resize(std::min(result_.suspects.size(), kSuspectsMax));
}

WhyResult WhySearch::Run() {
  FindInevitable();
  VaryFaults();
  for (const Restriction& made : original_.choices) VaryChoices(made);
  VaryOperations();
  std::ranges::stable_sort(result_.needs, {}, &WhyResult::Need::at);
  RankSuspects();
  return std::move(result_);
}

}  // namespace

WhyResult Why(const FailureCase& failing, const WhyOptions& options) {
  return WhySearch(failing, options).Run();
}

}  // namespace paxsim
