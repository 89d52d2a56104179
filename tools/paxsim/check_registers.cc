#include "tools/paxsim/check_registers.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/status_macros.h"
#include "sim/lib/check/formats/edn.h"
#include "sim/lib/check/formats/formats.h"
#include "sim/lib/check/register_check.h"
#include "sim/lib/check/register_evidence.h"
#include "sim/lib/check/register_steps.h"

namespace paxosstore::paxsim {
namespace {

reports::CheckedKey Judge(sim::RegisterHistories& histories, size_t which,
                          const CheckFlags& flags) {
  const sim::RegisterHistory& history = histories.keys[which];
  const sim::RegisterVerdict decided =
      sim::CheckRegister(history.operations, &histories.values, flags.budget);
  reports::CheckedKey key;
  key.name = history.key.empty() && histories.keys.size() > 1 ? "\"\"" : history.key;
  key.operations = history.operations.size() - (flags.initial.empty() ? 0 : 1);
  key.verdict = decided.verdict;
  key.layer = std::string(decided.layer);
  if (decided.shortage != sim::Shortage::kBudget) key.evidence.why = ToString(decided.shortage);
  return key;
}

constexpr char kInitialProcess[] = "--initial";

// Begins the history of each register with a write of the value of --initial.
absl::Status AddInitialWrites(const CheckFlags& flags, sim::RegisterHistories* histories) {
  size_t at = 0;
  const absl::StatusOr<sim::Edn> value = sim::ReadEdn(flags.initial, &at);
  if (!value.ok() || sim::SkipToEdn(flags.initial, &at)) {
    return absl::InvalidArgumentError(
        "--initial: expected one value as the file would write it, such as 0 or '\"text\"'");
  }
  const sim::RegisterOperation write{
      .process = kInitialProcess,
      .verb = sim::RegisterVerb::kWrite,
      .argument = histories->values.Number(flags.format == "kv" ? value->text : value->ToString()),
      .span = {1, 2}};
  for (sim::RegisterHistory& history : histories->keys) {
    for (sim::RegisterOperation& operation : history.operations) {
      operation.span.start += write.span.end;
      if (operation.span.answered()) operation.span.end += write.span.end;
    }
    history.operations.insert(history.operations.begin(), write);
  }
  return absl::OkStatus();
}

sim::Evidence EvidenceOfRegister(const std::vector<sim::RegisterOperation>& operations,
                                 sim::Values* values) {
  sim::Evidence evidence = InWords(FindEvidence(operations, values, kEvidenceBudget), *values);
  sim::RegisterSteps steps(operations, values);
  const sim::SearchResult result = SearchLinearization(steps, kEvidenceBudget);
  if (result.verdict != sim::Verdict::kViolation) return evidence;
  evidence.culprit = sim::BarsOf({operations[result.culprit]}, *values).front();
  evidence.legal = ToString(FindLegalAnswers(operations, values, result.culprit));
  if (evidence.legal == values->Shown(sim::kAbsent))
    evidence.legal += " (if registers start with another value, name it with --initial)";
  return evidence;
}

// Returns the lines of `text` that have the invocation and the answer of the operation at `start`.
std::string LinesOfOperation(std::string_view text, const sim::RegisterHistory& history,
                             uint64_t start) {
  const sim::RegisterOperation& operation =
      *std::ranges::find(history.operations, start, [](const auto& one) { return one.span.start; });
  if (operation.process == kInitialProcess) return "";
  const auto line = [text](size_t offset) {
    return std::to_string(std::ranges::count(text.substr(0, offset), '\n') + 1);
  };
  if (!operation.span.answered()) return "line " + line(operation.start_offset);
  return "lines " + line(operation.start_offset) + ", " + line(operation.end_offset);
}

}  // namespace

absl::StatusOr<HistoryToCheck> ReadRegisters(const CheckFlags& flags) {
  ASSIGN_OR_RETURN(std::string contents, ReadWhole(flags.file));
  const auto text = std::make_shared<const std::string>(std::move(contents));
  const auto parse = flags.format == "etcd"     ? sim::ParseEtcd
                     : flags.format == "jepsen" ? sim::ParseJepsen
                                                : sim::ParseKv;
  ASSIGN_OR_RETURN(sim::RegisterHistories read, parse(*text, flags.file));
  if (!flags.initial.empty()) RETURN_IF_ERROR(AddInitialWrites(flags, &read));
  const auto histories = std::make_shared<sim::RegisterHistories>(std::move(read));
  HistoryToCheck history;
  for (size_t i = 0; i < histories->keys.size(); ++i) {
    history.keys.push_back(
        {[=] { return Judge(*histories, i, flags); },
         [=] { return EvidenceOfRegister(histories->keys[i].operations, &histories->values); },
         [=](uint64_t start) { return LinesOfOperation(*text, histories->keys[i], start); }});
  }
  return history;
}

}  // namespace paxosstore::paxsim
