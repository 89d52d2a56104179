#include "sim/lib/reports/campaign/text.h"

#include <paxsim/evidence.h>

#include <algorithm>
#include <filesystem>

#include "absl/strings/str_format.h"
#include "sim/lib/reports/campaign/derived.h"
#include "sim/lib/reports/campaign/verdict.h"
#include "sim/lib/reports/render.h"
#include "sim/lib/reports/text_summary.h"
#include "sim/lib/reports/units.h"

namespace paxsim::reports {
namespace {

constexpr size_t kListedGroups = 8;
constexpr size_t kListedBranches = 12;
constexpr size_t kSignatureMax = 100;

std::string GroupText(const FailureGroup& group, const CampaignFiles& files) {
  if (group.runs.empty()) return "";
  std::string text =
      absl::StrFormat("  %d x %s\n", group.runs.size(), Shortened(group.signature, kSignatureMax));
  text += "      replay: " + Shown(group.runs.front().replay) + "\n";
  if (group.stored.empty() || files.folder.empty()) return text;
  text += "      stored: " + Shown((std::filesystem::path(files.folder) / group.stored).string());
  if (!group.small_size.empty()) text += " (" + Shown(group.small_size) + ")";
  return text + "\n";
}

std::string Groups(const CampaignReport& report, const CampaignFiles& files) {
  std::string text;
  const size_t listed = std::min(report.groups.size(), kListedGroups);
  for (size_t i = 0; i < listed; ++i) text += GroupText(report.groups[i], files);
  if (report.groups.size() > listed) {
    text += "  and " + Count(report.groups.size() - listed, "more signature") + "\n";
  }
  return text;
}

std::string CanariesLine(const Canaries& canaries) {
  if (canaries.runs == 0) return "";
  return absl::StrFormat("canaries: %d of %d found, %.1f expected\n", canaries.found, canaries.runs,
                         canaries.expected);
}

// All of them where nothing else lists them, or where they are why the campaign is red.
std::string Branches(const CampaignReport& report, const CampaignFiles& files) {
  if (!report.sometimes_counted || report.sometimes.empty()) return "";
  const std::vector<const SometimesRow*> never = NeverReached(report);
  std::string text =
      absl::StrFormat("%d of %d rare branches reached\n", report.sometimes.size() - never.size(),
                      report.sometimes.size());
  const bool all = report.sometimes_required || files.page.empty();
  const size_t listed = all ? never.size() : std::min(never.size(), kListedBranches);
  for (size_t i = 0; i < listed; ++i) {
    text += absl::StrFormat("  never: %-24s %s\n", Shown(never[i]->name), Shown(never[i]->what));
  }
  if (never.size() > listed) text += absl::StrFormat("  and %d more\n", never.size() - listed);
  return text;
}

// Lists the oracles that exempt the largest shares, each with its most frequent reason.
std::string OracleLines(const CampaignReport& report) {
  constexpr size_t kListedOracles = 5;
  if (report.oracles.empty()) return "";
  std::string lines;
  size_t judging = 0, exempting = 0;
  for (const auto& [name, row] : OraclesByShare(report)) {
    const Tally& tally = row.tally;
    judging += tally.judged > 0 ? 1 : 0;
    if (tally.cases() == tally.judged || ++exempting > kListedOracles) continue;
    const auto most = std::ranges::max_element(tally.exempt, {}, &Counts::value_type::second);
    lines += absl::StrFormat("  %s: %s judged, %s exempt (most often: %s)\n", Shown(name),
                             Grouped(tally.judged), Grouped(tally.cases() - tally.judged),
                             Shown(most->first));
  }
  if (exempting > kListedOracles)
    lines += absl::StrFormat("  and %d more with exempt cases\n", exempting - kListedOracles);
  return absl::StrFormat("%d of %d oracles judged cases\n", judging, report.oracles.size()) + lines;
}

std::string Unjudged(const CampaignReport& report) {
  std::string text;
  for (const std::string& part : report.unjudged) text += "not judged  " + Shown(part) + "\n";
  return text;
}

std::string KnownLines(const CampaignReport& report) {
  std::string text;
  for (const KnownFailureRow& row : report.known_failures) text += Shown(InWords(row)) + "\n";
  if (report.stored_runs.empty()) return text;
  return text + absl::StrFormat("stored failures: %d replayed, %d failed\n",
                                report.stored_runs.size(),
                                std::ranges::count_if(report.stored_runs, &StoredRun::failed));
}

std::string File(const char* name, const std::string& path) {
  return path.empty() ? "" : absl::StrFormat("%-6s %s\n", name, Shown(path));
}

std::string Verdict(const CampaignReport& report) {
  std::string text = Headline(report) + ":";
  const std::vector<Trouble> troubles = TroublesOf(report);
  if (troubles.empty()) text += " " + PassedInWords(report);
  for (const Trouble trouble : troubles) text += " " + InWords(trouble, report);
  for (const std::string& caveat : CaveatsOf(report)) text += " " + caveat;
  return Shown(text) + "\n";
}

double InSeconds(int64_t ns) { return static_cast<double>(ns) / 1e9; }

std::string TableRow(const ScenarioRow& row, uint64_t cpu_us) {
  const double cpu = static_cast<double>(std::max<uint64_t>(cpu_us, 1)) / 1e6;
  return absl::StrFormat("%-24s %7d %6d %9s %10.0fs %9s %9s %11s\n", row.name, row.runs,
                         row.failures, Thousands(row.events), InSeconds(row.virtual_time.ns),
                         Thousands(row.answered), Thousands(FaultsInjected(row.faults)),
                         Thousands(static_cast<uint64_t>(static_cast<double>(row.events) / cpu)));
}

}  // namespace

std::string CampaignTable(const CampaignReport& report) {
  std::string text =
      absl::StrFormat("%-24s %7s %6s %9s %11s %9s %9s %11s\n", "scenario", "runs", "failed",
                      "events", "virtual", "answered", "faults", "events/cpu-s");
  for (size_t i = 0; i < report.scenarios.size(); ++i) {
    text += TableRow(report.scenarios[i], report.timing.scenario_cpu_us[i]);
  }
  text += TableRow(report.all, report.timing.cpu_us);
  const double wall = static_cast<double>(std::max<uint64_t>(report.timing.wall_ms, 1)) / 1e3;
  text += absl::StrFormat("%.1f s: %.1f runs/s, %.0f times real time\n", wall,
                          static_cast<double>(report.all.runs) / wall,
                          InSeconds(report.all.virtual_time.ns) / wall);
  return text;
}

std::string CampaignText(const CampaignReport& report, const CampaignFiles& files) {
  return File("commit", report.commit) + Branches(report, files) + OracleLines(report) +
         CanariesLine(report.canaries) +
         absl::StrFormat("hash of all traces %016x\n", report.trace_hash) + Groups(report, files) +
         KnownLines(report) + Unjudged(report) + Verdict(report) + File("page", files.page) +
         File("JUnit", files.junit) + File("JSON", files.json);
}

}  // namespace paxsim::reports
