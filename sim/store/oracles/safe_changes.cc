// Oracle "changes of members are safe". It works out by itself which slots a change concerns. A
// replica has "taken over" when it has finished its state transfer after a change.
//
// - A change is proposed only if all quorums before and after it overlap, a quorum has taken over
//   since the previous change of these slots, and a quorum of the new holders has said that it
//   votes.
// - A replica has taken over only when a quorum has listed the objects, and its disk holds what the
//   earlier members decided: the entries, their elements, and the promises of a quorum.
// - A replica deletes what it has given away only when a quorum has taken over since.
#include <algorithm>

#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

// Returns the last configuration up to `id` that changed the holders or the handover; 0 if none
// did.
ConfigurationId LastChange(const MembersTrack& members, ConfigurationId id) {
  for (; id != ConfigurationId(); id = id.Previous()) {
    const size_t at = id.value();
    if (members.configurations[at] != members.configurations[at - 1]) break;
    if (members.handovers[at] != members.handovers[at - 1]) break;
  }
  return id;
}

// Returns true if every quorum of configuration `id` overlaps every quorum of the next one. It
// tries each subset of the replicas against the nodes outside that subset.
bool OverlapsWithNext(const MembersTrack& members, ConfigurationId id) {
  const std::vector<NodeId>& holders = members.configurations[id.value()];
  for (uint32_t subset = 0; subset < 1u << holders.size(); ++subset) {
    NodeMask nodes;
    for (size_t i = 0; i < holders.size(); ++i) nodes[IndexOf(holders[i])] = (subset >> i & 1) != 0;
    if (HasQuorum(members, id, nodes) && HasQuorum(members, id.Next(), ~nodes)) return false;
  }
  return true;
}

class SafeChanges final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  using Oracle::Oracle;

  void OnChangeProposed(ObservedReplica& self, const Configuration& next) override {
    tally().Judged();
    const auto fail = [&](const char* why) {
      Fail(self, std::string("proposes a configuration, but ") + why + ": " + ToString(next));
    };
    const ConfigurationId now = self.claims().counts_by;
    if (next.id != now.Next()) return fail("that does not follow its own configuration");
    const NodeMask voters = NodeMask(self.claims().told_voting_by).set(IndexOf(self.node()));
    for (const MembersTrack& members : self.book().HistoriesUpTo(now, &next)) {
      if (LastChange(members, next.id) != next.id) continue;
      if (!OverlapsWithNext(members, now)) fail("an old and a new quorum have no node in common");
      if (!HasQuorum(members, now, TakenOverSince(self, LastChange(members, now))))
        fail("no quorum has taken over since the previous change");
      if (!HasQuorum(members, next.id, voters)) fail("no new quorum has told it that it votes");
    }
  }

  void OnTakenOver(ObservedReplica& self, ConfigurationId before) override {
    tally().Judged();
    const ConfigurationId now = self.claims().counts_by;
    const auto is_due = [&](const MembersTrack& members) {
      return IsHolder(members, now, self.node()) && LastChange(members, now) > before;
    };
    const auto fail = [&](const std::string& why) {
      Fail(self, "has taken over in configuration " + ToString(now) + ", but " + why);
    };
    for (ObjectClaims& object : self.book().objects()) {
      const ObjectTrack& track = self.book().TrackOf(object);
      if (!is_due(track.members) || track.exemption != nullptr) continue;
      const std::string missing = FindMissing(self, object, LastChange(track.members, now));
      if (!missing.empty()) fail("its disk lacks " + missing + " of " + track.name);
    }
    for (const MembersTrack& members : self.book().HistoriesUpTo(now)) {
      if (is_due(members) && !self.claims().listed.HaveQuorum(members, now, self.node()))
        fail("no quorum has listed its objects");
    }
  }

  void OnDeletes(ObservedReplica& self, const MembersTrack& members,
                 const std::string& what) override {
    if (!JudgesClaimOf(self)) return;
    ConfigurationId left_in = self.claims().counts_by;
    if (IsHolder(members, left_in, self.node()))
      return Fail(self, "deletes " + what + ", which it still holds");
    while (left_in != ConfigurationId() && !IsHolder(members, left_in.Previous(), self.node()))
      left_in = left_in.Previous();
    const NodeMask taken_over = TakenOverSince(self, left_in);
    for (ConfigurationId id = left_in; id.value() < members.configurations.size(); id = id.Next()) {
      if (HasQuorum(members, id, taken_over)) return;
    }
    Fail(self, "deletes " + what + ", but no quorum has taken over since configuration " +
                   ToString(left_in));
  }

 private:
  // Returns the nodes that have announced the end of their state transfer in `configuration` or
  // later.
  NodeMask TakenOverSince(ObservedReplica& self, ConfigurationId configuration) {
    NodeMask nodes;
    for (uint32_t i = 0; i < self.book().ledger().nodes(); ++i)
      nodes[i] = self.book().Of(NodeId(i + 1)).taken_over >= configuration;
    return nodes;
  }

  // Describes what the disk of the replica lacks of the object's state from before configuration
  // `changed_in`. Returns an empty string if it lacks nothing.
  std::string FindMissing(ObservedReplica& self, ObjectClaims& object, ConfigurationId changed_in) {
    const ObjectTrack& track = self.book().TrackOf(object);
    const EntryId held(track.nodes[IndexOf(self.node())].held_chosen);
    EntryId decided;
    for (const auto& [configuration, entry] : object.learnt_in) {
      if (configuration < changed_in) decided = std::max(decided, entry);
    }
    if (held < decided) return "entry " + ToString(decided);
    // The remaining checks allow for disk damage that has destroyed the data again, and for a later
    // entry that has replaced the elements.
    const bool may_be_damaged = !self.KeepsWrites() || self.disk().errors_given() > 0;
    if (!contents_.JudgedUnless(may_be_damaged, "the disk has damaged files or errors")) return "";
    if (object.has_elements && object.learnt == decided &&
        object.replicas[self.node()].durable_elements < decided &&
        self.FlushedElements(track.name) < decided) {
      return "the elements at entry " + ToString(decided);
    }
    const Ballot own = held.value() < track.entries.size()
                           ? track.entries[held.value()].durable_promise[IndexOf(self.node())]
                           : Ballot();
    NodeMask promised_more;
    for (const auto& [other, replica] : object.replicas) {
      const ShownVote& vote = replica.shown;
      promised_more[IndexOf(other)] =
          vote.shown_in < changed_in && vote.entry == held.Next() && vote.promised > own;
    }
    if (!HasQuorum(track.members, changed_in.Previous(), promised_more)) return "";
    return "the promise of a quorum at entry " + ToString(held.Next());
  }

  Tally& contents_ = tally("elements and promises");
};
STORE_ORACLE(SafeChanges, "changes of members are safe",
             "Quorums before and after a change overlap. The next change and every deletion wait "
             "until a quorum durably holds what the earlier members decided.");

}  // namespace
}  // namespace paxosstore::sim
