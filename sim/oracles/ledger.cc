#include "sim/oracles/ledger.h"

#include <isa-l/crc64.h>

#include <algorithm>

namespace paxosstore::sim {
namespace {

uint64_t Digest(uint64_t before, std::string_view bytes) {
  return crc64_ecma_norm(before ^ bytes.size(),
                         reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size());
}

}  // namespace

ValueStamp StampOf(const Value& value) {
  return {value.id, Digest(Digest(value.live_keys, value.window), value.payload)};
}

AcceptTrack* EntryTrack::Find(Ballot ballot) {
  for (AcceptTrack& accept : accepts) {
    if (accept.ballot == ballot) return &accept;
  }
  return nullptr;
}

bool MembersTrack::Note(NodeId node, ConfigurationId configuration,
                        const std::vector<NodeId>& holders) {
  const auto id = static_cast<uint8_t>(configuration.value());
  counts_by[IndexOf(node)] = std::max(counts_by[IndexOf(node)], id);
  const bool is_first = id == configurations.size();
  if (is_first) configurations.push_back(holders);
  CHECK_MSG(
      id < configurations.size() && configurations[id] == holders,
      "node " + ToString(node) + " alone counts by its configuration " + ToString(configuration));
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

ObjectTrack& Ledger::Of(std::string_view object) {
  const absl::string_view key(object.data(), object.size());
  const auto it = index_.find(key);
  if (it != index_.end()) return objects_[it->second];
  index_.emplace(std::string(object), objects_.size());
  ObjectTrack& added = objects_.emplace_back();
  added.name = std::string(object);
  if (replicas_of_) {
    added.members = replicas_of_(object);
  } else {
    std::vector<NodeId>& all = added.members.configurations.emplace_back();
    for (uint32_t i = 1; i <= nodes_; ++i) all.push_back(NodeId(i));
  }
  return added;
}

}  // namespace paxosstore::sim
