// The time by which a shard expires keys and dates requests: the cluster's time
// (core/peers/cluster_time.h), as the clocks of this replica and of its neighbours give it.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_CLOCK_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_CLOCK_H_

#include <cstdint>

#include "core/cluster/held_groups.h"
#include "core/messages/message.h"
#include "core/model/object_state.h"
#include "core/peers/cluster_time.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

class ShardClock {
 public:
  ShardClock(const Clock* clock, const HeldGroups* groups) : clock_(clock), groups_(groups) {}

  // Records what the clock of `from` showed when it sent this heartbeat.
  void Receive(NodeId from, const Heartbeat& beat);
  // Returns a lower bound on the current wall clock time of `node`, or nullopt if it has reported
  // none.
  auto ClockOf(NodeId node) const { return time_.ClockOf(node, clock_->Now()); }
  // Returns the cluster's time in Unix milliseconds, or model::kNoTime while the replicas' clocks
  // do not agree on one.
  int64_t TimeOrNone() const;
  // Sets `state.stamp_ms` to the cluster's current time, and `state.margin_ms` to how far that may
  // be ahead of the true time. Commands use both to expire keys.
  void Stamp(model::ObjectState& state) const;

 private:
  const Clock* clock_;
  const HeldGroups* groups_;
  ClusterTime time_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_CLOCK_H_
