#include "sim/store/real/applied_faults.h"

#include <algorithm>
#include <bit>

namespace paxosstore::paxsim::real {
namespace {

using sim::Fault;
using sim::FaultKind;

uint32_t Bit(NodeId node) { return node.value() == 0 ? 0 : 1u << (node.value() - 1); }

// Returns the nodes that the fault affects most. For a partition, this is the smaller side.
uint32_t FaultyNodes(const Fault& fault, uint32_t nodes) {
  const uint32_t all = (1u << nodes) - 1;
  switch (fault.kind) {
    case FaultKind::kPartition:
      return 2 * std::popcount(fault.nodes & all) <= static_cast<int>(nodes) ? fault.nodes & all
                                                                             : all & ~fault.nodes;
    case FaultKind::kBlockOneWay:
    case FaultKind::kCrashZone:
      return fault.nodes;
    case FaultKind::kLinks:
    case FaultKind::kRing:
    case FaultKind::kCorruptFrames:
      return all;
    case FaultKind::kCutLink:
    case FaultKind::kSlowLink:
      return fault.nodes | Bit(fault.node);
    default:
      return Bit(fault.node);
  }
}

// Returns the kind of the later fault that ends one of this kind.
FaultKind EndOf(FaultKind kind) {
  switch (kind) {
    case FaultKind::kPause:
      return FaultKind::kResume;
    case FaultKind::kPartition:
    case FaultKind::kBlockOneWay:
    case FaultKind::kIsolate:
    case FaultKind::kRing:
      return FaultKind::kUnblock;
    case FaultKind::kCutLink:
      return FaultKind::kRestoreLink;
    case FaultKind::kFullDisk:
      return FaultKind::kFreeDisk;
    case FaultKind::kLinks:
    case FaultKind::kSlowLink:
    case FaultKind::kBandwidth:
    case FaultKind::kCorruptFrames:
    case FaultKind::kSlowDisk:
    case FaultKind::kReadErrors:
    case FaultKind::kMisreads:
      return kind;  // a fault of the same kind restores the normal values
    default:
      return FaultKind::kRestart;
  }
}

bool IsOver(const Fault& fault) {
  switch (fault.kind) {
    case FaultKind::kSlowLink:
    case FaultKind::kSlowDisk:
      return fault.length.ns == 0;
    case FaultKind::kBandwidth:
    case FaultKind::kCorruptFrames:
    case FaultKind::kReadErrors:
    case FaultKind::kMisreads:
      return fault.amount == 0;
    default:
      return false;
  }
}

// Returns true if no later fault ends this kind: it is over at once, or after its duration.
bool EndsByItself(FaultKind kind) {
  switch (kind) {
    case FaultKind::kResetConnections:
    case FaultKind::kStallDisk:
    case FaultKind::kSyncError:
    case FaultKind::kBitRot:
    case FaultKind::kDrift:
    case FaultKind::kJumpWall:
      return true;
    default:
      return false;
  }
}

}  // namespace

std::vector<AppliedFault> AppliedFaultsOf(const sim::FaultPlan& done, uint32_t nodes, Instant end) {
  std::vector<AppliedFault> injections;
  for (auto fault = done.begin(); fault != done.end(); ++fault) {
    if (!sim::Injects(fault->kind) || IsOver(*fault)) continue;
    const FaultKind ends = EndOf(fault->kind);
    const auto over = std::find_if(fault + 1, done.end(), [&](const Fault& later) {
      return later.kind == ends && (later.node == fault->node || later.node == NodeId() ||
                                    (fault->nodes & Bit(later.node)) != 0);
    });
    Instant until = over == done.end() ? end : over->at;
    if (EndsByItself(fault->kind)) until = fault->at + fault->length;
    injections.push_back({fault->kind, FaultyNodes(*fault, nodes), fault->at, until});
  }
  return injections;
}

}  // namespace paxosstore::paxsim::real
