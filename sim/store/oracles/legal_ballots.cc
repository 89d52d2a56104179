#include "sim/store/oracles/legal_ballots.h"

#include <algorithm>
#include <string>

namespace paxosstore::sim {

void LegalBallots::OnAttempt(NodeId node, ObjectClaims& object, EntryId entry, Ballot ballot,
                             const Value* previous) {
  const char* const why = ballot.IsOrdinary()    ? CheckOrdinary(node, object, ballot)
                          : ballot.IsUnanimous() ? CheckUnanimous(node, ballot)
                                                 : CheckFast(node, object, entry, previous);
  object.replicas[node].attempted = entry;
  if (why == nullptr) return;
  book_->Fail(kName, node,
              "uses ballot " + ToString(ballot) + " for " + book_->TrackOf(object).name +
                  " entry " + ToString(entry) + ", but " + why);
}

const char* LegalBallots::CheckFast(NodeId node, ObjectClaims& object, EntryId entry,
                                    const Value* previous) {
  if (previous == nullptr || previous->skips()) {
    const Placement& placement = book_->placement();
    const NodeId owner = placement.PreferredReplica(book_->TrackOf(object).name,
                                                    placement.InitialMembersOf(book_->shard()));
    return node == owner ? nullptr : "the unwritten object belongs to another replica";
  }
  if (previous->id.proposer != node) return "another replica proposed the entry before";
  if (object.replicas[node].attempted.Next() == entry) return nullptr;
  return "it cannot know whether it has used that ballot before";
}

const char* LegalBallots::CheckUnanimous(NodeId node, Ballot ballot) {
  const uint64_t life = book_->Of(node).life;
  const auto first = used_[IndexOf(node)].life_of_unanimous.try_emplace(ballot, life).first;
  return first->second == life ? nullptr : "it used that ballot in an earlier incarnation";
}

const char* LegalBallots::CheckOrdinary(NodeId node, const ObjectClaims& object, Ballot ballot) {
  const MembersTrack& members = book_->TrackOf(object).members;
  ConfigurationId held_since = book_->Of(node).counts_by;
  std::map<ConfigurationId, uint64_t>& highest = used_[IndexOf(node)].highest_round;
  highest[held_since] = std::max(highest[held_since], ballot.round);
  while (held_since != ConfigurationId() && IsHolder(members, held_since.Previous(), node))
    held_since = held_since.Previous();
  const bool is_above = std::ranges::all_of(highest, [&](const auto& used) {
    return used.first >= held_since || used.second < ballot.round;
  });
  return is_above ? nullptr : "it had reached that round before it got the object";
}

void LegalBallots::OnState(NodeId node, ObjectClaims& object, EntryId entry,
                           const AcceptorState& state) {
  // Check only new votes. Only a new vote makes the accepted and the promised ballot equal.
  if (state.accepted.IsNone() || state.accepted != state.promised) return;
  const auto fail = [&](const std::string& why) {
    book_->Fail(kName, node,
                "votes at ballot " + ToString(state.accepted) + " for " +
                    book_->TrackOf(object).name + " entry " + ToString(entry) + ", but " + why);
  };
  EntryId& unanimous_vote = object.replicas[node].unanimous_vote;
  if (unanimous_vote == entry && !state.accepted.IsOrdinary())
    fail("has voted at a unanimous ballot there");
  unanimous_vote = state.accepted.IsUnanimous() ? entry : EntryId();
  const ConfigurationId configuration = book_->Of(node).counts_by;
  if (state.accepted.IsUnanimous() && ConfigurationOf(state.accepted) != configuration)
    fail("uses configuration " + ToString(configuration));
}

}  // namespace paxosstore::sim
