#include "reports/campaign/fault_families.h"

#include "reports/campaign/derived.h"

namespace paxosstore::reports {
namespace {

enum class FaultTarget : uint8_t { kProcess, kNetwork, kClock, kDisk };

// Without a default: a new kind has to be put somewhere.
FaultTarget TargetOf(sim::FaultKind kind) {
  switch (kind) {
    case sim::faults::kCrash:
    case sim::faults::kCrashAfterSend:
    case sim::faults::kCrashAfterSync:
    case sim::faults::kKillProcess:
    case sim::faults::kStopProcess:
    case sim::faults::kRestart:
    case sim::faults::kPause:
    case sim::faults::kResume:
    case sim::faults::kCrashBeforeSync:
    case sim::faults::kCrashDuringStart:
    case sim::faults::kCrashZone:
    case sim::faults::kExchangeBuild:
    case sim::faults::kAddMember:
    case sim::faults::kRemoveMember:
    case sim::faults::kMoveSlots:
    case sim::faults::kAskChange:
      return FaultTarget::kProcess;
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
    case sim::faults::kBlockLink:
    case sim::faults::kBadLink:
      return FaultTarget::kNetwork;
    case sim::faults::kDrift:
    case sim::faults::kJumpWall:
      return FaultTarget::kClock;
    case sim::faults::kStallDisk:
    case sim::faults::kSlowDisk:
    case sim::faults::kSyncError:
    case sim::faults::kReadErrors:
    case sim::faults::kMisreads:
    case sim::faults::kFullDisk:
    case sim::faults::kFreeDisk:
    case sim::faults::kBitRot:
    case sim::faults::kLostWrite:
    case sim::faults::kMisdirectedWrite:
    case sim::faults::kLostTail:
    case sim::faults::kLyingSync:
    case sim::faults::kSnapshotDisk:
    case sim::faults::kRollBackDisk:
    case sim::faults::kWipeDisk:
    case sim::faults::kLoseFile:
    case sim::faults::kOldFile:
    case sim::faults::kReplaceMachine:
    case sim::faults::kReturnOldMachine:
      break;
  }
  return FaultTarget::kDisk;
}

}  // namespace

std::vector<FaultFamily> FaultFamilies() {
  std::vector<FaultFamily> families = {
      {"Process", {}}, {"Network", {}}, {"Clock", {}}, {"Disk", {}}};
  for (const sim::FaultKind kind : InjectingKinds()) {
    families[static_cast<size_t>(TargetOf(kind))].kinds.push_back(kind);
  }
  return families;
}

}  // namespace paxosstore::reports
