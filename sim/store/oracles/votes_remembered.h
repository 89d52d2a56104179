// Oracle "votes are remembered". It checks what a replica says about its own state of an object,
// including the short answer "unchanged".
//
// - The state is at least what the replica has shown before, unless it has lost that and knows it.
// - After such a loss it shows no state before it has rejoined. Its state then includes what a
//   quorum without itself had shown before the loss. Every decision that counted a forgotten vote
//   has a witness in that quorum.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_VOTES_REMEMBERED_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_VOTES_REMEMBERED_H_

#include "sim/store/oracles/claim_book.h"

namespace paxosstore::sim {

class VotesRemembered {
 public:
  static constexpr char kName[] = "votes are remembered";

  explicit VotesRemembered(ClaimBook* book) : book_(book) {}

  // `node` sends `state` as its complete state.
  void OnShown(NodeId node, ObjectClaims& object, const ShownVote& state);
  // `node` takes part in the object with `state`, which may not be durable yet.
  void OnVotes(NodeId node, ObjectClaims& object, const ShownVote& state);
  // `node` no longer has its votes, and knows that.
  void OnForgotten(NodeId node, ObjectClaims& object);
  // Like OnForgotten, for a loss that `node` detects when it starts.
  void OnStartedWithout(NodeId node, ObjectClaims& object);
  // `node` claims that it has never voted on an object for which its disk has no record.
  void OnKnowsAll(NodeId node);

 private:
  void CheckRecovered(NodeId node, const ObjectClaims& object, const ShownVote& state);

  ClaimBook* const book_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_VOTES_REMEMBERED_H_
