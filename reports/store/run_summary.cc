#include "reports/store/run_summary.h"

#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "core/replica/context/shard_stats.h"
#include "sim/lib/reports/text_summary.h"
#include "sim/store/oracles/promise.h"
#include "sim/store/run/code_points.h"
#include "sim/store/run/faults/fault_table.h"

namespace paxosstore::reports {
namespace {

using CountedWords = std::vector<std::pair<uint64_t, std::string_view>>;

CountedWords BuggifyList(const sim::Counts& fired) {
  CountedWords counts;
  for (const sim::PointInfo& info : sim::BuggifyPoints())
    counts.emplace_back(sim::CountOf(fired, info.name), info.name);
  return counts;
}

std::string FaultList(const sim::Counts& faults) {
  std::string text;
  for (const sim::FaultKindRow& row : sim::FaultKindRows()) {
    const sim::FaultKind kind = row.kind;
    const uint64_t count = sim::CountOf(faults, kind.name());
    if (count == 0 || !sim::Injects(kind)) continue;
    text += (text.empty() ? "" : ", ") + std::to_string(count) + " " + std::string(kind.name());
  }
  return text.empty() ? "none" : text;
}

// A line of those counters that are not zero; empty if all are.
std::string NonZero(const char* name, const CountedWords& counters) {
  std::string text;
  for (const auto& [count, what] : counters) {
    if (count == 0) continue;
    text += (text.empty() ? "" : ", ") + std::to_string(count) + " " + std::string(what);
  }
  return text.empty() ? text : absl::StrFormat("  %-9s %s\n", name, text);
}

std::string LinkHarm(const sim::LinkCounters& links) {
  return NonZero("", {{links.between_regions, "between regions"},
                      {links.corrupted, "corrupted"},
                      {links.reset, "lost by resets"},
                      {links.queued, "queued behind others"},
                      {links.overflowed, "lost behind others"}});
}

std::string DiskHarm(const sim::DiskCounters& disks) {
  CountedWords counts;
  for (const auto& [name, value] : sim::kDiskFaults) counts.emplace_back(disks.*value, name);
  return NonZero("", counts);
}

std::string ShardLine(const char* name, const ShardStats& shards, CounterGroup group,
                      CountedWords counts = {}) {
  for (const ShardCounter& counter : kShardCounters) {
    if (counter.group == group) counts.emplace_back(shards.*counter.value, counter.what);
  }
  return NonZero(name, counts);
}

std::string ShardLines(const ShardStats& shards, uint64_t entries_chosen) {
  return ShardLine("requests", shards, CounterGroup::kRequests) +
         ShardLine("log", shards, CounterGroup::kLog, {{entries_chosen, "entries chosen"}}) +
         ShardLine("reads", shards, CounterGroup::kReads) +
         ShardLine("replicas", shards, CounterGroup::kReplicas) +
         ShardLine("elements", shards, CounterGroup::kElements);
}

}  // namespace

std::string RunSummary(const sim::RunReport& report, const std::string& replay) {
  std::string text =
      absl::StrFormat("scenario %s, seed %d: %d nodes, %.2f s of virtual time\n", report.scenario,
                      report.seed, report.nodes, static_cast<double>(report.ended_at.ns) / 1e9);
  const sim::ClientCounters& clients = report.clients;
  text += absl::StrFormat(
      "  clients   %d answered, %d unknown, %d not done; %d attempts, %d answered at a retry\n",
      clients.ok, clients.unknown, clients.not_done, clients.attempts, clients.retries_answered);
  text += ShardLines(report.shards, report.entries_chosen);
  const sim::LinkCounters& network = report.network;
  text += absl::StrFormat(
      "  network   %d sent, %d lost, %d duplicated, %d reordered, %d blocked, %d undeliverable\n",
      network.sent, network.lost, network.duplicated, network.reordered, network.blocked,
      network.undeliverable);
  text += LinkHarm(network);
  const sim::DiskCounters& disks = report.disks;
  text += absl::StrFormat(
      "  disks     %d syncs, %d crashes: of unsynced pages %d kept, %d lost, %d torn\n",
      disks.syncs, disks.crashes, disks.pages_kept, disks.pages_lost, disks.pages_torn);
  text += DiskHarm(disks);
  text += absl::StrFormat("  faults    %s; %d starts", FaultList(report.faults), report.starts);
  if (report.refusals > 0) text += absl::StrFormat(", %d refused", report.refusals);
  if (report.damaged_nodes > 0) {
    text += absl::StrFormat("; %d nodes with damaged disks", report.damaged_nodes);
  }
  text += "\n";
  CountedWords completed;
  for (const auto& [name, count] : report.completed) completed.emplace_back(count, name);
  text += NonZero("completed", completed);
  text += NonZero("buggify", BuggifyList(report.buggify));
  if (report.failure.has_value()) {
    const std::string promise(sim::PromiseOf(report.failure->oracle));
    if (!promise.empty()) text += "  violated  " + promise + "\n";
  }
  return text + OutcomeText(report, report.seed, replay);
}

}  // namespace paxosstore::reports
