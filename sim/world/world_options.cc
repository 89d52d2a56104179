#include "sim/world/world_options.h"

#include <algorithm>
#include <array>
#include <utility>

namespace paxosstore::sim {
namespace {

uint32_t CountFounders(const WorldOptions& options) {
  return options.founders > 0 ? options.founders : options.nodes;
}

}  // namespace

bool HasZones(const WorldOptions& options) {
  return options.groups > 0 || CountFounders(options) > kReplicasMax;
}

std::map<NodeId, std::string> ZonesOf(const WorldOptions& options) {
  std::map<NodeId, std::string> zones;
  for (uint32_t i = 0; i < options.nodes; ++i)
    zones[NodeId(i + 1)] = "zone-" + std::to_string(HasZones(options) ? i % Placement::kZones : i);
  return zones;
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
