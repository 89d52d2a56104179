#include "sim/store/shards/world_options.h"

#include <algorithm>

namespace paxosstore::sim {
namespace {

uint32_t CountInitialMembers(const WorldOptions& options) {
  return options.initial_members > 0 ? options.initial_members : options.nodes;
}

bool HasRegions(const WorldOptions& options) { return options.between_regions > Duration(); }

}  // namespace

bool HasZones(const WorldOptions& options) {
  return options.parts > 0 || CountInitialMembers(options) > kReplicasMax;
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

uint32_t CountMovables(const WorldOptions& options) {
  return HasZones(options) ? std::max(options.parts, 1u) : 0;
}

SlotSet SlotsOfMovable(const WorldOptions& options, uint32_t number) {
  const uint32_t parts = std::max(options.parts, 1u);
  return *Slots().Part(number % parts, parts);
}

Placement PlacementOf(const WorldOptions& options) {
  const uint32_t count = CountInitialMembers(options);
  const uint32_t zones = count > kReplicasMax ? Placement::kZones : 1;
  Placement::Nodes initial_members;
  for (uint32_t zone = 0; zone < zones; ++zone) {
    for (uint32_t i = zone; i < count; i += zones) initial_members.emplace_back(i + 1);
  }
  return Placement::Of(initial_members, options.shards);
}

}  // namespace paxosstore::sim
