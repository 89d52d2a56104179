#include "sim/faults/diagnosis.h"

#include <algorithm>
#include <bit>

#include "sim/world/world_bounds.h"

namespace paxosstore::sim {
namespace {

// Bit i: it concerns node i+1. Of two sides that lose each other, the smaller one ails.
uint32_t Concerned(const Fault& fault, uint32_t nodes) {
  const uint32_t all = (1u << nodes) - 1;
  const uint32_t inside = fault.nodes & all, outside = ~fault.nodes & all;
  switch (fault.kind) {
    case FaultKind::kPartition:
    case FaultKind::kBlockOneWay:
      if (std::popcount(inside) == std::popcount(outside)) return all;
      return std::popcount(inside) < std::popcount(outside) ? inside : outside;
    case FaultKind::kLinks:
    case FaultKind::kCorruptFrames:
    case FaultKind::kRing:
    case FaultKind::kUnblock:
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

// Returns how long the node needs to write what has piled up during a fault of its disk. Each commit
// group takes one sync, so this matters only if the groups are tiny.
Duration TimeForBacklog(World& world, NodeId node) {
  uint64_t bytes = 0;
  for (const ShardId shard : world.shards()) {
    if (const Shard* const replica = world.host(node, shard).shard())
      bytes = std::max(bytes, replica->stats().backlog_bytes);
  }
  const auto groups = static_cast<int64_t>(bytes / world.options().store.group_bytes_max);
  return GapBoundsOf(world.options()).timing.sync * groups;
}

}  // namespace

void Diagnosis::OnFault(const Fault& fault) {
  if (fault.kind == FaultKind::kSlowDisk)
    slowest_sync_ = std::max(slowest_sync_, fault.least + fault.length);
  const uint32_t concerned = Concerned(fault, world_->options().nodes);
  for (const NodeId node : world_->nodes()) {
    if ((concerned >> (node.value() - 1) & 1) != 0) OnFault(fault, node);
  }
}

void Diagnosis::OnFault(const Fault& fault, NodeId node) {
  Health& health = world_->health();
  // `begun_by`: the kind of fault that begins it.
  const auto set = [&](Ailment ailment, bool ails, FaultKind begun_by) {
    const uint64_t cause = static_cast<uint64_t>(begun_by) << 32 | fault.nodes;
    if (ails) return health.Ail(node, ailment, Health::kForEver, cause);
    health.Mend(node, ailment, EndOf(node, ailment), cause);
  };
  switch (const FaultKind kind = fault.kind) {
    case FaultKind::kPartition:
    case FaultKind::kBlockOneWay:
    case FaultKind::kIsolate:
    case FaultKind::kRing:
    case FaultKind::kCutLink:
      return set(Ailment::kCutOff, true, kind);
    case FaultKind::kBlockLink:
      return set(Ailment::kCutOff, true, FaultKind::kCutLink);
    case FaultKind::kMendLink:
      return set(Ailment::kCutOff, false, FaultKind::kCutLink);
    case FaultKind::kUnblock:
      return health.Mend(node, Ailment::kCutOff, EndOf(node, Ailment::kCutOff));
    case FaultKind::kResetConnections:
      return health.Ail(node, Ailment::kCutOff, EndOf(node, Ailment::kCutOff));
    case FaultKind::kLinks:
    case FaultKind::kBadLink:
      return set(Ailment::kBadLinks, !AreNoWorse(fault.links, world_->options().link), kind);
    case FaultKind::kSlowLink:
      return set(Ailment::kBadLinks, fault.length != Duration(), kind);
    case FaultKind::kBandwidth:
    case FaultKind::kCorruptFrames:
      return set(Ailment::kBadLinks, fault.amount != 0, kind);
    case FaultKind::kDrift:
    case FaultKind::kJumpWall:
      return health.Ail(node, Ailment::kWrongClock, world_->now());
    case FaultKind::kStallDisk:
      return health.Ail(node, Ailment::kSlowDisk, world_->now() + fault.length);
    case FaultKind::kSlowDisk:
      return set(Ailment::kSlowDisk, fault.least + fault.length != Duration() || fault.amount != 0,
                 kind);
    case FaultKind::kFullDisk:
      if (world_->options().disk.fills_within_bytes == 0) health.NoteFull(node, world_->now());
      return set(Ailment::kFullDisk, true, kind);
    case FaultKind::kFreeDisk:
      return set(Ailment::kFullDisk, false, FaultKind::kFullDisk);
    default:
      // Damage may come to light at any later time.
      if (DamagesStorage(kind) || kind == FaultKind::kReadErrors || kind == FaultKind::kMisreads) {
        health.Ail(node, Ailment::kDamagedDisk);
      }
  }
}

void Diagnosis::OnHeal() {
  for (const NodeId node : world_->nodes()) {
    for (const Ailment ailment :
         {Ailment::kCutOff, Ailment::kBadLinks, Ailment::kSlowDisk, Ailment::kFullDisk}) {
      world_->health().Mend(node, ailment, EndOf(node, ailment));
    }
  }
}

Instant Diagnosis::EndOf(NodeId node, Ailment ailment) const {
  if (ailment == Ailment::kSlowDisk) {
    Instant begun = world_->now();  // A slow sync may just have begun, or wait behind a backlog.
    for (const ShardId shard : world_->shards())
      begun = std::max(begun, world_->host(node, shard).disk().busy_until());
    return begun + slowest_sync_ + TimeForBacklog(*world_, node);
  }
  if (ailment == Ailment::kFullDisk) return world_->now() + TimeForBacklog(*world_, node);
  return world_->network().ConnectedFrom(node);
}

}  // namespace paxosstore::sim
