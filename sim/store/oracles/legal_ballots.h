// Oracle "ballots are legal". Two values at one ballot, or two chosen values, need a rare
// coincidence. This oracle checks the rules that exclude them, at every attempt and every vote.
//
// - Only the owner of an entry uses the fast path. That is the replica whose own attempt won the
//   entry before, since its last start. An unwritten object belongs to its preferred replica among
//   the initial members.
// - A unanimous ballot is sent before it is durable, so it belongs to one incarnation of its
//   proposer.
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

  // Checks that `node` may begin a Paxos attempt at `entry` with `ballot`. `previous` is the value
  // chosen at the entry before, or null if there is none.
  void OnAttempt(NodeId node, ObjectClaims& object, EntryId entry, Ballot ballot,
                 const Value* previous);
  // Checks the vote, if any, that `node` casts by changing its acceptor state of `entry` to
  // `state`.
  void OnState(NodeId node, ObjectClaims& object, EntryId entry, const AcceptorState& state);
  // Forgets the unanimous ballots that `node` has used, because it starts with an empty disk as a
  // new replica.
  void OnNewReplica(NodeId node) { used_[IndexOf(node)].life_of_unanimous.clear(); }

 private:
  struct Used {
    std::map<Ballot, uint64_t> life_of_unanimous;
    std::map<ConfigurationId, uint64_t> highest_round;
  };

  // Each of these three functions checks one kind of ballot (fast path, unanimous, ordinary). It
  // returns why `node` must not use the ballot, or null if the ballot is legal.
  const char* CheckFast(NodeId node, ObjectClaims& object, EntryId entry, const Value* previous);
  const char* CheckUnanimous(NodeId node, Ballot ballot);
  const char* CheckOrdinary(NodeId node, const ObjectClaims& object, Ballot ballot);

  ClaimBook* const book_;
  std::array<Used, kNodesMax> used_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_LEGAL_BALLOTS_H_
