// The nodes that hold a shard, as far as this node knows.
#ifndef PAXOSSTORE_CORE_CLUSTER_ROUTE_H_
#define PAXOSSTORE_CORE_CLUSTER_ROUTE_H_

#include <map>
#include <string>
#include <string_view>

#include "core/cluster/placement.h"
#include "core/paxoslog/configuration.h"

namespace paxosstore {

struct Route {
  NodeId self;
  ShardId shard;
  const Placement* placement;
  // Maps this node and the cluster's initial members to the names of their zones (failure domains).
  std::map<NodeId, std::string> zones = {};
  Configuration members = placement->InitialMembersOf(shard);

  // Returns whether this node is a member of the shard.
  bool NamesSelf() const { return members.Find(self) != nullptr; }
  // Returns the other replicas of the object in the order in which they are asked. For a read, a
  // replica in this node's zone comes first.
  Placement::Nodes OrderOf(std::string_view object, bool writes) const;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_CLUSTER_ROUTE_H_
