#include "sim/oracles/health.h"

#include <algorithm>

namespace paxosstore::sim {

void Health::Ail(NodeId node, Ailment ailment, Instant until, uint64_t cause) {
  std::vector<Spell>& spells = spells_[node.value()];
  for (Spell& spell : spells) {
    if (spell.ailment != ailment || spell.cause != cause) continue;
    spell.until = std::max(spell.until, until);
    return;
  }
  spells.push_back({ailment, cause, until});
}

void Health::Mend(NodeId node, Ailment ailment, Instant at, std::optional<uint64_t> cause) {
  if (ailment == Ailment::kFullDisk) full_since_[node.value()] = kForEver;
  for (Spell& spell : spells_[node.value()]) {
    const bool is_meant = spell.ailment == ailment && cause.value_or(spell.cause) == spell.cause;
    if (is_meant && spell.until == kForEver) spell.until = at;
  }
}

std::optional<Instant> Health::WellFrom(NodeId node) const {
  const std::vector<Spell>& spells = spells_[node.value()];
  if (spells.empty()) return std::nullopt;
  return std::ranges::max(spells, {}, &Spell::until).until;
}

void Health::NoteFull(NodeId node, Instant at) {
  full_since_[node.value()] = std::min(full_since_[node.value()], at);
}

Instant Health::FullSince(NodeId node) const {
  Instant since = full_since_[node.value()];
  for (const Spell& spell : spells_[node.value()]) {
    if (spell.ailment != Ailment::kFullDisk) since = std::max(since, spell.until);
  }
  return since;
}

Ailment Health::Among(const std::vector<NodeId>& nodes, Instant since) const {
  Ailment found = Ailment::kNone;
  for (const NodeId node : nodes) {
    for (const Spell& spell : spells_[node.value()]) {
      if (spell.until < since || spell.ailment == found) continue;
      if (found != Ailment::kNone) return Ailment::kSeveral;
      found = spell.ailment;
    }
  }
  return found;
}

}  // namespace paxosstore::sim
