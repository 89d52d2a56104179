// Oracle "promises monotone": for each node and object, the entry and its promised and accepted
// ballots never decrease, in memory, on the platter and across restarts. A node accepts only at the
// ballot that it has just promised.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROMISES_MONOTONE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROMISES_MONOTONE_H_

#include "sim/store/oracles/judge.h"
#include "sim/store/oracles/ledger.h"

namespace paxosstore::sim {

class PromisesMonotone {
 public:
  static constexpr char kName[] = "promises monotone";

  explicit PromisesMonotone(Judge* judge) : judge_(judge) {}

  // The acceptor state in the memory of `node` has changed to `state`.
  void OnMemory(ObjectTrack& object, EntryId entry, NodeId node, const AcceptorState& state);
  // `node` has learnt that `entry` is chosen.
  void OnChosen(ObjectTrack& object, EntryId entry, NodeId node);
  // A record with a higher promise for `entry` has become durable on `node`.
  void OnDurablePromise(const ObjectTrack& object, EntryId entry, EntryTrack& track, NodeId node,
                        Ballot promised);
  // An accept has become durable on `node`. Call this before the ledger marks the accept.
  void OnDurableAccept(const ObjectTrack& object, EntryId entry, const EntryTrack& track,
                       NodeId node, Ballot accepted);
  // `node` has restarted with this state, which must include everything that its platter held.
  void OnRecovered(ObjectTrack& object, NodeId node, EntryId chosen, const AcceptorState& pending);
  // `node` has restarted at version `chosen`, and knows that it may have forgotten its votes.
  void OnRecovering(ObjectTrack& object, NodeId node, EntryId chosen);

 private:
  void Fail(const ObjectTrack& object, EntryId entry, NodeId node, std::string what);

  Judge* const judge_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROMISES_MONOTONE_H_
