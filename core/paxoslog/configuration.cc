#include "core/paxoslog/configuration.h"

#include <algorithm>
#include <functional>
#include <set>

#include "core/base/codec.h"

namespace paxosstore {
namespace {

// Decodes the slot groups into `out`. Returns false unless they are valid, sorted by slot, and
// together contain exactly the members.
bool DecodeGroups(Decoder& in, Configuration& out) {
  std::set<NodeId> holders;
  for (uint64_t left = in.Varint(), next = 0; left > 0; --left) {
    SlotGroup& group = out.groups.emplace_back();
    group.slots.first = static_cast<uint32_t>(in.Varint());
    group.slots.last = static_cast<uint32_t>(in.Varint());
    group.since = ConfigurationId(static_cast<uint32_t>(in.Varint()));
    const uint64_t count = in.Varint();
    if (group.slots.first < next || group.slots.first > group.slots.last ||
        group.slots.last >= kSlots || group.since > out.id || count < kMembersMin ||
        count > kReplicasMax) {
      return false;
    }
    next = group.slots.last + 1;
    while (group.nodes.size() < count) group.nodes.emplace_back(static_cast<uint32_t>(in.Varint()));
    if (std::ranges::adjacent_find(group.nodes, std::greater_equal()) != group.nodes.end())
      return false;
    holders.insert(group.nodes.begin(), group.nodes.end());
  }
  return out.groups.empty() || std::ranges::equal(holders, out.Nodes());
}

// Decodes the handovers into `out`. Returns false unless each names two different nodes of a group
// of four.
bool DecodeHandovers(Decoder& in, Configuration& out) {
  for (uint64_t left = in.Varint(); left > 0; --left) {
    const uint64_t index = in.Varint();
    if (index >= out.groups.size()) return false;
    SlotGroup& group = out.groups[index];
    const NodeId lower(static_cast<uint32_t>(in.Varint()));
    const NodeId higher(static_cast<uint32_t>(in.Varint()));
    if (group.nodes.size() != kMembersMin + 1 || lower >= higher) return false;
    if (!group.Has(lower) || !group.Has(higher)) return false;
    group.handover = {lower, higher};
  }
  return true;
}

void PutHandovers(std::string& out, const std::vector<SlotGroup>& groups) {
  const auto has_one = [](const SlotGroup& group) { return !group.handover.empty(); };
  PutVarint(out, static_cast<uint64_t>(std::ranges::count_if(groups, has_one)));
  for (size_t i = 0; i < groups.size(); ++i) {
    if (has_one(groups[i])) PutVarint(out, i);
    for (const NodeId node : groups[i].handover) PutVarint(out, node.value());
  }
}

std::string InWords(const std::vector<NodeId>& nodes) {
  std::string text;
  for (const NodeId node : nodes) text += " " + ToString(node);
  return text;
}

}  // namespace

bool SlotGroup::Has(NodeId node) const { return std::ranges::count(nodes, node) > 0; }

Group SlotGroup::Replicas() const {
  CHECK(nodes.size() <= kReplicasMax);
  Group group;
  std::ranges::copy(nodes, group.nodes.begin());
  group.size = nodes.size();
  for (const NodeId node : handover) group.handover.set(group.IndexOf(node));
  return group;
}

const SlotGroup* FindGroup(const std::vector<SlotGroup>& groups, uint32_t slot) {
  const auto group =
      std::ranges::lower_bound(groups, slot, {}, [](const auto& one) { return one.slots.last; });
  return group != groups.end() && group->slots.first <= slot ? &*group : nullptr;
}

bool IsZoneName(std::string_view name) {
  return name.size() <= 64 && std::ranges::none_of(name, [](unsigned char c) { return c < ' '; });
}

Configuration Configuration::OfFounders(const std::vector<NodeId>& nodes) {
  Configuration founders;
  for (const NodeId node : nodes) founders.members.push_back({node});
  return founders;
}

const Member* Configuration::Find(NodeId node) const {
  const auto found = std::ranges::find(members, node, &Member::id);
  return found == members.end() ? nullptr : &*found;
}

bool Configuration::WasRemoved(NodeId node) const { return std::ranges::count(former, node) > 0; }

std::vector<NodeId> Configuration::Nodes() const {
  std::vector<NodeId> nodes;
  for (const Member& member : members) nodes.push_back(member.id);
  return nodes;
}

std::vector<SlotGroup> Configuration::AllGroups() const {
  if (!groups.empty()) return groups;
  return {SlotGroup{Slots(), Nodes(), id}};
}

std::vector<NodeId> Configuration::HoldersOf(std::string_view object) const {
  if (groups.empty()) return Nodes();
  const SlotGroup* const group = FindGroup(groups, SlotOfObject(object));
  CHECK(group != nullptr);
  return group->nodes;
}

bool Configuration::Holds(NodeId node, std::string_view object) const {
  if (groups.empty()) return Find(node) != nullptr;
  const SlotGroup* const group = FindGroup(groups, SlotOfObject(object));
  return group != nullptr && group->Has(node);
}

std::vector<NodeId> Configuration::HandoverOf(std::string_view object) const {
  const SlotGroup* const group = FindGroup(groups, SlotOfObject(object));
  return group == nullptr ? std::vector<NodeId>() : group->handover;
}

std::string ToString(const Configuration& configuration) {
  std::string text;
  for (const SlotGroup& group : configuration.groups) {
    text += (text.empty() ? "" : ",") + InWords(group.nodes);
    if (!group.handover.empty()) text += " [" + InWords(group.handover).substr(1) + "]";
    text += " (" + ToString(group.slots) + ")";
  }
  return "configuration " + ToString(configuration.id) + ":" +
         (text.empty() ? InWords(configuration.Nodes()) : text);
}

std::string Encode(const Configuration& configuration) {
  std::string out;
  PutVarint(out, configuration.id.value());
  PutVarint(out, configuration.members.size());
  for (const Member& member : configuration.members) {
    PutVarint(out, member.id.value());
    PutBytes(out, member.host);
    PutVarint(out, member.peer_port);
    PutVarint(out, member.resp_port);
    PutVarint(out, member.blank);
    PutVarint(out, member.generation.value());
  }
  PutVarint(out, configuration.former.size());
  for (const NodeId node : configuration.former) PutVarint(out, node.value());
  for (const Member& member : configuration.members) PutBytes(out, member.zone);
  if (!configuration.has_had_groups) return out;
  PutVarint(out, configuration.groups.size());
  for (const SlotGroup& group : configuration.groups) {
    PutVarint(out, group.slots.first);
    PutVarint(out, group.slots.last);
    PutVarint(out, group.since.value());
    PutVarint(out, group.nodes.size());
    for (const NodeId node : group.nodes) PutVarint(out, node.value());
  }
  if (configuration.data_format >= kDataFormatOfHandovers) PutHandovers(out, configuration.groups);
  return out;
}

absl::StatusOr<Configuration> DecodeConfiguration(std::string_view bytes) {
  const auto malformed = [] { return absl::InvalidArgumentError("malformed list of members"); };
  Decoder in(bytes);
  Configuration out;
  out.id = ConfigurationId(static_cast<uint32_t>(in.Varint()));
  const uint64_t count = in.Varint();
  if (!out.changed() || count < kMembersMin || count > bytes.size()) return malformed();
  out.members.resize(count);
  NodeId before;
  for (Member& member : out.members) {
    member.id = NodeId(static_cast<uint32_t>(in.Varint()));
    if (member.id <= before) return malformed();
    before = member.id;
    member.host = in.Bytes();
    member.peer_port = static_cast<uint16_t>(in.Varint());
    member.resp_port = static_cast<uint16_t>(in.Varint());
    member.blank = in.Varint();
    member.generation = Generation(static_cast<uint32_t>(in.Varint()));
  }
  for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left) {
    out.former.emplace_back(static_cast<uint32_t>(in.Varint()));
    if (out.Find(out.former.back()) != nullptr) return malformed();
  }
  // A configuration keeps its encoding through upgrades, and the earliest ones had no zones.
  if (!in.Finished()) {
    for (Member& member : out.members) member.zone = in.Bytes();
  }
  if (!in.Finished()) {
    out.has_had_groups = true;
    if (!DecodeGroups(in, out)) return malformed();
  }
  if (!in.Finished()) {
    out.data_format = kDataFormatOfHandovers;
    if (!DecodeHandovers(in, out)) return malformed();
  }
  if (out.groups.empty() && count > kReplicasMax) return malformed();
  // Encoding the result again also detects numbers that were too large for their fields.
  if (Encode(out) != bytes) return malformed();
  return out;
}

}  // namespace paxosstore
