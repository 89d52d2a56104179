#include "sim/lib/reports/check_report.h"

#include <paxsim/evidence.h>

#include "sim/lib/check/drawing.h"
#include "sim/lib/reports/units.h"

namespace paxsim::reports {
namespace {

constexpr size_t kNameMax = 60;
constexpr size_t kSentenceMax = 400;

std::string Layers(const CheckTotals& totals) {
  if (totals.decided_by.empty()) return "";
  std::string text;
  for (const auto& [layer, keys] : totals.decided_by) {
    text += (text.empty() ? ", decided by " : " and ") + layer;
    if (totals.decided_by.size() > 1 || totals.undecided > 0)
      text += " (" + Count(keys, "key") + ")";
  }
  return text;
}

std::string Verdicts(const CheckTotals& totals) {
  std::string text;
  const auto add = [&text](size_t keys, const char* what) {
    if (keys > 0) text += (text.empty() ? "" : ", ") + Grouped(keys) + " " + what;
  };
  add(totals.violated, "NOT linearizable");
  add(totals.undecided, "undecided");
  add(totals.linearizable, "linearizable");
  return text;
}

}  // namespace

CheckTotals TotalsOf(const CheckReport& report) {
  CheckTotals totals;
  for (const CheckedKey& key : report.keys) {
    totals.operations += key.operations;
    switch (key.verdict) {
      case paxsim::Verdict::kLinearizable:
        ++totals.linearizable;
        break;
      case paxsim::Verdict::kViolation:
        ++totals.violated;
        break;
      case paxsim::Verdict::kUndecided:
        ++totals.undecided;
        continue;
    }
    ++totals.decided_by[key.layer];
  }
  if (totals.undecided > 0) totals.verdict = paxsim::Verdict::kUndecided;
  if (totals.violated > 0) totals.verdict = paxsim::Verdict::kViolation;
  return totals;
}

const char* InWords(paxsim::Verdict verdict) {
  switch (verdict) {
    case paxsim::Verdict::kLinearizable:
      return "linearizable";
    case paxsim::Verdict::kViolation:
      return "NOT linearizable";
    case paxsim::Verdict::kUndecided:
      break;
  }
  return "undecided";
}

std::string Explanation(const Evidence& evidence) {
  if (!evidence.why.empty()) return evidence.why;
  if (evidence.guilty.empty()) return "which few operations show it was not found within the limit";
  if (evidence.guilty.size() == 1) return "nothing explains this operation";
  return "no order explains these " + Count(evidence.guilty.size(), "operation");
}

std::string CheckedKeyText(const CheckedKey& key, size_t keys) {
  const bool list_fine = keys > 1 && keys <= kListedKeysMax;
  if (key.verdict == paxsim::Verdict::kLinearizable && !list_fine) return "";
  std::string text = key.name.empty() ? "" : "key " + Shortened(key.name, kNameMax) + ": ";
  text += InWords(key.verdict);
  switch (key.verdict) {
    case paxsim::Verdict::kLinearizable:
      return text + ": " + Count(key.operations, "operation") + ", " + Elapsed(key.took_us) + "\n";
    case paxsim::Verdict::kUndecided:
      if (!key.evidence.why.empty()) {
        return text + ": " + Shortened(key.evidence.why, kSentenceMax) + "\n";
      }
      return text + ": " + Count(key.operations, "operation") + ", given up after " +
             Elapsed(key.took_us) + "; a larger --budget may help\n";
    case paxsim::Verdict::kViolation:
      break;
  }
  return text + ": " + Shortened(Explanation(key.evidence), kSentenceMax) + "\n" +
         DrawTimeLine(key.evidence) + "\n";
}

std::string CheckSummary(const CheckReport& report) {
  const CheckTotals totals = TotalsOf(report);
  std::string text = std::string(InWords(totals.verdict)) + ": " +
                     Count(totals.operations, "operation") + " on " +
                     Count(report.keys.size(), "key");
  if (!report.about.empty()) text += " of " + report.about;
  if (report.keys.size() > 1 && totals.linearizable < report.keys.size()) {
    text += " (" + Verdicts(totals) + ")";
  }
  return text + ", " + Elapsed(report.took_us) + Layers(totals) + "\n";
}

}  // namespace paxsim::reports
