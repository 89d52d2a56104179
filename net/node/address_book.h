// Which nodes the cluster has, where they are, and which slots they hold, as far as this node
// knows.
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

  // `config` must outlive the book.
  AddressBook(const NodeConfig* config, const Placement* placement);

  // Records the address that a node has announced. Returns false if it was already known.
  bool Move(Peer peer);
  void SetMembers(ShardId shard, const Configuration& now);

  // Returns the nodes that are members of at least one shard.
  std::set<NodeId> Members() const;
  // Returns whether `node` was permanently removed from some shard and is a member of no other.
  bool WasRemoved(NodeId node) const;
  // Returns whether the members of every shard have changed since the bootstrap.
  bool HaveAllChanged() const;
  // These return what clients are shown: NodeFacts::all, idle and holders.
  std::vector<Peer> Peers() const;
  std::vector<Peer> Idle() const;
  const Configuration& Holders() const { return shards_.front(); }
  // Returns the nodes that shards dial: the members, and all other nodes in the configuration file
  // that were not removed. Addresses in the file take precedence.
  std::vector<Peer> ToDial() const;

 private:
  const NodeConfig* const config_;
  std::vector<Configuration> shards_;
  std::map<NodeId, Peer> known_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_ADDRESS_BOOK_H_
