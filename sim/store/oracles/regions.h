// Oracle "requests stay in their region": if all groups of a replica lie in its own region, no
// request of its clients for its own slots leaves that region. Such a replica may send only these
// messages to another region:
//
// - Replies to requests that were forwarded from there, and membership notices.
// - Forwarded requests for other groups of its shard, and the messages to rejoin with their keepers
//   (the members that vote on the configuration).
// - The heartbeats with which a keeper polls the members before a change, and their answers.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_REGIONS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_REGIONS_H_

#include <paxsim/judge.h>

#include <functional>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/ids.h"
#include "core/messages/message.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

class Regions {
 public:
  static constexpr char kName[] = "requests stay in their region";
  using AreApart = std::function<bool(NodeId, NodeId)>;

  // Creates the oracle. `are_apart` returns whether two nodes are in different regions. `judge`
  // must outlive this object.
  Regions(Judge* judge, AreApart are_apart) : judge_(judge), are_apart_(std::move(are_apart)) {}

  // Reports that the replica of `shard` on `node` uses `configuration` for quorums from now on.
  void OnMembers(NodeId node, ShardId shard, const Configuration& configuration);
  // Reports that `node` starts. Its shards whose members have changed are not checked until the
  // next OnMembers, because the node may have lost its disk and with it the configuration.
  void OnStart(NodeId node);
  // Fails if `message` goes to another region although it should not. `newest` is the newest
  // configuration that any replica of the shard uses.
  void OnSend(NodeId from, NodeId to, ShardId shard, ConfigurationId newest,
              const Message& message);

 private:
  bool IsPollOrAnswer(NodeId from, NodeId to, ShardId shard, const Message& message);

  Judge* const judge_;
  const AreApart are_apart_;
  // The configuration of each replica whose groups all lie in its own region.
  std::map<std::pair<NodeId, ShardId>, Configuration> at_home_;
  // Records for each pair of nodes which one last sent the other a heartbeat that asks for an
  // answer (a poll), as (shard, polling node, polled node).
  std::set<std::tuple<ShardId, NodeId, NodeId>> polls_;
  // The shard, the sender and the receiver of each subscription to WaiterNotices between regions.
  std::set<std::tuple<ShardId, NodeId, NodeId>> subscriptions_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_REGIONS_H_
