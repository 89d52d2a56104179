#include "sim/lib/reports/trace/page.h"

#include <cstdint>

#include "absl/strings/str_format.h"
#include "sim/lib/reports/html.h"
#include "sim/lib/reports/render.h"
#include "sim/lib/reports/trace/trace_json.h"
#include "sim/lib/reports/trace/trace_words.h"
#include "sim/lib/reports/units.h"
#include "sim/lib/trace/trace_lines.h"

namespace paxsim::reports {

// The files of script/, page.css and body.html; see CMakeLists.txt.
extern const EmbeddedText kTraceScript;
extern const EmbeddedText kTraceStyle;
extern const EmbeddedText kTraceBody;

namespace {

TemplateData FailureData(const TracedFailure& failed) {
  constexpr size_t kUnfoldedLinesMax = 3;
  TemplateData seen = TextLines(failed.failure.what), folded, notes;
  if (seen.size() > kUnfoldedLinesMax) {
    folded = {{"count", Count(seen.size() - 1, "more line")},
              {"lines", TemplateData(seen.begin() + 1, seen.end())}};
    seen.erase(seen.begin() + 1, seen.end());
  }
  if (!failed.told.empty()) notes.push_back({{"name", "When"}, {"lines", TextLines(failed.told)}});
  if (!failed.explanation.empty()) {
    notes.push_back({{"name", "That is"}, {"lines", TextLines(failed.explanation)}});
  }
  return {{"oracle", failed.failure.oracle},
          {"promise", failed.promise},
          {"seen", seen},
          {"folded", folded},
          {"notes", notes}};
}

std::string InMilliseconds(Instant time) {
  const auto us = static_cast<uint64_t>(time.ns / 1000);
  return absl::StrFormat("%s.%03d", Grouped(us / 1000), us % 1000);
}

TemplateData MomentData(Moment at) {
  return {{"ms", InMilliseconds(at.time)}, {"event", at.event}};
}

TemplateData StepData(const Trace& trace, const std::optional<WhyResult::Step>& step) {
  if (!step.has_value()) return nullptr;
  TemplateData data = MomentData(step->at);
  data["text"] = MachineName(trace, step->node) + " " + step->text;
  data["source"] = step->source;
  return data;
}

TemplateData WhyData(const Trace& trace) {
  const WhyResult& why = *trace.why;
  TemplateData points, needs, rows, suspects;
  for (const auto& point : why.points)
    points.push_back(
        {{"after", MomentData(point.after)}, {"failed", point.failed}, {"runs", point.runs}});
  for (const auto& need : why.needs)
    needs.push_back({{"ms", InMilliseconds(need.at)},
                     {"text", need.text},
                     {"failed", need.failed},
                     {"runs", need.runs}});
  for (const auto& row : why.rows) {
    rows.push_back({{"failing", StepData(trace, row.failing)},
                    {"passing", StepData(trace, row.passing)},
                    {"first", rows.size() == why.first_difference},
                    {"class", rows.size() < why.first_difference ? "same" : "differs"}});
  }
  for (const auto& one : why.suspects)
    suspects.push_back(
        {{"step", StepData(trace, one.step)}, {"failing", one.failing}, {"passing", one.passing}});
  return {{"runs", why.runs},
          {"failing_runs", why.failing_runs},
          {"passing_runs", why.passing_runs},
          {"finished", why.finished},
          {"inevitable", why.inevitable.has_value() ? MomentData(*why.inevitable) : TemplateData()},
          {"points", points},
          {"needs", needs},
          {"needless", why.needless},
          {"change", why.change},
          {"rows", rows},
          {"suspects", suspects},
          {"has_suspects", !suspects.empty()}};
}

}  // namespace

std::string TracePage(const Trace& trace) {
  const bool failed = trace.failure.has_value();
  const Moment& end = failed ? trace.failure->failure.moment : trace.end;
  const std::string body =
      Render(kTraceBody.text, {{"failure", failed ? FailureData(*trace.failure) : TemplateData()},
                               {"scenario", trace.scenario},
                               {"seed", trace.seed},
                               {"nodes", Count(trace.nodes, "node")},
                               {"clients", Count(trace.clients, "client")},
                               {"ms", InMilliseconds(end.time)},
                               {"event", Grouped(end.event)},
                               {"replay", trace.replay},
                               {"commit", trace.commit},
                               {"why", trace.why.has_value() ? WhyData(trace) : TemplateData()},
                               {"decided", !trace.decisions.empty()},
                               {"objects", !trace.objects.empty()},
                               {"paxos", HasPaxosState(trace)},
                               {"noted", !trace.notes.empty()},
                               {"attempts", HasPaxosState(trace) || HasAttempts(trace)}});
  const std::string title = (failed ? "✗ " + trace.failure->failure.oracle : "✓ passed") + ": " +
                            trace.scenario + ", seed " + std::to_string(trace.seed);
  return ToHtml({title, kTraceStyle.text, body, &kTraceScript, TraceJson(trace)});
}

}  // namespace paxsim::reports
