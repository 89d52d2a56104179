// paxsim check: runs the history checker on a file.
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <functional>
#include <memory>
#include <sstream>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "core/base/status_macros.h"
#include "sim/lib/check/formats/edn.h"
#include "sim/lib/check/formats/formats.h"
#include "sim/lib/check/register_check.h"
#include "sim/lib/check/register_evidence.h"
#include "sim/lib/check/register_steps.h"
#include "sim/lib/commands/campaign/flags.h"
#include "sim/lib/commands/version.h"
#include "sim/lib/reports/check_page.h"
#include "sim/lib/reports/check_report.h"
#include "sim/store/model/history/file/history_file.h"
#include "sim/store/model/history/linearizability.h"
#include "tools/paxsim/commands.h"

namespace paxosstore::sim {
namespace {

struct CheckFlags {
  std::string file;
  std::string format;
  std::string html;
  std::string initial;  // The value with which each register starts; empty if it starts unwritten.
  std::string time;     // The limit on the duration of all searches; empty if there is none.
  uint64_t budget = 20'000'000;
  bool ignore_versions = false;
};

// The maximum number of search steps for finding the evidence of a violation, which is a small set
// of operations that proves it.
inline constexpr uint64_t kEvidenceBudget = 2'000'000;

struct KeyToCheck {
  // Checks whether the key's history is linearizable. The caller adds the elapsed time and the
  // evidence of a violation to the result.
  std::function<reports::CheckedKey()> judge;
  // Returns a small set of operations that proves that the key's history is not linearizable.
  std::function<sim::Evidence()> find_evidence;
  // Returns Bar::lines for the operation of this key whose Span::start is `start`.
  std::function<std::string(uint64_t start)> lines_of;
};

// The input of `paxsim check`: a history split into keys, each of which is checked for
// linearizability separately.
struct HistoryToCheck {
  std::vector<KeyToCheck> keys;
  std::string about;  // Describes the run that produced the history, if the file names it.
};

// Returns the contents of the file, or NotFound if it cannot be read.
absl::StatusOr<std::string> ReadWhole(const std::string& path) {
  errno = 0;
  std::ifstream file(path, std::ios::binary);
  std::ostringstream text;
  // Opening a folder succeeds. Only reading it fails, and only errno reports that.
  text << file.rdbuf();
  if (!file.is_open() || errno != 0) {
    return absl::NotFoundError(path + ": cannot be read: " + std::strerror(errno));
  }
  return text.str();
}

reports::CheckedKey JudgeKey(sim::RegisterHistories& histories, size_t which,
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

// Reads the history that another system has recorded in flags.file, and splits it by key. Each key
// is an independent register. REQUIRES: flags.format is etcd, jepsen or kv.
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
        {[=] { return JudgeKey(*histories, i, flags); },
         [=] { return EvidenceOfRegister(histories->keys[i].operations, &histories->values); },
         [=](uint64_t start) { return LinesOfOperation(*text, histories->keys[i], start); }});
  }
  return history;
}

reports::CheckedKey JudgeKey(const sim::ObjectHistory& object, const CheckFlags& flags) {
  sim::CheckOptions options;
  options.search_budget = flags.budget;
  options.use_versions = !flags.ignore_versions;
  const sim::HistoryVerdict decided = sim::DecideHistory(object.operations, options);
  reports::CheckedKey key;
  key.name = object.object;
  key.operations = object.operations.size();
  key.verdict = decided.verdict;
  key.layer = std::string(decided.layer);
  if (key.verdict == sim::Verdict::kUndecided) key.evidence.why = decided.why;
  return key;
}

// After its header, the file has one line for each operation, in the order of their starts.
std::string LineOfOperation(const sim::RecordedHistory& history, uint64_t start) {
  ptrdiff_t earlier = 0;
  for (const sim::ObjectHistory& object : history.objects) {
    earlier += std::ranges::lower_bound(object.operations, start, {}, &sim::Operation::start) -
               object.operations.begin();
  }
  return "line " + std::to_string(earlier + 2);
}

// Reads the input of `paxsim check` in the format `store`, which `paxsim run --history` writes. The
// history is split by object.
absl::StatusOr<HistoryToCheck> ReadStore(const CheckFlags& flags) {
  ASSIGN_OR_RETURN(const std::string text, ReadWhole(flags.file));
  ASSIGN_OR_RETURN(sim::RecordedHistory read, sim::ReadHistory(text, flags.file));
  const auto recorded = std::make_shared<const sim::RecordedHistory>(std::move(read));
  HistoryToCheck history;
  history.about = "scenario " + recorded->scenario + ", seed " + std::to_string(recorded->seed);
  for (size_t i = 0; i < recorded->objects.size(); ++i) {
    history.keys.push_back(
        {[recorded, i, flags] { return JudgeKey(recorded->objects[i], flags); },
         [recorded, i] {
           return sim::FindEvidence(recorded->objects[i].operations, kEvidenceBudget);
         },
         [recorded](uint64_t start) { return LineOfOperation(*recorded, start); }});
  }
  return history;
}

using Clock = std::chrono::steady_clock;

constexpr char kFooter[] = R"(Formats:
  store   what paxsim run --history writes: a run of the simulator, with all commands
  etcd    a Jepsen log of one register, one event per line:
            INFO jepsen.util - 0 :invoke :write 3
            INFO jepsen.util - 0 :ok     :write 3
  jepsen  Jepsen's history of one register or of independent ones (EDN):
            {:process 0, :type :invoke, :f :cas, :value [1 2]}
            {:process 0, :type :fail,   :f :cas, :value [1 2]}
  kv      get, put and append on keys, one map per line:
            {:process 0, :type :invoke, :f :append, :key "k", :value "x"}
            {:process 0, :type :ok,     :f :append, :key "k", :value "x"}
