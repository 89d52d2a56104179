#include <paxsim/catalogue.h>

namespace paxsim {
namespace {

const char* FamilyOfKind(FaultKind kind) {
  switch (kind) {
    case faults::kCrash:
    case faults::kCrashAfterSend:
    case faults::kCrashAfterSync:
    case faults::kKillProcess:
    case faults::kPause:
    case faults::kCrashBeforeSync:
    case faults::kCrashDuringStart:
    case faults::kCrashZone:
      return kProcessFaults;
    case faults::kPartition:
    case faults::kBlockOneWay:
    case faults::kIsolate:
    case faults::kLinks:
    case faults::kRing:
    case faults::kCutLink:
    case faults::kSlowLink:
    case faults::kBandwidth:
    case faults::kCorruptFrames:
    case faults::kResetConnections:
    case faults::kBlockLink:
    case faults::kBadLink:
      return kNetworkFaults;
    case faults::kDrift:
    case faults::kJumpWall:
      return kClockFaults;
    case faults::kStallDisk:
    case faults::kSlowDisk:
    case faults::kSyncError:
    case faults::kReadErrors:
    case faults::kMisreads:
    case faults::kFullDisk:
      return kDiskFaultFamily;
    default:
      return DamagesStorage(kind) ? kDiskFaultFamily : kOtherFaults;
  }
}

}  // namespace

Catalogue CatalogueOf(std::span<const FaultKind> kinds, std::span<const PointInfo> rare_branches) {
  Catalogue catalogue;
  for (const FaultKind& kind : kinds) {
    if (!Injects(kind)) continue;
    catalogue.fault_kinds.push_back({std::string(kind.name()), FamilyOfKind(kind)});
  }
  for (const PointInfo& point : rare_branches) {
    catalogue.rare_branches.push_back({std::string(point.name), std::string(point.what)});
  }
  return catalogue;
}

}  // namespace paxsim
