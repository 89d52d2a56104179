// Oracle "ballots are legal". Two values at one ballot, or two chosen values, need a rare
// coincidence. This oracle checks the rules that exclude them, at every attempt and every vote.
//
// - Only the owner of an entry uses the fast path. That is the replica whose own attempt won the
//   entry before, since its last start. An unwritten object belongs to its preferred replica among
//   the initial members.
// - A unanimous ballot is sent before it is durable, so it belongs to one incarnation of its
//   proposer.
// - A replica that gets an object may have held and removed it before. So its rounds are above all
//   that it used before it got the object. It cannot know which those were, so it skips the
//   billion rounds that belong to each earlier configuration.
// - A replica votes at a unanimous ballot only in the configuration that the ballot names, and
//   gives that vote up only for an ordinary ballot.
#include <algorithm>
#include <map>

#include "sim/store/oracles/observed_cluster.h"
#include "sim/store/oracles/preferred_replica.h"

namespace paxosstore::sim {
namespace {

class LegalBallots final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  using Oracle::Oracle;

  void OnBallot(ObservedReplica& self, ObjectClaims& object, EntryId entry, Ballot ballot,
                const Value* previous) override {
    tally().Judged();
    const char* const why = ballot.IsOrdinary()    ? CheckOrdinary(self, object, ballot)
                            : ballot.IsUnanimous() ? CheckUnanimous(self, ballot)
                                                   : CheckFast(self, object, entry, previous);
    object.replicas[self.node()].attempted = entry;
    if (why == nullptr) return;
    Fail(self, "uses ballot " + ToString(ballot) + " for " + self.book().TrackOf(object).name +
                   " entry " + ToString(entry) + ", but " + why);
  }

  void OnState(NodeId node, const ObjectTrack& object, EntryId entry,
               const AcceptorState& state) override {
    // Check only new votes. Only a new vote makes the accepted and the promised ballot equal.
    if (state.accepted.IsNone() || state.accepted != state.promised) return;
    ObservedReplica& self = cluster().replica(node, object);
    if (!JudgesClaimOf(self)) return;
    const auto fail = [&](const std::string& why) {
      Fail(self, "votes at ballot " + ToString(state.accepted) + " for " + object.name + " entry " +
                     ToString(entry) + ", but " + why);
    };
    EntryId& unanimous_vote = self.book().Of(object).replicas[node].unanimous_vote;
    if (unanimous_vote == entry && !state.accepted.IsOrdinary())
      fail("has voted at a unanimous ballot there");
    unanimous_vote = state.accepted.IsUnanimous() ? entry : EntryId();
    const ConfigurationId configuration = self.claims().counts_by;
    if (state.accepted.IsUnanimous() && ConfigurationOf(state.accepted) != configuration)
      fail("uses configuration " + ToString(configuration));
  }

  void OnOpened(ObservedReplica& self) override {
    if (self.claims().may_have_forgotten) used_[self] = {};
  }

  void OnNewReplica(ObservedReplica& self) override { used_[self].life_of_unanimous.clear(); }

 private:
  struct Used {
    std::map<Ballot, uint64_t> life_of_unanimous;
    std::map<ConfigurationId, uint64_t> highest_round;
  };

  // Each of these three functions checks one kind of ballot (fast path, unanimous, ordinary). It
  // returns why the replica must not use the ballot, or null if the ballot is legal.
  const char* CheckFast(ObservedReplica& self, ObjectClaims& object, EntryId entry,
                        const Value* previous) {
    if (previous == nullptr || previous->skips()) {
      const Placement& placement = self.book().placement();
      const NodeId owner = ExpectedPreferredReplica(self.book().TrackOf(object).name,
                                                    placement.InitialMembersOf(self.book().shard()),
                                                    placement.shards());
      return self.node() == owner ? nullptr : "the unwritten object belongs to another replica";
    }
    if (previous->id.proposer != self.node()) return "another replica proposed the entry before";
    if (object.replicas[self.node()].attempted.Next() == entry) return nullptr;
    return "it cannot know whether it has used that ballot before";
  }

  const char* CheckUnanimous(ObservedReplica& self, Ballot ballot) {
    const uint64_t life = self.claims().life;
    const auto first = used_[self].life_of_unanimous.try_emplace(ballot, life).first;
    return first->second == life ? nullptr : "it used that ballot in an earlier incarnation";
  }

  const char* CheckOrdinary(ObservedReplica& self, const ObjectClaims& object, Ballot ballot) {
    const MembersTrack& members = self.book().TrackOf(object).members;
    ConfigurationId held_since = self.claims().counts_by;
    std::map<ConfigurationId, uint64_t>& highest = used_[self].highest_round;
    highest[held_since] = std::max(highest[held_since], ballot.round);
    while (held_since != ConfigurationId() && IsHolder(members, held_since.Previous(), self.node()))
      held_since = held_since.Previous();
    if (self.DiskIsSound() && ballot.round <= held_since.value() * uint64_t{1'000'000'000})
      return "that round belongs to a configuration from before it got the object";
    const bool is_above = std::ranges::all_of(highest, [&](const auto& used) {
      return used.first >= held_since || used.second < ballot.round;
    });
    return is_above ? nullptr : "it had reached that round before it got the object";
  }

  PerReplica<Used> used_;
};
STORE_ORACLE(LegalBallots, "ballots are legal",
             "Only the owner of an entry uses the fast path, and no replica uses a ballot that it "
             "may have used and forgotten.");

}  // namespace
}  // namespace paxosstore::sim
