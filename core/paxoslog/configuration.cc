#include "core/paxoslog/configuration.h"

#include <algorithm>

#include "core/base/codec.h"
#include "core/paxos/group.h"

namespace paxosstore {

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

std::string ToString(const Configuration& configuration) {
  std::string text = "configuration " + ToString(configuration.id) + ":";
  for (const Member& member : configuration.members) text += " " + ToString(member.id);
  return text;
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
  if (configuration.data_format < kDataFormatOfMoves) return out;
  for (const Member& member : configuration.members) PutBytes(out, member.zone);
  return out;
}

absl::StatusOr<Configuration> DecodeConfiguration(std::string_view bytes) {
  const auto malformed = [] { return absl::InvalidArgumentError("a malformed list of members"); };
  Decoder in(bytes);
  Configuration out;
  out.id = ConfigurationId(static_cast<uint32_t>(in.Varint()));
  const uint64_t count = in.Varint();
  if (!out.changed() || count < kMembersMin || count > kReplicasMax) return malformed();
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
  if (in.Finished()) {
    out.data_format = kDataFormatOfMembers;
  } else {
    for (Member& member : out.members) member.zone = in.Bytes();
  }
  // This also finds numbers that are too large for their fields.
  if (Encode(out) != bytes) return malformed();
  return out;
}

}  // namespace paxosstore
