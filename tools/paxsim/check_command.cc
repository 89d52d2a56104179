// paxsim check: runs the history checker on a file.
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <memory>
#include <sstream>
#include <string>
#include <system_error>

#include "reports/check_page.h"
#include "reports/check_text.h"
#include "tools/paxsim/check_registers.h"
#include "tools/paxsim/check_store.h"
#include "tools/paxsim/commands.h"
#include "tools/paxsim_commands/campaign/flags.h"
#include "tools/paxsim_commands/version.h"

namespace paxosstore::paxsim {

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

namespace {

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
  return verdict == sim::Verdict::kViolation ? kFailureFound : kUndecided;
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

}  // namespace paxosstore::paxsim
