// Oracle "votes are remembered". It checks what a replica says about its own state of an object,
// including the short answer "unchanged".
//
// - The state is at least what the replica has shown before, unless it has lost that and knows it.
// - After such a loss it shows no state before it has rejoined. Its state then includes what a
//   quorum without itself had shown before the loss. Every decision that counted a forgotten vote
//   is known to some member of that quorum.
#include "sim/store/oracles/observed_cluster.h"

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

class VotesRemembered final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  using Oracle::Oracle;

  void OnOpened(ObservedReplica& self) override {
    if (self.is_guest()) return;
    tally("across restarts")
        .JudgedUnless(self.claims().may_have_forgotten, "the disk may have lost data unnoticed");
  }

  void OnShownVote(const Hop& hop, ObjectClaims& object, const ShownVote& state,
                   std::optional<uint64_t>) override {
    ObservedReplica& self = cluster().replica(hop.from, hop.shard);
    if (!JudgesClaimOf(self)) return;
    CheckMayVote(self, object, state);
    ShownVote& shown = object.replicas[self.node()].shown;
    if (!Includes(state, shown)) {
      Fail(self, "shows " + VoteInWords(state) + " of " + self.book().TrackOf(object).name +
                     ", but has shown " + VoteInWords(shown));
    }
    if (!state.promised.IsNone() && !Includes(shown, state)) shown = state;
  }

  void OnState(NodeId node, const ObjectTrack& object, EntryId entry,
               const AcceptorState& state) override {
    ObservedReplica& self = cluster().replica(node, object);
    if (!JudgesClaimOf(self)) return;
    CheckMayVote(self, self.book().Of(object), {entry, state.promised, state.accepted});
  }

  // The replica claims to have no votes to recover on the objects for which its disk has no record.
  void OnKnowsAll(ObservedReplica& self) override {
    for (ObjectClaims& object : self.book().objects()) {
      const ObjectTrack& track = self.book().TrackOf(object);
      const ObjectTrack* const inherited = self.book().ledger().DefaultOf(track.slot);
      const bool is_recorded =
          track.nodes[IndexOf(self.node())].recorded ||
          (inherited != nullptr && inherited->nodes[IndexOf(self.node())].recorded);
      if (is_recorded || !object.replicas[self.node()].to_recover.has_value()) continue;
      if (track.exemption == nullptr) CheckRecovered(self, object, ShownVote{EntryId(1)});
      object.replicas[self.node()].to_recover.reset();
    }
  }

 private:
  // A replica that had lost its votes must have rejoined, and have recovered them from a quorum.
  void CheckMayVote(ObservedReplica& self, ObjectClaims& object, const ShownVote& state) {
    std::optional<ReplicaClaims::Votes>& to_recover = object.replicas[self.node()].to_recover;
    if (!to_recover.has_value()) return;
    if (!self.claims().has_rejoined) {
      Fail(self, "vouches for its state of " + self.book().TrackOf(object).name +
                     ", but has lost its votes and has not rejoined");
    }
    CheckRecovered(self, object, state);
    if (self.claims().generations.knows_all) return to_recover.reset();
    // OnKnowsAll still has to see that the votes which the replica has recovered are durable.
    for (auto& [other, vote] : *to_recover) {
      if (!Includes(state, vote)) vote = {};
    }
  }

  void CheckRecovered(ObservedReplica& self, const ObjectClaims& object, const ShownVote& state) {
    const ObjectTrack& track = self.book().TrackOf(object);
    const ConfigurationId configuration = self.claims().counts_by;
    if (!IsHolder(track.members, configuration, self.node())) return;
    NodeMask witnesses = NodeMask().set().reset(IndexOf(self.node()));
    std::string missed;
    for (const auto& [other, vote] : *object.replicas.at(self.node()).to_recover) {
      if (Includes(state, vote)) continue;
      witnesses.reset(IndexOf(other));
      missed += "; node " + ToString(other) + " had shown " + VoteInWords(vote);
    }
    if (missed.empty() || HasQuorum(track.members, configuration, witnesses)) return;
    Fail(self, "has lost its votes on " + track.name + ", and continues with " +
                   VoteInWords(state) + missed);
  }
};
STORE_ORACLE(VotesRemembered, "votes are remembered",
             "What a replica says about an object includes what it has shown before. After a loss "
             "it says nothing until it has recovered what the others had shown.");

}  // namespace
}  // namespace paxosstore::sim
