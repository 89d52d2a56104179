#include "sim/store/oracles/votes_remembered.h"

#include <string>

namespace paxosstore::sim {
namespace {

// Returns true if `state` is at a later entry than `vote`, or has at least its promised and
// accepted ballots at the same entry.
bool Includes(const ShownVote& state, const ShownVote& vote) {
  if (state.entry != vote.entry) return state.entry > vote.entry;
  return state.promised >= vote.promised && state.accepted >= vote.accepted;
}

std::string VoteInWords(const ShownVote& vote) {
  return "m=" + ToString(vote.promised) + " n=" + ToString(vote.accepted) + " at entry " +
         ToString(vote.entry);
}

}  // namespace

void VotesRemembered::OnShown(NodeId node, ObjectClaims& object, const ShownVote& state) {
  OnVotes(node, object, state);
  ShownVote& shown = object.replicas[node].shown;
  if (!Includes(state, shown)) {
    book_->Fail(kName, node,
                "shows " + VoteInWords(state) + " of " + book_->TrackOf(object).name +
                    ", but has shown " + VoteInWords(shown));
  }
  if (!state.promised.IsNone() && !Includes(shown, state)) shown = state;
}

void VotesRemembered::OnVotes(NodeId node, ObjectClaims& object, const ShownVote& state) {
  std::optional<ReplicaClaims::Votes>& to_recover = object.replicas[node].to_recover;
  if (!to_recover.has_value()) return;
  if (!book_->Of(node).has_rejoined) {
    book_->Fail(kName, node,
                "vouches for its state of " + book_->TrackOf(object).name +
                    ", but has lost its votes and has not rejoined");
  }
  CheckRecovered(node, object, state);
  if (book_->Of(node).generations.knows_all) return to_recover.reset();
  // OnKnowsAll still has to see that the votes which the replica has recovered are durable.
  for (auto& [other, vote] : *to_recover) {
    if (!Includes(state, vote)) vote = {};
  }
}

void VotesRemembered::CheckRecovered(NodeId node, const ObjectClaims& object,
                                     const ShownVote& state) {
  const ObjectTrack& track = book_->TrackOf(object);
  const ConfigurationId configuration = book_->Of(node).counts_by;
  if (!IsHolder(track.members, configuration, node)) return;
  NodeMask witnesses = NodeMask().set().reset(IndexOf(node));
  std::string missed;
  for (const auto& [other, vote] : *object.replicas.at(node).to_recover) {
    if (Includes(state, vote)) continue;
    witnesses.reset(IndexOf(other));
    missed += "; node " + ToString(other) + " had shown " + VoteInWords(vote);
  }
  if (missed.empty() || HasQuorum(track.members, configuration, witnesses)) return;
  book_->Fail(kName, node,
              "has lost its votes on " + track.name + ", and continues with " + VoteInWords(state) +
                  missed);
}

void VotesRemembered::OnForgotten(NodeId node, ObjectClaims& object) {
  object.replicas[node].shown = {};
  object.replicas[node].unanimous_vote = {};
  for (auto& [other, replica] : object.replicas) {
    if (replica.to_recover.has_value()) replica.to_recover->erase(node);
  }
}

void VotesRemembered::OnStartedWithout(NodeId node, ObjectClaims& object) {
  OnForgotten(node, object);
  ReplicaClaims::Votes votes;
  for (const auto& [other, replica] : object.replicas) {
    if (replica.shown.entry != EntryId()) votes[other] = replica.shown;
  }
  object.replicas[node].to_recover = std::move(votes);
}

void VotesRemembered::OnKnowsAll(NodeId node) {
  for (ObjectClaims& object : book_->objects()) {
    const ObjectTrack& track = book_->TrackOf(object);
    const ObjectTrack* const inherited = book_->ledger().DefaultOf(track.slot);
    const bool is_recorded = track.nodes[IndexOf(node)].recorded ||
                             (inherited != nullptr && inherited->nodes[IndexOf(node)].recorded);
    if (is_recorded || !object.replicas[node].to_recover.has_value()) continue;
    CheckRecovered(node, object, ShownVote{EntryId(1)});
    object.replicas[node].to_recover.reset();
  }
}

}  // namespace paxosstore::sim
