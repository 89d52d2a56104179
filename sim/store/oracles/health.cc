#include "sim/store/oracles/health.h"

#include <algorithm>

namespace paxosstore::sim {

void Health::BeginFault(NodeId node, NodeFault node_fault, Instant until, uint64_t cause) {
  std::vector<Spell>& spells = spells_[node.value()];
  for (Spell& spell : spells) {
    if (spell.node_fault != node_fault || spell.cause != cause) continue;
    spell.until = std::max(spell.until, until);
    return;
  }
  spells.push_back({node_fault, cause, until});
}

void Health::EndFault(NodeId node, NodeFault node_fault, Instant at,
                      std::optional<uint64_t> cause) {
  if (node_fault == NodeFault::kFullDisk) full_since_[node.value()] = kForEver;
  for (Spell& spell : spells_[node.value()]) {
    const bool is_meant =
        spell.node_fault == node_fault && cause.value_or(spell.cause) == spell.cause;
    if (is_meant && spell.until == kForEver) spell.until = at;
  }
}

std::optional<Instant> Health::HealthyFrom(NodeId node) const {
  const std::vector<Spell>& spells = spells_[node.value()];
  if (spells.empty()) return std::nullopt;
  return std::ranges::max(spells, {}, &Spell::until).until;
}

Instant Health::UpFrom(NodeId node) const {
  Instant from;
  for (const Spell& spell : spells_[node.value()]) {
    if (spell.node_fault != NodeFault::kWrongClock && spell.node_fault != NodeFault::kDamagedDisk)
      from = std::max(from, spell.until);
  }
  return from;
}

void Health::NoteFull(NodeId node, Instant at) {
  full_since_[node.value()] = std::min(full_since_[node.value()], at);
}

Instant Health::FullSince(NodeId node) const {
  Instant since = full_since_[node.value()];
  for (const Spell& spell : spells_[node.value()]) {
    if (spell.node_fault != NodeFault::kFullDisk) since = std::max(since, spell.until);
  }
  return since;
}

NodeFault Health::Among(const std::vector<NodeId>& nodes, Instant since) const {
  NodeFault found = NodeFault::kNone;
  for (const NodeId node : nodes) {
    for (const Spell& spell : spells_[node.value()]) {
      if (spell.until < since || spell.node_fault == found) continue;
      if (found != NodeFault::kNone) return NodeFault::kSeveral;
      found = spell.node_fault;
    }
  }
  return found;
}

}  // namespace paxosstore::sim
