// The interface of the oracles in sim/store/oracles. They follow the messages and requests of a
// whole cluster, and may ask the world about its nodes and its faults.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_MONITOR_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_MONITOR_H_

#include <cstdint>
#include <string_view>

#include "core/messages/message.h"
#include "sim/store/oracles/traffic.h"

namespace paxosstore::sim {

// An oracle that observes the messages and requests of a whole simulated cluster. The world calls
// its methods inside the events of the nodes, so they must not draw random numbers, schedule events
// or change a node.
class Monitor {
 public:
  virtual ~Monitor() = default;

  // Called when a new process of the node starts, without the memory of the previous process.
  virtual void OnStart(NodeId /*node*/) {}
  // A RowMessage is reported as its single messages, unless there are none.
  virtual void OnSend(const Hop& /*hop*/, const Message& /*message*/) {}
  // Called just before the receiver of `hop` handles the message. For a RowMessage, a call for
  // each of its single messages follows.
  virtual void OnDeliver(const Hop& /*hop*/, const Message& /*message*/) {}
  // Called when the node's replica of the shard begins to use the configuration for quorums.
  virtual void OnMembers(NodeId /*node*/, ShardId /*shard*/, const Configuration& /*members*/) {}
  // Called when the node's replica learns that `value` is chosen at `entry` of the object.
  virtual void OnChosen(NodeId /*node*/, std::string_view /*object*/, EntryId /*entry*/,
                        const Value& /*value*/) {}
  // Called when the node's engine drops elements of the object, or its log releases entries of it.
  virtual void OnDiscard(NodeId /*node*/, std::string_view /*object*/) {}
  // Called when a client's request arrives at the node. `ticket` identifies it among the open
  // requests of that process and shard. OnResult follows, unless the process ends first.
  virtual void OnRequest(NodeId /*node*/, uint64_t /*ticket*/, const Request& /*request*/) {}
  virtual void OnResult(NodeId /*node*/, uint64_t /*ticket*/, std::string_view /*object*/,
                        const Result& /*result*/) {}
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_MONITOR_H_
