#include "sim/store/real/abilities.h"

#include <map>
#include <set>

namespace paxosstore::paxsim::real {
namespace {

using sim::FaultKind;

enum class Needs : uint8_t { kNothing, kNetwork, kSmallDisk, kOurFiles, kLibrary, kSimulator };

Needs NeedsOf(FaultKind kind) {
  switch (kind) {
    case faults::kPartition:
    case faults::kBlockOneWay:
    case faults::kIsolate:
    case faults::kUnblock:
    case faults::kLinks:
    case faults::kRing:
    case faults::kCutLink:
    case faults::kRestoreLink:
    case faults::kSlowLink:
    case faults::kBandwidth:
    case faults::kCorruptFrames:
    case faults::kResetConnections:
      return Needs::kNetwork;
    case faults::kFullDisk:
    case faults::kFreeDisk:
      return Needs::kSmallDisk;
    case faults::kBitRot:
    case faults::kSnapshotDisk:
    case faults::kRollBackDisk:
    case faults::kWipeDisk:
    case faults::kLoseFile:
    case faults::kOldFile:
    case faults::kAddMember:
    case faults::kRemoveMember:
    case faults::kMoveSlots:
      return Needs::kOurFiles;
    case faults::kDrift:
    case faults::kJumpWall:
    case faults::kStallDisk:
    case faults::kSlowDisk:
    case faults::kSyncError:
    case faults::kReadErrors:
    case faults::kMisreads:
      return Needs::kLibrary;
    case faults::kLostWrite:
    case faults::kMisdirectedWrite:
    case faults::kLostTail:
    case faults::kLyingSync:
    case faults::kStopProcess:
    case faults::kReplaceMachine:
    case faults::kReturnOldMachine:
      return Needs::kSimulator;
    default:
      return Needs::kNothing;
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
  if (fault.lasts.ns > 0 || fault.kind == faults::kBlockLink || fault.kind == faults::kBadLink ||
      fault.kind == faults::kAskChange) {
    return "only the simulator can inject it";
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
    case faults::kCrash:
    case faults::kCrashZone:
    case faults::kCrashDuringStart:
      return "kill -9; what was written and not synced survives";
    case faults::kCrashAfterSend:
    case faults::kCrashAfterSync:
    case faults::kCrashBeforeSync:
      return "kill -9 at the planned time, not at that step of the node";
    case faults::kLinks:
      return "applied to IP packets, which TCP retransmits";
    case faults::kSyncError:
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
      impossible[why].insert(sim::ToString(fault.kind));
    } else if (!how.empty()) {
      different[how].insert(sim::ToString(fault.kind));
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
  if (scenario.workload.tagged_of_ten > 0 && scenario.workload.script.empty()) {
    lines.push_back(
        "done as: requests of two commands: one after the other, because RESP has none");
  }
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

}  // namespace paxosstore::paxsim::real
