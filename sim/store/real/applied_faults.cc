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
    case faults::kPartition:
      return 2 * std::popcount(fault.nodes & all) <= static_cast<int>(nodes) ? fault.nodes & all
                                                                             : all & ~fault.nodes;
    case faults::kBlockOneWay:
    case faults::kCrashZone:
      return fault.nodes;
    case faults::kLinks:
    case faults::kRing:
    case faults::kCorruptFrames:
      return all;
    case faults::kCutLink:
    case faults::kSlowLink:
      return fault.nodes | Bit(fault.node);
    default:
      return Bit(fault.node);
  }
}

// Returns the kind of the later fault that ends one of this kind.
FaultKind EndOf(FaultKind kind) {
  switch (kind) {
    case faults::kPause:
      return faults::kResume;
    case faults::kPartition:
    case faults::kBlockOneWay:
    case faults::kIsolate:
    case faults::kRing:
      return faults::kUnblock;
    case faults::kCutLink:
      return faults::kRestoreLink;
    case faults::kFullDisk:
      return faults::kFreeDisk;
    case faults::kLinks:
    case faults::kSlowLink:
    case faults::kBandwidth:
    case faults::kCorruptFrames:
    case faults::kSlowDisk:
    case faults::kReadErrors:
    case faults::kMisreads:
      return kind;  // a fault of the same kind restores the normal values
    default:
      return faults::kRestart;
  }
}

bool IsOver(const Fault& fault) {
  switch (fault.kind) {
    case faults::kSlowLink:
    case faults::kSlowDisk:
      return fault.length.ns == 0;
    case faults::kBandwidth:
    case faults::kCorruptFrames:
    case faults::kReadErrors:
    case faults::kMisreads:
      return fault.amount == 0;
    default:
      return false;
  }
}

// Returns true if no later fault ends this kind: it is over at once, or after its duration.
bool EndsByItself(FaultKind kind) {
  switch (kind) {
    case faults::kResetConnections:
    case faults::kStallDisk:
    case faults::kSyncError:
    case faults::kBitRot:
    case faults::kDrift:
    case faults::kJumpWall:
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
