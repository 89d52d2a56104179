// Oracle "votes are remembered". It checks what a replica says about its own state of an object,
// including the short answer "unchanged".
//
// - The state is at least what the replica has shown before, unless it has lost that and knows it.
// - After such a loss it shows no state before it has rejoined. Its state then includes what a
//   quorum without itself had shown before the loss. Every decision that counted a forgotten vote
//   is known to some member of that quorum.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_VOTES_REMEMBERED_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_VOTES_REMEMBERED_H_

#include "sim/store/oracles/claim_book.h"

namespace paxosstore::sim {

class VotesRemembered {
 public:
  static constexpr char kName[] = "votes are remembered";

  explicit VotesRemembered(ClaimBook* book) : book_(book) {}

  // Reports that `node` sends `state` as its complete acceptor state of the object. Fails if that
  // is less than it has sent before.
  void OnShown(NodeId node, ObjectClaims& object, const ShownVote& state);
  // Reports that `node` acts as an acceptor with `state`, which may not be durable yet. If the node
  // had lost its votes, checks that it has rejoined and has recovered them from a quorum.
  void OnVotes(NodeId node, ObjectClaims& object, const ShownVote& state);
  // Erases the recorded votes of `node` on the object, because the node knows that it has lost
  // them.
  void OnForgotten(NodeId node, ObjectClaims& object);
  // Reports that `node` has found at its start that it has lost its votes on the object. Records
  // the votes of the other replicas, which it has to recover.
  void OnStartedWithout(NodeId node, ObjectClaims& object);
  // Checks the claim of `node` that it has no votes to recover on the objects for which its disk
  // has no record.
  void OnKnowsAll(NodeId node);

 private:
  void CheckRecovered(NodeId node, const ObjectClaims& object, const ShownVote& state);

  ClaimBook* const book_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_VOTES_REMEMBERED_H_
