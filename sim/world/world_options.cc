#include "sim/world/world_options.h"

#include <algorithm>
#include <array>
#include <utility>

namespace paxosstore::sim {
namespace {

uint32_t CountFounders(const WorldOptions& options) {
  return options.founders > 0 ? options.founders : options.nodes;
}

bool HasRegions(const WorldOptions& options) { return options.between_regions > Duration(); }

}  // namespace

bool HasZones(const WorldOptions& options) {
  return options.groups > 0 || CountFounders(options) > kReplicasMax;
}

std::map<NodeId, std::string> ZonesOf(const WorldOptions& options) {
  std::map<NodeId, std::string> zones;
  for (uint32_t i = 0; i < options.nodes; ++i) {
    const char* const region = !HasRegions(options)    ? ""
                               : i < Placement::kZones ? "east/"
                                                       : "west/";
    zones[NodeId(i + 1)] =
        region + ("zone-" + std::to_string(HasZones(options) ? i % Placement::kZones : i));
  }
  return zones;
}

std::set<NodeId> ReceiversWith(const WorldOptions& options, NodeId node) {
  std::set<NodeId> receivers = {node};
  for (NodeId other(1); HasRegions(options) && other.value() <= options.nodes;
       other = other.Next()) {
    if (!InDifferentRegions(options, node, other)) receivers.insert(other);
  }
  return receivers;
}

bool InDifferentRegions(const WorldOptions& options, NodeId one, NodeId other) {
  return HasRegions(options) &&
         (one.value() <= Placement::kZones) != (other.value() <= Placement::kZones);
}

Placement PlacementOf(const WorldOptions& options) {
  Placement::Nodes nodes;
  std::array<Placement::Nodes, Placement::kZones> zones;
  for (uint32_t i = 0; i < CountFounders(options); ++i) {
    nodes.emplace_back(i + 1);
    zones[i % zones.size()].emplace_back(i + 1);
  }
  if (nodes.size() > kReplicasMax) return Placement(zones, options.shards);
  return Placement(std::move(nodes), options.shards, std::max(options.groups, 1u));
}

}  // namespace paxosstore::sim
