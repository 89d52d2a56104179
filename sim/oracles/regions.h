// Oracle "requests stay in their region": a replica whose groups all lie in its own region sends
// nothing to another one, but answers to what was passed on from there, and who the members are.
// If other groups of its shard lie there, it also passes on what is asked about them, and rejoins
// with their keepers; and before a change a keeper polls members for heartbeats. So nothing that
// its clients ask about its own slots leaves the region.
#ifndef PAXOSSTORE_SIM_ORACLES_REGIONS_H_
#define PAXOSSTORE_SIM_ORACLES_REGIONS_H_

#include <functional>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/ids.h"
#include "core/replica/message.h"
#include "sim/oracles/judge.h"

namespace paxosstore::sim {

class Regions {
 public:
  static constexpr char kName[] = "requests stay in their region";
  using AreApart = std::function<bool(NodeId, NodeId)>;

  // `judge` must outlive this.
  Regions(Judge* judge, AreApart are_apart) : judge_(judge), are_apart_(std::move(are_apart)) {}

  // The replica counts by these members.
  void OnMembers(NodeId node, ShardId shard, const Configuration& configuration);
  // The node may have lost its disk, and not know where it belongs.
  void OnStart(NodeId node);
  // `newest`: by which any replica of the shard counts.
  void OnSend(NodeId from, NodeId to, ShardId shard, ConfigurationId newest,
              const Message& message);

 private:
  bool IsPollOrAnswer(NodeId from, NodeId to, ShardId shard, const Message& message);

  Judge* const judge_;
  const AreApart are_apart_;
  // Of replicas whose groups are all in their region.
  std::map<std::pair<NodeId, ShardId>, Configuration> at_home_;
  std::set<std::tuple<ShardId, NodeId, NodeId>> polls_;  // who has last polled whom
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_ORACLES_REGIONS_H_
