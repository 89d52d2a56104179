#include "sim/store/oracles/ledger.h"

#include <isa-l/crc64.h>

#include <algorithm>

#include "core/paxoslog/default_object.h"

namespace paxosstore::sim {
namespace {

uint64_t Digest(uint64_t before, std::string_view bytes) {
  return crc64_ecma_norm(before ^ bytes.size(),
                         reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size());
}

}  // namespace

ValueStamp StampOf(const Value& value) {
  // The binding stops compiling when Value gets another field.
  const auto& [id, live_keys, expiry, window, payload, elements, effects, skip_to] = value;
  const uint64_t numbers[] = {live_keys, expiry.keys, expiry.first_s,
                              static_cast<uint64_t>(elements), skip_to.value()};
  const uint64_t head = Digest(0, {reinterpret_cast<const char*>(numbers), sizeof(numbers)});
  return {id, Digest(Digest(Digest(head, window), payload), effects)};
}

AcceptTrack* EntryTrack::Find(Ballot ballot) {
  for (AcceptTrack& accept : accepts) {
    if (accept.ballot == ballot) return &accept;
  }
  return nullptr;
}

Ballot EntryTrack::DurableAccept(NodeId node) const {
  Ballot highest;
  for (const AcceptTrack& accept : accepts) {
    if (accept.durable_nodes >> IndexOf(node) & 1) highest = std::max(highest, accept.ballot);
  }
  return highest;
}

uint64_t ObjectTrack::NewestChosen() const {
  uint64_t entry = entries.size();
  while (entry > 0 && !entries[entry - 1].chosen) --entry;
  return entry;
}

void MembersTrack::Add(std::vector<NodeId> holders, std::vector<NodeId> handover) {
  configurations.push_back(std::move(holders));
  handovers.push_back(std::move(handover));
}

// During a handover between two nodes, a quorum needs a majority of the old members (all but the
// receiving node) and of the new members (all but the giving node).
bool MembersTrack::IsQuorum(size_t configuration, absl::FunctionRef<bool(NodeId)> counts) const {
  const auto is_majority_without = [&](NodeId left_out) {
    size_t members = 0, counted = 0;
    for (const NodeId node : configurations[configuration]) {
      if (node == left_out) continue;
      ++members;
      counted += counts(node) ? 1 : 0;
    }
    return 2 * counted > members;
  };
  const std::vector<NodeId>& handover = handovers[configuration];
  return handover.empty() ? is_majority_without(NodeId())
                          : std::ranges::all_of(handover, is_majority_without);
}

bool MembersTrack::Note(NodeId node, const Configuration& configuration, std::string_view object) {
  const auto id = static_cast<uint16_t>(configuration.id.value());
  const std::vector<NodeId> holders = configuration.HoldersOf(object);
  const std::vector<NodeId> handover = configuration.HandoverOf(object);
  counts_by[IndexOf(node)] = std::max(counts_by[IndexOf(node)], id);
  const bool is_first = id == configurations.size();
  if (is_first) Add(holders, handover);
  CHECK_MSG(
      id < configurations.size() && configurations[id] == holders && handovers[id] == handover,
      "node " + ToString(node) + " is the only node that uses its configuration " +
          ToString(configuration.id));
  return is_first;
}

bool MembersTrack::IsHeldBy(NodeId node) const {
  return std::ranges::count(configurations[counts_by[IndexOf(node)]], node) > 0;
}

EntryTrack& ObjectTrack::At(EntryId entry) {
  if (entries.size() < entry.value()) entries.resize(entry.value());
  return entries[entry.value() - 1];
}

uint64_t Ledger::EntriesChosen() const {
  uint64_t count = 0;
  for (const ObjectTrack& object : objects_) {
    for (const EntryTrack& entry : object.entries) count += entry.chosen ? 1 : 0;
  }
  return count;
}

const ObjectTrack* Ledger::DefaultOf(uint32_t slot) const {
  const auto it = defaults_.find(slot);
  return it == defaults_.end() ? nullptr : &objects_[it->second];
}

ObjectTrack& Ledger::Of(std::string_view object) {
  const absl::string_view key(object.data(), object.size());
  const auto it = index_.find(key);
  if (it != index_.end()) return objects_[it->second];
  index_.emplace(std::string(object), objects_.size());
  ObjectTrack& added = objects_.emplace_back();
  added.name = std::string(object);
  added.index = static_cast<uint32_t>(objects_.size() - 1);
  added.slot = SlotOfObject(object);
  if (IsDefaultObject(object)) {
    defaults_[added.slot] = objects_.size() - 1;
  } else if (const ObjectTrack* inherited = DefaultOf(added.slot)) {
    added.entries = inherited->entries;
    added.nodes = inherited->nodes;
    added.exemption = inherited->exemption;
    for (NodeTrack& node : added.nodes) {
      node.recorded = false;
      // Only the platters are inherited. A node may have loaded the object at an earlier state.
      node.known_chosen = node.memory_entry = 0;
    }
  }
  if (replicas_of_) {
    added.members = replicas_of_(object);
  } else {
    std::vector<NodeId> all;
    for (uint32_t i = 1; i <= nodes_; ++i) all.push_back(NodeId(i));
    added.members.Add(std::move(all), {});
  }
  return added;
}

}  // namespace paxosstore::sim
