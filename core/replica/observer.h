// The shard calls this interface for observers: the simulator's oracles and traces, the node's
// counters. Observing changes nothing.
#ifndef PAXOSSTORE_CORE_REPLICA_OBSERVER_H_
#define PAXOSSTORE_CORE_REPLICA_OBSERVER_H_

#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/paxos/acceptor_state.h"
#include "core/paxoslog/generations.h"
#include "core/paxoslog/object_log.h"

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

  // --- Claims, reported at the moment when the replica makes them. An observer may ignore them.

  // The replica begins an attempt at `entry` with this ballot. `previous` is the value chosen at
  // the entry before, or null if there is none.
  virtual void OnBallot(std::string_view /*object*/, EntryId /*entry*/, Ballot /*ballot*/,
                        const Value* /*previous*/) {}
  // A consistent read begins. Its queries carry the number `round`.
  virtual void OnReadBegun(std::string_view /*object*/, uint64_t /*round*/) {}
  // The read ends: a quorum has confirmed that `version` is the newest entry.
  virtual void OnReadEnded(std::string_view /*object*/, EntryId /*version*/) {}
  // The replica begins to write these to its disk. They say whether it has rejoined, whether it
  // knows all objects, and in which configuration it has taken them over.
  virtual void OnGenerations(const Generations& /*generations*/) {}
  // The replica proposes this configuration as the successor of its current one.
  virtual void OnChangeProposed(const Configuration& /*next*/) {}
  // The replica begins to remove an object that it has given away.
  virtual void OnLeftoverRemoved(std::string_view /*object*/) {}
  // The operator has told the replica to accept a possible loss of data (Shard::Recover).
  virtual void OnLossAccepted() {}
};

// Reports a record of `object` that is about to be written: the new acceptor state, and the ballot
// if the record begins an attempt. `log` is the object's log.
void ObserveWrite(ShardObserver& observer, std::string_view object, const ObjectLog& log,
                  const Effects::Write& write);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBSERVER_H_
