#include "reports/trace/page.h"

#include <cstdint>

#include "absl/strings/str_format.h"
#include "reports/html.h"
#include "reports/render.h"
#include "reports/trace/trace_json.h"
#include "reports/trace/trace_words.h"
#include "reports/units.h"

namespace paxosstore::reports {

// The files of script/, page.css and body.html; see CMakeLists.txt.
extern const EmbeddedText kTraceScript;
extern const EmbeddedText kTraceStyle;
extern const EmbeddedText kTraceBody;

namespace {

TemplateData FailureData(const sim::TracedFailure& failed) {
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

}  // namespace

std::string TracePage(const sim::Trace& trace) {
  const bool failed = trace.failure.has_value();
  const sim::Moment& end = failed ? trace.failure->failure.moment : trace.end;
  const auto us = static_cast<uint64_t>(end.time.ns / 1000);
  const std::string body =
      Render(kTraceBody.text, {{"failure", failed ? FailureData(*trace.failure) : TemplateData()},
                               {"scenario", trace.scenario},
                               {"seed", trace.seed},
                               {"nodes", Count(trace.nodes, "node")},
                               {"clients", Count(trace.clients, "client")},
                               {"ms", absl::StrFormat("%s.%03d", Grouped(us / 1000), us % 1000)},
                               {"event", Grouped(end.event)},
                               {"replay", trace.replay},
                               {"objects", !trace.objects.empty()},
                               {"paxos", HasPaxosState(trace)},
                               {"noted", !trace.notes.empty()},
                               {"attempts", HasPaxosState(trace) || HasAttempts(trace)}});
  const std::string title = (failed ? "✗ " + trace.failure->failure.oracle : "✓ passed") + ": " +
                            trace.scenario + ", seed " + std::to_string(trace.seed);
  return ToHtml({title, kTraceStyle.text, body, &kTraceScript, TraceJson(trace)});
}

}  // namespace paxosstore::reports
