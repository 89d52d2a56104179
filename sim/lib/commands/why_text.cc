#include "sim/lib/commands/why_text.h"

#include "absl/strings/str_format.h"

namespace paxsim {
namespace {

std::string StepLine(const WhyResult::Step& step) {
  return absl::StrFormat("%s e%d n%d %s%s\n", ToString(step.at.time), step.at.event,
                         step.node.value(), step.text,
                         step.source.empty() ? "" : "  (" + step.source + ")");
}

std::string InevitableText(const WhyResult& why) {
  if (why.points.empty()) return "";
  std::string text = "\nNo moment was found after which the failure is inevitable.";
  if (why.inevitable.has_value()) {
    text = why.inevitable->event == 0
               ? "\nThe failure is inevitable from the start: it needs no particular timing."
               : absl::StrFormat("\nThe failure is inevitable after %s, event %d.",
                                 ToString(why.inevitable->time), why.inevitable->event);
  }
  text += "\nRuns that fail if all later choices and faults are drawn again:\n";
  for (const auto& [after, failed, runs] : why.points) {
    text += absl::StrFormat("  after %s  |%-12s| %d of %d\n", ToString(after.time),
                            std::string(12 * failed / runs, '#'), failed, runs);
  }
  return text;
}

std::string NeedsText(const WhyResult& why) {
  if (why.needs.empty())
    return why.finished ? "\nIt needs no single fault or random choice.\n" : "";
  std::string text = "\nIt needs:\n";
  for (const auto& [at, what, failed, runs] : why.needs) {
    text += "  " + ToString(at) + " " + what;
    text += runs > 1 ? absl::StrFormat(" (%d of %d other draws fail)\n", failed, runs) : "\n";
  }
  return text;
}

std::string NearestText(const WhyResult& why) {
  if (why.change.empty()) return "\nNo variation passes, so look for the cause in the story.\n";
  std::string text = "\nThe nearest passing run is the one " + why.change + ".\n";
  if (why.rows.empty()) return text + "The nodes decide the same in both runs.\n";
  text += "The first decision that differs is marked with >.\n";
  for (size_t i = 0; i < why.first_difference; ++i)
    text += "  both     " + StepLine(*why.rows[i].failing);
  for (const bool failing : {true, false}) {
    for (size_t i = why.first_difference; i < why.rows.size(); ++i) {
      const auto& step = failing ? why.rows[i].failing : why.rows[i].passing;
      const bool first = i == why.first_difference;
      if (!step.has_value() && !first) break;
      text += absl::StrFormat("%s %s  %s", first ? ">" : " ", failing ? "failing" : "passing",
                              step.has_value() ? StepLine(*step) : "(no further decision)\n");
    }
  }
  return text;
}

std::string SuspectsText(const WhyResult& why) {
  if (why.suspects.empty()) return "";
  std::string text =
      "\nDecisions typical of the failure, with their share of the failing and of the passing "
      "runs:\n";
  for (const auto& [step, failing, passing] : why.suspects) {
    text += absl::StrFormat("  %3d %% %3d %%  %s", 100 * failing / why.failing_runs,
                            100 * passing / why.passing_runs, StepLine(step));
  }
  return text;
}

}  // namespace

std::string WhyText(const WhyResult& why) {
  return absl::StrFormat("\nOf %d variations, %d fail in the same oracle and %d pass.\n", why.runs,
                         why.failing_runs, why.passing_runs) +
         (why.finished
              ? ""
              : "The search was stopped early. Shrink the failure first, or raise --time.\n") +
         InevitableText(why) + NeedsText(why) + NearestText(why) + SuspectsText(why);
}

}  // namespace paxsim
