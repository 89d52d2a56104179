#include "sim/store/run/faults/diagnosis.h"

#include <algorithm>
#include <bit>

#include "sim/store/oracles/gap_bounds.h"

namespace paxosstore::sim {
namespace {

// Returns the nodes that the fault affects; bit i stands for node i+1. In a partition, the smaller
// side counts as faulty.
uint32_t Concerned(const Fault& fault, uint32_t nodes) {
  const uint32_t all = (1u << nodes) - 1;
  const uint32_t inside = fault.nodes & all, outside = ~fault.nodes & all;
  switch (fault.kind) {
    case faults::kPartition:
    case faults::kBlockOneWay:
      if (std::popcount(inside) == std::popcount(outside)) return all;
      return std::popcount(inside) < std::popcount(outside) ? inside : outside;
    case faults::kLinks:
    case faults::kCorruptFrames:
    case faults::kRing:
    case faults::kUnblock:
      return all;
    default:
      return fault.node == NodeId() ? all : 1u << (fault.node.value() - 1);
  }
}

bool AreNoWorse(const LinkOptions& links, const LinkOptions& usual) {
  const auto at_most = [](Ratio a, Ratio b) {
    return a.numerator * b.denominator <= b.numerator * a.denominator;
  };
  return at_most(links.loss, usual.loss) && at_most(links.reorder, usual.reorder) &&
         links.latency.base + links.latency.jitter <= usual.latency.base + usual.latency.jitter;
}

// Returns how long the node needs to write what has piled up during a fault of its disk. Each
// commit group takes one sync, so this matters only if the groups are tiny.
Duration TimeForBacklog(ObservedCluster& cluster, NodeId node) {
  uint64_t bytes = 0;
  for (const ShardId shard : cluster.shards()) {
    if (const Shard* const replica = cluster.replica(node, shard).shard())
      bytes = std::max(bytes, replica->backlog_bytes());
  }
  const auto groups = static_cast<int64_t>(bytes / cluster.options().store.group_bytes_max);
  return GapBoundsOf(cluster.options()).timing.sync * groups;
}

}  // namespace

void Diagnosis::OnFault(const Fault& fault) {
  if (fault.kind == faults::kSlowDisk)
    slowest_sync_ = std::max(slowest_sync_, fault.least + fault.length);
  const uint32_t concerned = Concerned(fault, cluster_->options().nodes);
  for (const NodeId node : cluster_->all_nodes()) {
    if ((concerned >> (node.value() - 1) & 1) != 0) OnFault(fault, node);
  }
}

void Diagnosis::OnFault(const Fault& fault, NodeId node) {
  Health& health = cluster_->health();
  // `begun_by` is the kind of fault that causes `node_fault`.
  const auto set = [&](NodeFault node_fault, bool is_faulty, FaultKind begun_by) {
    const uint64_t cause = static_cast<uint64_t>(begun_by) << 32 | fault.nodes;
    if (is_faulty) return health.BeginFault(node, node_fault, Health::kForEver, cause);
    health.EndFault(node, node_fault, EndOf(node, node_fault), cause);
  };
  switch (const FaultKind kind = fault.kind) {
    case faults::kPartition:
    case faults::kBlockOneWay:
    case faults::kIsolate:
    case faults::kRing:
    case faults::kCutLink:
      return set(NodeFault::kCutOff, true, kind);
    case faults::kBlockLink:
      return set(NodeFault::kCutOff, true, faults::kCutLink);
    case faults::kRestoreLink:
      return set(NodeFault::kCutOff, false, faults::kCutLink);
    case faults::kUnblock:
      return health.EndFault(node, NodeFault::kCutOff, EndOf(node, NodeFault::kCutOff));
    case faults::kResetConnections:
      return health.BeginFault(node, NodeFault::kCutOff, EndOf(node, NodeFault::kCutOff));
    case faults::kLinks:
    case faults::kBadLink:
      return set(NodeFault::kBadLinks, !AreNoWorse(fault.links, cluster_->options().link), kind);
    case faults::kSlowLink:
      return set(NodeFault::kBadLinks, fault.length != Duration(), kind);
    case faults::kBandwidth:
    case faults::kCorruptFrames:
      return set(NodeFault::kBadLinks, fault.amount != 0, kind);
    case faults::kDrift:
    case faults::kJumpWall:
      return health.BeginFault(node, NodeFault::kWrongClock, cluster_->Now());
    case faults::kStallDisk:
      return health.BeginFault(node, NodeFault::kSlowDisk, cluster_->Now() + fault.length);
    case faults::kSlowDisk:
      return set(NodeFault::kSlowDisk,
                 fault.least + fault.length != Duration() || fault.amount != 0, kind);
    case faults::kSlowProcessor:
      return set(NodeFault::kSlowProcessor, fault.amount != 0, kind);
    case faults::kFullDisk:
      if (cluster_->options().disk.fills_within_bytes == 0) health.NoteFull(node, cluster_->Now());
      return set(NodeFault::kFullDisk, true, kind);
    case faults::kFreeDisk:
      return set(NodeFault::kFullDisk, false, faults::kFullDisk);
    default:
      // Damage may be detected at any later time.
      if (DamagesStorage(kind) || kind == faults::kReadErrors || kind == faults::kMisreads) {
        health.BeginFault(node, NodeFault::kDamagedDisk);
      }
  }
}

void Diagnosis::OnHeal() {
  for (const NodeId node : cluster_->all_nodes()) {
    for (const NodeFault node_fault :
         {NodeFault::kCutOff, NodeFault::kBadLinks, NodeFault::kSlowDisk, NodeFault::kFullDisk,
          NodeFault::kSlowProcessor}) {
      cluster_->health().EndFault(node, node_fault, EndOf(node, node_fault));
    }
  }
}

Instant Diagnosis::EndOf(NodeId node, NodeFault node_fault) const {
  if (node_fault == NodeFault::kSlowDisk) {
    Instant begun = cluster_->Now();  // A slow sync may just have begun, or wait behind a backlog.
    for (const ShardId shard : cluster_->shards())
      begun = std::max(begun, cluster_->replica(node, shard).disk().busy_until());
    return begun + slowest_sync_ + TimeForBacklog(*cluster_, node);
  }
  if (node_fault == NodeFault::kFullDisk) return cluster_->Now() + TimeForBacklog(*cluster_, node);
  return cluster_->ConnectedFrom(node);
}

}  // namespace paxosstore::sim
