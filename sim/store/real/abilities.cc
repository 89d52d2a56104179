#include "sim/store/real/abilities.h"

#include <map>
#include <set>

#include "sim/store/run/faults/fault_table.h"

namespace paxosstore::sim::real {
namespace {

using sim::FaultKind;

enum class Needs : uint8_t { kNothing, kNetwork, kSmallDisk, kOurFiles, kLibrary, kSimulator };

Needs NeedsOf(FaultKind kind) {
  switch (kind) {
    case sim::faults::kPartition:
    case sim::faults::kBlockOneWay:
    case sim::faults::kIsolate:
    case sim::faults::kUnblock:
    case sim::faults::kLinks:
    case sim::faults::kRing:
    case sim::faults::kCutLink:
    case sim::faults::kRestoreLink:
    case sim::faults::kSlowLink:
    case sim::faults::kBandwidth:
    case sim::faults::kCorruptFrames:
    case sim::faults::kResetConnections:
      return Needs::kNetwork;
    case sim::faults::kFullDisk:
    case sim::faults::kFreeDisk:
      return Needs::kSmallDisk;
    case sim::faults::kBitRot:
    case sim::faults::kSnapshotDisk:
    case sim::faults::kRollBackDisk:
    case sim::faults::kWipeDisk:
    case sim::faults::kLoseFile:
    case sim::faults::kOldFile:
    case sim::faults::kAddMember:
    case sim::faults::kRemoveMember:
    case sim::faults::kMoveSlots:
      return Needs::kOurFiles;
    case sim::faults::kDrift:
    case sim::faults::kJumpWall:
    case sim::faults::kStallDisk:
    case sim::faults::kSlowDisk:
    case sim::faults::kSyncError:
    case sim::faults::kReadErrors:
    case sim::faults::kMisreads:
      return Needs::kLibrary;
    case sim::faults::kCrash:
    case sim::faults::kCrashAfterSend:
    case sim::faults::kCrashAfterSync:
    case sim::faults::kCrashBeforeSync:
    case sim::faults::kCrashDuringStart:
    case sim::faults::kCrashZone:
    case sim::faults::kKillProcess:
    case sim::faults::kRestart:
    case sim::faults::kPause:
    case sim::faults::kResume:
      return Needs::kNothing;
    default:
      return Needs::kSimulator;
  }
}

// Returns lines of the form "intro name, name: why", one for each reason.
std::vector<std::string> Lines(const std::map<std::string_view, std::set<std::string_view>>& names,
                               const std::string& intro) {
  std::vector<std::string> lines;
  for (const auto& [why, all] : names) {
    std::string line;
    for (const std::string_view name : all) line += (line.empty() ? "" : ", ") + std::string(name);
    lines.push_back(intro + line + ": " + std::string(why));
  }
  return lines;
}

}  // namespace

bool IsOfMachine(FaultKind kind) { return NeedsOf(kind) == Needs::kLibrary; }

std::string_view WhyNot(const sim::Fault& fault, const Means& means) {
  if (fault.when.on()) return "its trigger cannot be observed in a real node";
  if (fault.lasts.ns > 0) return "only the simulator can inject it";
  if (sim::NeedsWholeNodes(fault.kind) ||
      (means.whole_nodes && fault.kind == sim::faults::kWipeDisk)) {
    return "only the simulator has an operator for it";
  }
  switch (NeedsOf(fault.kind)) {
    case Needs::kNetwork:
      return means.network ? "" : "the nodes share one network";
    case Needs::kSmallDisk:
      return means.disks ? "" : "no disk may be mounted";
    case Needs::kOurFiles:
      return means.other_system ? "only possible with the files of paxosstored" : "";
    case Needs::kLibrary:
      if (means.without_libc) return "this system does not call the C library";
      return means.preloaded ? "" : "this build has no library for it";
    case Needs::kSimulator:
      return "only the simulator can inject it";
    case Needs::kNothing:
      break;
  }
  return "";
}

std::string_view HowElse(FaultKind kind) {
  switch (kind) {
    case sim::faults::kCrash:
    case sim::faults::kCrashZone:
    case sim::faults::kCrashDuringStart:
      return "kill -9; what was written and not synced survives";
    case sim::faults::kCrashAfterSend:
    case sim::faults::kCrashAfterSync:
    case sim::faults::kCrashBeforeSync:
      return "kill -9 at the planned time, not at that step of the node";
    case sim::faults::kLinks:
      return "applied to IP packets, which TCP retransmits";
    case sim::faults::kSyncError:
      return "the call fails; no data is lost";
    default:
      return "";
  }
}

std::vector<std::string> Adapt(const Means& means, sim::FaultPlan* plan) {
  std::map<std::string_view, std::set<std::string_view>> impossible, different;
  for (const sim::Fault& fault : *plan) {
    const std::string_view why = WhyNot(fault, means);
    const std::string_view how = HowElse(fault.kind);
    if (!why.empty() && (sim::Injects(fault.kind) || fault.when.on())) {
      impossible[why].insert(paxsim::ToString(fault.kind));
    } else if (!how.empty()) {
      different[how].insert(paxsim::ToString(fault.kind));
    }
  }
  std::erase_if(*plan, [&](const sim::Fault& fault) { return !WhyNot(fault, means).empty(); });
  std::vector<std::string> lines = Lines(impossible, "not done: ");
  const std::vector<std::string> others = Lines(different, "done as: ");
  lines.insert(lines.end(), others.begin(), others.end());
  return lines;
}

std::vector<std::string> Differences(const sim::Scenario& scenario, const Means& means) {
  std::vector<std::string> lines;
  const sim::WorkloadSpec& workload = scenario.workload;
  if (means.other_system && workload.tagged_of_ten > 0) {
    lines.push_back("done as: requests of two commands: one after the other");
  }
  if (means.other_system && (means.whole_nodes || workload.use.transactions.numerator > 0 ||
                             workload.use.pipelines.numerator > 0 || !workload.script.empty())) {
    lines.push_back(
        "not done: transactions, pipelines, resp, operation: another system gets only random "
        "single commands");
  }
  if (means.whole_nodes) {
    lines.push_back(
        "not done: the clients' oracles that need a time limit or a period without faults: a slow "
        "machine would fail them");
  }
  if (!scenario.node.has_secret) lines.push_back("not done: secret: nodes always have one");
  if (scenario.node.server.tls != "off" || scenario.node.peer_tls != "off")
    lines.push_back("not done: tls: nodes use plaintext");
  if (!scenario.latency_bounds.empty()) {
    lines.push_back("not done: checks.latency: its bounds are in virtual time");
  }
  if (!workload.lua.program.empty()) {
    lines.push_back(
        "not done: lua, with its always and sometimes: its clients send random commands");
  }
  if (scenario.node.host_names) lines.push_back("not done: host_names: nodes have only addresses");
  if (!scenario.node.server.forward) {
    lines.push_back("not done: forward: false: every node has to answer the final reads");
  }
  if (!scenario.thresholds.empty())
    lines.push_back("not done: threshold: real nodes keep their values");
  if (scenario.buggify.has_value()) {
    lines.push_back("not done: buggify: only the simulator's build has such places");
  }
  if (scenario.world.disk.bad_sectors.numerator > 0) {
    lines.push_back("done as: bad_sectors: the bits flip, and can still be read");
  }
  if (!means.network) {
    lines.push_back("not done: latency and loss of links: the nodes share one network");
  }
  return lines;
}

}  // namespace paxosstore::sim::real
