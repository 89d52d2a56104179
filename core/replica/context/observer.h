// The shard calls this interface for observers: the simulator's checks and traces, the node's
// counters. An observer does not affect the shard.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_OBSERVER_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_OBSERVER_H_

#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/paxos/acceptor_state.h"
#include "core/paxoslog/configuration.h"
#include "core/paxoslog/generations.h"

namespace paxosstore {

namespace model {
struct ObjectState;
struct Reply;
}  // namespace model
struct Request;

class ShardObserver {
 public:
  virtual ~ShardObserver() = default;
  // This replica is about to evaluate commands on `state`, or to remove its expired keys. `state`
  // carries the time that the evaluation uses.
  virtual void OnEvaluating(std::string_view /*object*/, const model::ObjectState& /*state*/) {}
  // This replica is about to propose `value`. The method is called for each request in the value,
  // in the order of their evaluation. The request gets `replies` if the value is chosen.
  virtual void OnProposing(const Value& /*value*/, const Request& /*request*/,
                           const std::vector<model::Reply>& /*replies*/) {}
  // This replica has learnt that `value` is chosen at `entry`.
  virtual void OnChosen(std::string_view object, EntryId entry, const Value& value) = 0;
  // Called when this replica's Paxos acceptor state for the object's `entry` has changed in memory.
  // The new `state` is not durable yet.
  virtual void OnState(std::string_view object, EntryId entry, const AcceptorState& state) = 0;
  // This replica may have forgotten its votes on the object. It knows only that entry `chosen` is
  // chosen.
  virtual void OnRecovering(std::string_view object, EntryId chosen) = 0;
  // This replica has finished announcing a loss of data: all other replicas have discarded its
  // earlier messages about the objects whose votes it may have forgotten.
  virtual void OnAnnounced() = 0;
  // The object's data in the storage engine, as of log entry `entry`, differed from that of a
  // majority. It is now dropped and copied from the other replicas.
  virtual void OnElementsDiffer(std::string_view object, EntryId entry) = 0;
  // The storage engine is about to drop all of the object's data (its elements).
  virtual void OnElementsDropped(std::string_view object) = 0;

  // --- Protocol decisions, reported as the replica makes them. An observer may ignore them.

  // Called when the replica begins a Paxos attempt at a log entry with the given ballot. `previous`
  // is the value chosen at the entry before, or null if there is none.
  virtual void OnBallot(std::string_view /*object*/, EntryId /*entry*/, Ballot /*ballot*/,
                        const Value* /*previous*/) {}
  // Called when a consistent read of the object begins. `round` is the id of its queries.
  virtual void OnReadBegun(std::string_view /*object*/, uint64_t /*round*/) {}
  // Called when a consistent read ends: a quorum has confirmed that `version` is the object's
  // newest log entry.
  virtual void OnReadEnded(std::string_view /*object*/, EntryId /*version*/) {}
  // Called when the replica begins to write `generations`, its record of data losses and
  // membership, to disk. The record says whether it has announced its last loss, whether it knows
  // which objects exist, and for which configuration it has finished its state transfer.
  virtual void OnGenerations(const Generations& /*generations*/) {}
  // Called when the replica proposes `next` as the shard's next membership configuration.
  virtual void OnChangeProposed(const Configuration& /*next*/) {}
  // The replica begins to remove its copy of an object whose slot has moved to other nodes.
  virtual void OnLeftoverRemoved(std::string_view /*object*/) {}
  // The operator has told the replica to accept a possible loss of data (Shard::Recover).
  virtual void OnLossAccepted() {}
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_OBSERVER_H_
