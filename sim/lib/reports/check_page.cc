#include "sim/lib/reports/check_page.h"

#include <paxsim/evidence.h>

#include <cctype>
#include <vector>

#include "sim/lib/check/columns.h"
#include "sim/lib/check/drawing.h"
#include "sim/lib/reports/html.h"
#include "sim/lib/reports/render.h"
#include "sim/lib/reports/time_line_svg.h"
#include "sim/lib/reports/units.h"

namespace paxsim::reports {

extern const EmbeddedText kCheckTemplate;
extern const EmbeddedText kCheckStyle;

namespace {

constexpr size_t kTitleMax = 60;

TemplateData VerdictData(paxsim::Verdict verdict) {
  const bool good = verdict == paxsim::Verdict::kLinearizable;
  const bool bad = verdict == paxsim::Verdict::kViolation;
  return {{"verdict", InWords(verdict)},
          {"style", good ? "good" : (bad ? "bad" : "unsure")},
          {"sign", good ? "✓" : (bad ? "✗" : "?")}};
}

std::string Sentence(std::string text) {
  if (text.empty()) return text;
  text[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(text[0])));
  return text + (text.back() == '.' ? "" : ".");
}

std::string DecidedBy(const CheckTotals& totals) {
  std::string text;
  for (const auto& [layer, keys] : totals.decided_by) {
    text += (text.empty() ? "" : ", ") + layer;
    if (totals.decided_by.size() > 1 || totals.undecided > 0) text += ": " + Count(keys, "key");
  }
  return text;
}

// Appends a row for each key with this verdict, and returns the number of their operations.
size_t AddKeyRows(const CheckReport& report, paxsim::Verdict verdict, TemplateData* rows) {
  size_t number = 0, operations = 0;
  for (const CheckedKey& key : report.keys) {
    if (key.verdict != verdict) continue;
    TemplateData row = {
        {"name", key.name},
        {"number", verdict == paxsim::Verdict::kViolation ? std::to_string(++number) : ""},
        {"operations", Grouped(key.operations)},
        {"layer", verdict == paxsim::Verdict::kUndecided ? "" : key.layer},
        {"time", Elapsed(key.took_us)}};
    row.update(VerdictData(verdict));
    rows->push_back(std::move(row));
    operations += key.operations;
  }
  return operations;
}

// If there are many keys, the linearizable ones get a second table, which is folded.
TemplateData KeyTables(const CheckReport& report) {
  const bool fold = report.keys.size() > kListedKeysMax;
  TemplateData open, rest, tables;
  AddKeyRows(report, paxsim::Verdict::kViolation, &open);
  AddKeyRows(report, paxsim::Verdict::kUndecided, &open);
  const size_t operations =
      AddKeyRows(report, paxsim::Verdict::kLinearizable, fold ? &rest : &open);
  if (!fold || !open.empty()) tables.push_back({{"folded", false}, {"rows", std::move(open)}});
  if (rest.empty()) return tables;
  const TemplateData summary = {{"keys", Count(rest.size(), "key")},
                                {"operations", Count(operations, "operation")}};
  tables.push_back({{"folded", summary}, {"rows", std::move(rest)}});
  return tables;
}

TemplateData ViolationData(const CheckedKey& key, size_t number) {
  const std::vector<Bar>& guilty = key.evidence.guilty;
  const Columns columns = ColumnsOf(guilty);
  TemplateData bars;
  for (size_t i = 0; i < guilty.size(); ++i) {
    bars.push_back({{"who", guilty[i].who},
                    {"what", guilty[i].what},
                    {"lines", guilty[i].lines},
                    {"start", Grouped(columns.of[i].start + 1)},
                    {"end", guilty[i].span.answered() ? Grouped(columns.of[i].end + 1) : ""}});
  }
  const std::string label =
      "Time line of " + Count(guilty.size(), "operation") + "; the table below says the same";
  return {{"number", number},
          {"name", key.name},
          {"explanation", Sentence(Explanation(key.evidence))},
          {"before", key.evidence.before},
          {"seen", key.evidence.culprit.has_value() ? ToString(*key.evidence.culprit) : ""},
          {"legal", key.evidence.legal},
          {"svg", guilty.empty() ? "" : TimeLineSvg(guilty, label)},
          {"bars", bars}};
}

}  // namespace

std::string CheckPage(const CheckReport& report) {
  const CheckTotals totals = TotalsOf(report);
  const size_t keys = report.keys.size();
  TemplateData violations;
  for (const CheckedKey& key : report.keys) {
    if (key.verdict != paxsim::Verdict::kViolation) continue;
    violations.push_back(ViolationData(key, violations.size() + 1));
  }
  TemplateData data = {{"keys", Count(keys, "key")},
                       {"key_count", Grouped(keys)},
                       {"no_keys", keys == 0},
                       {"one_key", keys == 1},
                       {"passed", keys > 0 && totals.linearizable == keys},
                       {"violated", totals.violated > 0 ? Grouped(totals.violated) : ""},
                       {"several_violations", totals.violated > 1},
                       {"undecided", totals.undecided > 0 ? Grouped(totals.undecided) : ""},
                       {"was_or_were", totals.undecided == 1 ? "was" : "were"},
                       {"file", report.file},
                       {"format", report.format},
                       {"commit", report.commit},
                       {"operations", Grouped(totals.operations)},
                       {"time", Elapsed(report.took_us)},
                       {"decided_by", DecidedBy(totals)},
                       {"budget", Count(report.budget, "step")},
                       {"tables", KeyTables(report)},
                       {"violations", std::move(violations)}};
  data.update(VerdictData(totals.verdict));
  const std::string title =
      std::string(InWords(totals.verdict)) + ": " + Shortened(report.file, kTitleMax);
  return ToHtml({title, kCheckStyle.text, Render(kCheckTemplate.text, data)});
}

}  // namespace paxsim::reports
