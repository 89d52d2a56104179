#include "sim/store/real/waits.h"

#include <algorithm>
#include <bit>
#include <map>

#include "sim/store/run/faults/fault_table.h"

namespace paxosstore::sim::real {
namespace {

bool Overlap(const Wait& wait, const AppliedFault& fault) {
  return wait.from <= fault.end && wait.to >= fault.begin;
}

bool IsFaulty(const AppliedFault& fault, NodeId node) {
  return (fault.nodes >> (node.value() - 1) & 1) != 0;
}

// Returns a fault that overlaps the wait, or null. Sets `*several` if there is more than one.
const AppliedFault* FindFault(const std::vector<AppliedFault>& faults, const Wait& wait,
                              bool* several) {
  const AppliedFault* found = nullptr;
  for (const AppliedFault& fault : faults) {
    if (!Overlap(wait, fault)) continue;
    *several = found != nullptr;
    found = &fault;
    if (*several) break;
  }
  return found;
}

using sim::Fault;
using sim::FaultKind;

uint32_t Bit(NodeId node) { return node.value() == 0 ? 0 : 1u << (node.value() - 1); }

// Returns the nodes that the fault affects most. For a partition, this is the smaller side.
uint32_t FaultyNodes(const Fault& fault, uint32_t nodes) {
  const uint32_t all = (1u << nodes) - 1;
  switch (fault.kind) {
    case sim::faults::kPartition:
      return 2 * std::popcount(fault.nodes & all) <= static_cast<int>(nodes) ? fault.nodes & all
                                                                             : all & ~fault.nodes;
    case sim::faults::kBlockOneWay:
    case sim::faults::kCrashZone:
      return fault.nodes;
    case sim::faults::kLinks:
    case sim::faults::kRing:
    case sim::faults::kCorruptFrames:
      return all;
    case sim::faults::kCutLink:
    case sim::faults::kSlowLink:
      return fault.nodes | Bit(fault.node);
    default:
      return Bit(fault.node);
  }
}

// Returns the kind of the later fault that ends one of this kind.
FaultKind EndOf(FaultKind kind) {
  switch (kind) {
    case sim::faults::kPause:
      return sim::faults::kResume;
    case sim::faults::kPartition:
    case sim::faults::kBlockOneWay:
    case sim::faults::kIsolate:
    case sim::faults::kRing:
      return sim::faults::kUnblock;
    case sim::faults::kCutLink:
      return sim::faults::kRestoreLink;
    case sim::faults::kFullDisk:
      return sim::faults::kFreeDisk;
    case sim::faults::kLinks:
    case sim::faults::kSlowLink:
    case sim::faults::kBandwidth:
    case sim::faults::kCorruptFrames:
    case sim::faults::kSlowDisk:
    case sim::faults::kReadErrors:
    case sim::faults::kMisreads:
      return kind;  // a fault of the same kind restores the normal values
    default:
      return sim::faults::kRestart;
  }
}

bool IsOver(const Fault& fault) {
  switch (fault.kind) {
    case sim::faults::kSlowLink:
    case sim::faults::kSlowDisk:
      return fault.length.ns == 0;
    case sim::faults::kBandwidth:
    case sim::faults::kCorruptFrames:
    case sim::faults::kReadErrors:
    case sim::faults::kMisreads:
      return fault.amount == 0;
    default:
      return false;
  }
}

// Returns true if no later fault ends this kind: it is over at once, or after its duration.
bool EndsByItself(FaultKind kind) {
  switch (kind) {
    case sim::faults::kResetConnections:
    case sim::faults::kStallDisk:
    case sim::faults::kSyncError:
    case sim::faults::kBitRot:
    case sim::faults::kDrift:
    case sim::faults::kJumpWall:
      return true;
    default:
      return false;
  }
}

}  // namespace

std::vector<WaitRow> LongestWaits(const std::vector<AppliedFault>& faults,
                                  const std::vector<Wait>& waits) {
  WaitRow calm{"no fault"}, mixed{"several at once"};
  std::map<sim::FaultKind, WaitRow> rows;
  for (const AppliedFault& fault : faults) {
    WaitRow& row = rows[fault.kind];
    row.fault = std::string(paxsim::ToString(fault.kind));
    ++row.times;
  }
  for (const Wait& wait : waits) {
    bool several = false;
    const AppliedFault* fault = FindFault(faults, wait, &several);
    WaitRow& row = several ? mixed : fault == nullptr ? calm : rows[fault->kind];
    const bool faulty = fault != nullptr && !several && IsFaulty(*fault, wait.node);
    Duration& longest = faulty ? row.faulty : row.others;
    longest = std::max(longest, wait.to - wait.from);
  }
  std::vector<WaitRow> all{calm};
  for (const sim::FaultKind kind : sim::StoreFaultKinds()) {
    if (rows.contains(kind)) all.push_back(rows[kind]);
  }
  if (mixed.others.ns > 0) all.push_back(mixed);
  return all;
}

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

}  // namespace paxosstore::sim::real
