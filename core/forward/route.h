// Where a shard is, as far as this node knows.
#ifndef PAXOSSTORE_CORE_FORWARD_ROUTE_H_
#define PAXOSSTORE_CORE_FORWARD_ROUTE_H_

#include <map>
#include <string>
#include <string_view>

#include "core/paxoslog/configuration.h"
#include "core/replica/group/placement.h"

namespace paxosstore {

struct Route {
  NodeId self;
  ShardId shard;
  const Placement* placement;
  std::map<NodeId, std::string> zones = {};  // of this node and of the founders
  Configuration members = placement->FoundersOf(shard);

  bool NamesSelf() const { return members.Find(self) != nullptr; }
  // The other replicas of the object in the order in which they are asked. Reads begin in this
  // node's zone.
  Placement::Nodes OrderOf(std::string_view object, bool writes) const;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_ROUTE_H_