Events are in the order of real time. An operation without an end, or with the end :info, may take effect at
any later moment, or never.

Exit codes: 0 linearizable, 1 not linearizable, 2 bad usage or a bad file, 3 undecided.

Example: paxsim check etcd_007.log --format etcd --html etcd_007.html)";

uint64_t MicrosecondsSince(Clock::time_point begin) {
  const auto took = std::chrono::duration_cast<std::chrono::microseconds>(Clock::now() - begin);
  return static_cast<uint64_t>(took.count());
}

reports::CheckedKey CheckKey(const KeyToCheck& to_check, Clock::time_point deadline) {
  const Clock::time_point begin = Clock::now();
  const auto is_late = [deadline] {
    return deadline != Clock::time_point::max() && Clock::now() >= deadline;
  };
  const sim::SearchInterrupt interrupt(is_late);
  reports::CheckedKey key = to_check.judge();
  key.took_us = MicrosecondsSince(begin);
  if (key.verdict == sim::Verdict::kUndecided && is_late())
    key.evidence.why = "the time is up; a longer --time may help";
  if (key.verdict != sim::Verdict::kViolation) return key;
  key.evidence = to_check.find_evidence();
  for (sim::Bar& bar : key.evidence.guilty) bar.lines = to_check.lines_of(bar.span.start);
  if (auto& bar = key.evidence.culprit) bar->lines = to_check.lines_of(bar->span.start);
  return key;
}

[[nodiscard]] bool WritePage(const std::string& path, const std::string& page) {
  errno = 0;
  if (WriteText(path, page)) return true;
  std::fprintf(stderr, "--html: %s cannot be written: %s\n", path.c_str(), std::strerror(errno));
  return false;
}

int ExitCode(sim::Verdict verdict) {
  if (verdict == sim::Verdict::kLinearizable) return kPassed;
  return verdict == sim::Verdict::kViolation ? kFailureFound : kNoVerdict;
}

// Returns an error message if the flags contradict each other, and otherwise an empty string.
std::string Contradiction(const CheckFlags& flags) {
  std::error_code ignored;
  if (std::filesystem::equivalent(flags.file, flags.html, ignored)) {
    return "--html: " + flags.html + " is the history itself";
  }
  if (flags.ignore_versions && flags.format != "store") {
    return "--ignore-versions: only the format store has versions";
  }
  if (!flags.initial.empty() && flags.format == "store") {
    return "--initial: a history of the format store always starts with no keys";
  }
  return "";
}

int Execute(const CheckFlags& flags) {
  if (const std::string why = Contradiction(flags); !why.empty()) return Refuse(why);
  Clock::time_point deadline = Clock::time_point::max();
  if (!flags.time.empty()) {
    const auto limit = ParseTimeFlag("--time", flags.time);
    if (!limit.ok()) return Refuse(limit.status());
    deadline = Clock::now() + *limit;
  }
  const absl::StatusOr<HistoryToCheck> history =
      flags.format == "store" ? ReadStore(flags) : ReadRegisters(flags);
  if (!history.ok()) return Refuse(history.status());
  reports::CheckReport report;
  report.commit = ProgramCommit();
  report.file = flags.file;
  report.format = flags.format;
  report.about = history->about;
  report.budget = flags.budget;
  const Clock::time_point begin = Clock::now();
  for (const KeyToCheck& to_check : history->keys) {
    report.keys.push_back(CheckKey(to_check, deadline));
    // Print the result immediately, because the next key may take a long time.
    std::fputs(reports::CheckedKeyText(report.keys.back(), history->keys.size()).c_str(), stdout);
    std::fflush(stdout);
  }
  report.took_us = MicrosecondsSince(begin);
  if (reports::TotalsOf(report).operations == 0) return Refuse(flags.file + ": holds no operation");
  std::fputs(reports::CheckSummary(report).c_str(), stdout);
  if (!flags.html.empty() && !WritePage(flags.html, reports::CheckPage(report))) return kBadUsage;
  return ExitCode(reports::TotalsOf(report).verdict);
}

}  // namespace

void AddCheck(const CliCommand& app) {
  const auto flags = std::make_shared<CheckFlags>();
  const CliCommand check = app.Add(
      "check",
      "Check whether a history is linearizable: the history of a run (paxsim run --history), or\n"
      "one that another system has recorded. Each key is checked separately. If a key is not\n"
      "linearizable, the few operations that prove it are drawn, with their lines in the file and\n"
      "the answers that would have been legal.");
  check.Text("HISTORY", &flags->file, "The history file").Required();
  check.Text("--format", &flags->format, "The format of the file; see below")
      .Required()
      .OneOf({"store", "etcd", "jepsen", "kv"});
  check.Text("--html", &flags->html, "Write the result as an HTML page to this file");
  check.Number("--budget", &flags->budget, "Give up on a key after this many steps");
  check.Text("--time", &flags->time,
             "Stop searching after this long, such as 30s; keys that need more are undecided");
  check.Text(
      "--initial", &flags->initial,
      "The value with which each register starts, as the file would write it; default: none");
  check.Flag("--ignore-versions", &flags->ignore_versions,
             "Format store: ignore the versions and log entries in the file, and let the search "
             "alone decide");
  check.Footer(kFooter);
  check.Runs([flags] { return Execute(*flags); });
}

}  // namespace paxosstore::sim
