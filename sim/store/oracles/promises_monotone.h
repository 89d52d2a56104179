// Oracle "promises monotone": for each node and object, the entry and its promised and accepted
// ballots never decrease, in memory, on the platter and across restarts. A node accepts only at the
// ballot that it has just promised.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROMISES_MONOTONE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROMISES_MONOTONE_H_

#include <paxsim/judge.h>

#include "sim/store/library.h"
#include "sim/store/oracles/ledger.h"

namespace paxosstore::sim {

class PromisesMonotone {
 public:
  static constexpr char kName[] = "promises monotone";

  explicit PromisesMonotone(Judge* judge) : judge_(judge) {}

  // Reports that the acceptor state of `entry` in the memory of `node` has changed to `state`.
  // Fails if the entry or a ballot has decreased.
  void OnMemory(ObjectTrack& object, EntryId entry, NodeId node, const AcceptorState& state);
  // Reports that `node` has learnt that `entry` is chosen. Fails unless the entry is newer than the
  // last one that the node learnt.
  void OnChosen(ObjectTrack& object, EntryId entry, NodeId node);
  // Records that the promise `promised` for `entry` has become durable on `node`. Fails if it is
  // lower than the node's previous durable promise.
  void OnDurablePromise(const ObjectTrack& object, EntryId entry, EntryTrack& track, NodeId node,
                        Ballot promised);
  // Checks that the ballot `accepted`, which has become durable on `node`, is not lower than its
  // earlier durable accepts. Call this before the accept is recorded in `track`.
  void OnDurableAccept(const ObjectTrack& object, EntryId entry, const EntryTrack& track,
                       NodeId node, Ballot accepted);
  // Reports that `node` has restarted at version `chosen`, with `pending` as its acceptor state of
  // the next entry. Fails if that is less than the node had made durable.
  void OnRecovered(ObjectTrack& object, NodeId node, EntryId chosen, const AcceptorState& pending);
  // Resets the tracked state of `node` to version `chosen` without votes, because the node knows
  // that it may have lost its votes.
  void OnRecovering(ObjectTrack& object, NodeId node, EntryId chosen);

 private:
  void Fail(const ObjectTrack& object, EntryId entry, NodeId node, std::string what);

  Judge* const judge_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROMISES_MONOTONE_H_
