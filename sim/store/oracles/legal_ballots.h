// Oracle "ballots are legal". Two values at one ballot, or two chosen values, need a rare
// coincidence. This oracle checks the rules that exclude them, at every attempt and every vote.
//
// - Only the owner of an entry uses the fast path. That is the replica whose own attempt won the
//   entry before, in this life. An unwritten object belongs to its preferred replica among the
//   initial members.
// - A unanimous ballot is sent before it is durable, so it belongs to one life of its proposer.
// - A replica that gets an object may have held and removed it before. So its rounds are above all
//   that it used before it got the object.
// - A replica votes at a unanimous ballot only in the configuration that the ballot names, and
//   gives that vote up only for an ordinary ballot.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_LEGAL_BALLOTS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_LEGAL_BALLOTS_H_

#include <array>
#include <cstdint>
#include <map>

#include "sim/store/oracles/claim_book.h"

namespace paxosstore::sim {

class LegalBallots {
 public:
  static constexpr char kName[] = "ballots are legal";

  explicit LegalBallots(ClaimBook* book) : book_(book) {}

  // See ShardObserver::OnBallot.
  void OnAttempt(NodeId node, ObjectClaims& object, EntryId entry, Ballot ballot,
                 const Value* previous);
  // See ShardObserver::OnState.
  void OnState(NodeId node, ObjectClaims& object, EntryId entry, const AcceptorState& state);
  // `node` begins with an empty disk as a replica that has never taken part.
  void OnNewReplica(NodeId node) { used_[IndexOf(node)].life_of_unanimous.clear(); }

 private:
  struct Used {
    std::map<Ballot, uint64_t> life_of_unanimous;
    std::map<ConfigurationId, uint64_t> highest_round;
  };

  // These return why the ballot is illegal, or null if it is legal.
  const char* CheckFast(NodeId node, ObjectClaims& object, EntryId entry, const Value* previous);
  const char* CheckUnanimous(NodeId node, Ballot ballot);
  const char* CheckOrdinary(NodeId node, const ObjectClaims& object, Ballot ballot);

  ClaimBook* const book_;
  std::array<Used, kNodesMax> used_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_LEGAL_BALLOTS_H_
