// Tracks this node's knowledge of the cluster's nodes: their addresses and the slots that they
// hold.
#ifndef PAXOSSTORE_NET_NODE_ADDRESS_BOOK_H_
#define PAXOSSTORE_NET_NODE_ADDRESS_BOOK_H_

#include <map>
#include <set>
#include <vector>

#include "core/cluster/placement.h"
#include "core/paxoslog/configuration.h"
#include "net/node/config.h"
#include "net/server/node_facts.h"

namespace paxosstore {

class AddressBook {
 public:
  using Peer = net::NodeFacts::Peer;

  // Starts with the addresses in `config` and the initial members in `placement`. `config` must
  // outlive this object.
  AddressBook(const NodeConfig* config, const Placement* placement);

  // Records the address that the node `peer.id` has announced. Returns false if the address is
  // unchanged.
  bool Move(Peer peer);
  void SetMembers(ShardId shard, const Configuration& now);

  // Returns the nodes that are members of at least one shard.
  std::set<NodeId> Members() const;
  // Returns whether `node` was permanently removed from some shard and is a member of no other.
  bool WasRemoved(NodeId node) const;
  // Returns whether every shard has had a membership change since the cluster was created.
  bool HaveAllChanged() const;
  // Returns this node and all members of any shard whose addresses are known.
  std::vector<Peer> Peers() const;
  // Returns the other known nodes that are members of no shard and were not removed.
  std::vector<Peer> Idle() const;
  // Returns the configuration of shard 0, from which clients are shown which nodes hold which
  // slots.
  const Configuration& Holders() const { return shards_.front(); }
  // Returns the nodes to connect to: the members of all shards, and all other nodes in the
  // configuration file that were not removed. Addresses in the file take precedence.
  std::vector<Peer> ToDial() const;

 private:
  const NodeConfig* const config_;
  std::vector<Configuration> shards_;
  std::map<NodeId, Peer> known_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_ADDRESS_BOOK_H_
