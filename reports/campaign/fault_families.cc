#include "reports/campaign/fault_families.h"

#include "reports/campaign/derived.h"

namespace paxosstore::reports {
namespace {

enum class FaultTarget : uint8_t { kProcess, kNetwork, kClock, kDisk };

// Without a default: a new kind has to be put somewhere.
FaultTarget TargetOf(sim::FaultKind kind) {
  switch (kind) {
    case sim::FaultKind::kCrash:
    case sim::FaultKind::kCrashAfterSend:
    case sim::FaultKind::kCrashAfterSync:
    case sim::FaultKind::kKillProcess:
    case sim::FaultKind::kStopProcess:
    case sim::FaultKind::kRestart:
    case sim::FaultKind::kPause:
    case sim::FaultKind::kResume:
    case sim::FaultKind::kCrashBeforeSync:
    case sim::FaultKind::kCrashDuringStart:
    case sim::FaultKind::kCrashZone:
    case sim::FaultKind::kExchangeBuild:
    case sim::FaultKind::kAddMember:
    case sim::FaultKind::kRemoveMember:
    case sim::FaultKind::kMoveSlots:
    case sim::FaultKind::kAskChange:
      return FaultTarget::kProcess;
    case sim::FaultKind::kPartition:
    case sim::FaultKind::kBlockOneWay:
    case sim::FaultKind::kIsolate:
    case sim::FaultKind::kUnblock:
    case sim::FaultKind::kLinks:
    case sim::FaultKind::kRing:
    case sim::FaultKind::kCutLink:
    case sim::FaultKind::kRestoreLink:
    case sim::FaultKind::kSlowLink:
    case sim::FaultKind::kBandwidth:
    case sim::FaultKind::kCorruptFrames:
    case sim::FaultKind::kResetConnections:
    case sim::FaultKind::kBlockLink:
    case sim::FaultKind::kBadLink:
      return FaultTarget::kNetwork;
    case sim::FaultKind::kDrift:
    case sim::FaultKind::kJumpWall:
      return FaultTarget::kClock;
    case sim::FaultKind::kStallDisk:
    case sim::FaultKind::kSlowDisk:
    case sim::FaultKind::kSyncError:
    case sim::FaultKind::kReadErrors:
    case sim::FaultKind::kMisreads:
    case sim::FaultKind::kFullDisk:
    case sim::FaultKind::kFreeDisk:
    case sim::FaultKind::kBitRot:
    case sim::FaultKind::kLostWrite:
    case sim::FaultKind::kMisdirectedWrite:
    case sim::FaultKind::kLostTail:
    case sim::FaultKind::kLyingSync:
    case sim::FaultKind::kSnapshotDisk:
    case sim::FaultKind::kRollBackDisk:
    case sim::FaultKind::kWipeDisk:
    case sim::FaultKind::kLoseFile:
    case sim::FaultKind::kOldFile:
    case sim::FaultKind::kReplaceMachine:
    case sim::FaultKind::kReturnOldMachine:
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
