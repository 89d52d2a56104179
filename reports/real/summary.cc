#include "reports/real/summary.h"

#include <algorithm>

#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "sim/lib/reports/text_summary.h"

namespace paxosstore::sim::real {
namespace {

double InSeconds(Duration duration) { return static_cast<double>(duration.ns) / 1e9; }

std::string Time(Duration duration) {
  if (duration.ns == 0) return "-";
  return absl::StrFormat("%.0f ms", std::max(1.0, static_cast<double>(duration.ns) / 1e6));
}

std::string ClientLine(const RealReport& report) {
  const sim::ClientCounters& clients = report.run.clients;
  return absl::StrFormat(
      "  clients   %d answered, %d unknown, %d not done; %d attempts, %d answered at a retry\n",
      clients.ok, clients.unknown, clients.not_done, clients.attempts, clients.retries_answered);
}

std::string EndLine(const RealReport& report) {
  if (!report.serves_again.has_value())
    return "  at last   a node did not answer; nothing was read back\n";
  return absl::StrFormat(
      "  at last   every node answered %.1f s after the faults; %d reads of all keys\n",
      InSeconds(*report.serves_again), report.reads_back);
}

std::string LinkLine(const sim::LinkCounters& links) {
  if (links.sent == 0) return "";
  return absl::StrFormat(
      "  packets   %d sent, %d lost, %d duplicated, %d reordered, %d blocked, %d overflowed\n",
      links.sent, links.lost, links.duplicated, links.reordered, links.blocked, links.overflowed);
}

std::string WaitTable(const std::vector<WaitRow>& waits) {
  std::string text =
      "  longest wait for an answer     times   client of a faulty node   other clients\n";
  for (const WaitRow& row : waits) {
    text += absl::StrFormat("    %-28s %5s %25s %15s\n", row.fault,
                            row.times == 0 ? "" : std::to_string(row.times), Time(row.faulty),
                            Time(row.others));
  }
  return text;
}

std::string NodeLines(const RealReport& report) {
  std::string text;
  for (size_t i = 0; i < report.vitals.size(); ++i) {
    const Vitals& most = report.vitals[i];
    const LogLines& log = report.logs[i];
    text +=
        absl::StrFormat("  node %-4d  at most %d MiB, %d files; log: %d warnings, %d errors\n",
                        i + 1, most.memory_bytes >> 20, most.open_files, log.warnings, log.errors);
    const Cluster::Ends& ends = report.ends[i];
    if (ends.times > 0) {
      text +=
          absl::StrFormat("    exited unexpectedly %d times; last: %s\n", ends.times, ends.last);
    }
    for (const std::string& line : log.first_errors) text += "    " + line + "\n";
  }
  return text;
}

}  // namespace

std::string Summary(const RealReport& report, const std::string& replay) {
  const sim::RunReport& run = report.run;
  std::string text =
      absl::StrFormat("scenario %s, seed %d: %d real node%s, %.2f s\n", run.scenario, run.seed,
                      run.nodes, run.nodes == 1 ? "" : "s", InSeconds(run.ended_at - Instant{}));
  text += ClientLine(report) + EndLine(report) + LinkLine(run.network) + NodeLines(report) +
          WaitTable(report.waits);
  if (report.simulated.has_value()) text += SideBySide(*report.figures, *report.simulated);
  if (run.failure.has_value()) return text + reports::FailureText(*run.failure, run.seed, replay);
  if (run.allowed_failure.has_value()) {
    text += absl::StrFormat("  allowed   %s: %s\n", run.allowed_failure->oracle,
                            run.allowed_failure->what);
  }
  if (report.undecided.empty()) return text + "passed\n";
  return text + "undecided: the checker gave up on " + absl::StrJoin(report.undecided, ", ") +
         "; paxsim check with a larger --budget may decide\n";
}

}  // namespace paxosstore::sim::real
