#include "sim/store/shards/data_formats.h"

#include <string>

#include "core/base/check.h"
#include "sim/store/shards/world.h"
#include "storage/log/format_negotiation.h"

namespace paxosstore::sim {
namespace {

bool AreConnected(World& world, NodeId node, NodeId other) {
  return world.running(other) && !world.paused(other) && !world.network().blocked(node, other) &&
         !world.network().blocked(other, node);
}

// Nodes that are not members need not be connected, but their binaries still count: paxosctl
// refuses to add an outdated node, and the simulated operator may add any node at any time.
void RaiseToWhatAllRead(World& world, NodeId node, ShardId shard, bool have_all_met) {
  ReplicaHost& host = world.host(node, shard);
  if (host.data_format() == host.reads_upto()) return;
  storage::AnnouncedFormats others;
  for (const NodeId other : world.nodes()) {
    if (other == node) continue;
    const bool is_known = have_all_met || world.NewestOf(shard).Find(other) == nullptr ||
                          AreConnected(world, node, other);
    others.emplace_back(other, is_known ? world.host(other, shard).reads_upto() : 0);
  }
  const uint32_t format = storage::FormatThatAllRead(host.reads_upto(), others);
  if (format <= host.data_format()) return;
  for (const NodeId other : world.MembersOf(shard)) {
    if (world.host(other, shard).reads_upto() >= format) continue;
    world.judge().Fail("storage recovers", "n" + ToString(node) + " begins to write data format " +
                                               std::to_string(format) + ", which n" +
                                               ToString(other) + " cannot read");
  }
  CHECK(host.RaiseDataFormat(format).ok());
  world.Remark(node, "has data format " + std::to_string(format));
}

}  // namespace

void AgreeOnFirstDataFormat(World& world) {
  for (const NodeId node : world.nodes()) {
    for (const ShardId shard : world.shards())
      RaiseToWhatAllRead(world, node, shard, /*have_all_met=*/true);
  }
}

void NegotiateDataFormat(World& world, NodeId node) {
  if (!world.serving(node) || world.paused(node)) return;
  for (const ShardId shard : world.shards())
    RaiseToWhatAllRead(world, node, shard, /*have_all_met=*/false);
}

}  // namespace paxosstore::sim
