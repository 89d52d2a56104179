#include "tools/paxosstored/address_book.h"

#include <algorithm>
#include <utility>

namespace paxosstore {

AddressBook::AddressBook(const NodeConfig& config)
    : self_(config.self), routes_(config.MakePlacement()), members_(routes_.nodes()) {
  for (const NodeConfig::Node& node : config.nodes) {
    known_[node.id] = {node.id, node.host, node.resp_port, node.peer_port};
  }
  Update();
}

bool AddressBook::Move(const Peer& peer) {
  if (std::exchange(known_[peer.id], peer) == peer) return false;
  Update();
  return true;
}

void AddressBook::SetMembers(const Configuration& now) {
  members_ = now.Nodes();
  for (const Member& member : now.members) {
    if (member.host.empty()) continue;
    known_.try_emplace(member.id, Peer{member.id, member.host, member.resp_port, member.peer_port});
  }
  Update();
}

void AddressBook::Update() {
  peers_.clear();
  Placement::Nodes nodes;
  for (const auto& [node, peer] : known_) {
    if (node != self_ && std::ranges::count(members_, node) == 0) continue;
    peers_.push_back(peer);
    nodes.push_back(node);
  }
  if (!routes_.HasZones()) routes_ = Placement(std::move(nodes), routes_.shards());
}

}  // namespace paxosstore
