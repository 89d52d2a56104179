#include "net/node/address_book.h"

#include <algorithm>
#include <utility>

namespace paxosstore {
namespace {

AddressBook::Peer PeerOf(const NodeConfig::Node& node) {
  return {node.id, node.host, node.resp_port, node.peer_port, node.zone};
}

}  // namespace

AddressBook::AddressBook(const NodeConfig* config, const Placement* placement) : config_(config) {
  for (const NodeConfig::Node& node : config->nodes) known_[node.id] = PeerOf(node);
  for (uint32_t s = 0; s < placement->shards(); ++s)
    shards_.push_back(placement->InitialMembersOf(ShardId(s)));
}

bool AddressBook::Move(Peer peer) {
  peer.zone = known_[peer.id].zone;
  return std::exchange(known_[peer.id], peer) != peer;
}

void AddressBook::SetMembers(ShardId shard, const Configuration& now) {
  shards_[shard.value()] = now;
  for (const Member& member : now.members) {
    if (member.host.empty()) continue;
    Peer& peer = known_
                     .try_emplace(member.id,
                                  Peer{member.id, member.host, member.resp_port, member.peer_port})
                     .first->second;
    if (peer.zone.empty()) peer.zone = member.zone;
  }
}

std::set<NodeId> AddressBook::Members() const {
  std::set<NodeId> nodes;
  for (const Configuration& shard : shards_) {
    for (const Member& member : shard.members) nodes.insert(member.id);
  }
  return nodes;
}

bool AddressBook::WasRemoved(NodeId node) const {
  const auto has_left = [node](const Configuration& shard) { return shard.WasRemoved(node); };
  return std::ranges::any_of(shards_, has_left) && !Members().contains(node);
}

bool AddressBook::HaveAllChanged() const {
  return std::ranges::all_of(shards_, &Configuration::changed);
}

std::vector<AddressBook::Peer> AddressBook::Peers() const {
  const std::set<NodeId> members = Members();
  std::vector<Peer> peers;
  for (const auto& [node, peer] : known_) {
    if (node == config_->self || members.contains(node)) peers.push_back(peer);
  }
  return peers;
}

std::vector<AddressBook::Peer> AddressBook::Idle() const {
  const std::set<NodeId> members = Members();
  std::vector<Peer> peers;
  for (const auto& [node, peer] : known_) {
    if (node != config_->self && !members.contains(node) && !WasRemoved(node))
      peers.push_back(peer);
  }
  return peers;
}

std::vector<AddressBook::Peer> AddressBook::ToDial() const {
  std::vector<Peer> peers = Peers();
  std::erase_if(peers, [this](const Peer& peer) { return config_->Find(peer.id) != nullptr; });
  for (const NodeConfig::Node& node : config_->nodes) {
    if (!WasRemoved(node.id)) peers.push_back(PeerOf(node));
  }
  return peers;
}

}  // namespace paxosstore
