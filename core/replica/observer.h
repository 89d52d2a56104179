// The shard calls this interface for observers: the simulator's oracles and traces, the node's
// counters. Observing changes nothing.
#ifndef PAXOSSTORE_CORE_REPLICA_OBSERVER_H_
#define PAXOSSTORE_CORE_REPLICA_OBSERVER_H_

#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/paxos/acceptor_state.h"

namespace paxosstore {

namespace model {
struct ObjectState;
struct Reply;
}  // namespace model
struct Request;

class ShardObserver {
 public:
  virtual ~ShardObserver() = default;
  // This replica is about to evaluate commands on `state`, or to remove its expired keys. The state
  // has the time that the evaluation goes by.
  virtual void OnEvaluating(std::string_view /*object*/, const model::ObjectState& /*state*/) {}
  // This replica is about to propose `value`. It is called for each request in the value, in the
  // order of their evaluation. The request gets `replies` if the value is chosen.
  virtual void OnProposing(const Value& /*value*/, const Request& /*request*/,
                           const std::vector<model::Reply>& /*replies*/) {}
  // This replica has learnt that `value` is chosen at `entry`.
  virtual void OnChosen(std::string_view object, EntryId entry, const Value& value) = 0;
  // The acceptor state of `entry` has changed in memory (not durable yet).
  virtual void OnState(std::string_view object, EntryId entry, const AcceptorState& state) = 0;
  // This replica has forgotten its votes on the object. It knows only that this entry is chosen.
  virtual void OnRecovering(std::string_view object, EntryId chosen) = 0;
  // All others have discarded what this replica had said about the objects that are now recovering.
  virtual void OnAnnounced() = 0;
  // The engine had other elements of the object, as of `entry`, than a majority. They are now
  // dropped and copied from the others.
  virtual void OnElementsDiffer(std::string_view object, EntryId entry) = 0;
  // The engine now drops the object's elements.
  virtual void OnElementsDropped(std::string_view object) = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBSERVER_H_
