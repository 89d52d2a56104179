// The interface of the oracles in sim/store/monitors. They follow the messages and requests of a
// whole cluster, and may ask the world about its nodes and its faults.
#ifndef PAXOSSTORE_SIM_STORE_WORLD_MONITOR_H_
#define PAXOSSTORE_SIM_STORE_WORLD_MONITOR_H_

#include <cstdint>
#include <string_view>

#include "core/messages/message.h"
#include "sim/store/oracles/traffic.h"

namespace paxosstore::sim {

// The world calls these functions inside the events of its nodes. A monitor must not draw random
// numbers, schedule events or change a node.
class Monitor {
 public:
  virtual ~Monitor() = default;

  // A new process of the node starts. It remembers nothing of the earlier one.
  virtual void OnStart(NodeId /*node*/) {}
  virtual void OnSend(const Hop& /*hop*/, const Message& /*message*/) {}
  // The receiver is about to handle the message.
  virtual void OnDeliver(const Hop& /*hop*/, const Message& /*message*/) {}
  // The replica begins to use this configuration for quorums.
  virtual void OnMembers(NodeId /*node*/, ShardId /*shard*/, const Configuration& /*members*/) {}
  // The replica has learnt that `value` is chosen at `entry`.
  virtual void OnChosen(NodeId /*node*/, std::string_view /*object*/, EntryId /*entry*/,
                        const Value& /*value*/) {}
  // A client's request arrives at the node. `ticket` identifies it among the open requests of that
  // process and shard. OnResult is not called if the process ends first.
  virtual void OnRequest(NodeId /*node*/, uint64_t /*ticket*/, const Request& /*request*/) {}
  virtual void OnResult(NodeId /*node*/, uint64_t /*ticket*/, std::string_view /*object*/,
                        const Result& /*result*/) {}
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORLD_MONITOR_H_
