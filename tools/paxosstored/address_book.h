// Which nodes the cluster has, where they are, and which slots they hold, as far as this node
// knows.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_ADDRESS_BOOK_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_ADDRESS_BOOK_H_

#include <map>
#include <set>
#include <vector>

#include "core/paxoslog/configuration.h"
#include "core/replica/group/placement.h"
#include "net/server/node_facts.h"
#include "tools/paxosstored/config.h"

namespace paxosstore {

class AddressBook {
 public:
  using Peer = net::NodeFacts::Peer;

  // Both must outlive the book.
  AddressBook(const NodeConfig* config, const Placement* placement);

  // The node itself says that it is there. False: that was known.
  bool Move(Peer peer);
  void SetMembers(ShardId shard, const Configuration& now);

  // Of any shard.
  std::set<NodeId> Members() const;
  // It has left some shard for good, and holds no other one.
  bool WasRemoved(NodeId node) const;
  // No shard has its founders any more.
  bool HaveAllChanged() const;
  // For clients: NodeFacts::all, idle and holders.
  std::vector<Peer> Peers() const;
  std::vector<Peer> Idle() const;
  net::NodeFacts::Holders Holders() const;
  // For shards: the members, and all others in the file. What the file says goes first.
  std::vector<Peer> ToDial() const;

 private:
  const NodeConfig* const config_;
  const Placement* const placement_;
  std::vector<Configuration> shards_;
  std::map<NodeId, Peer> known_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_ADDRESS_BOOK_H_
