// Oracle "reads have a quorum". A consistent read may end at version v only if
//
// - no replica had learnt a later entry when the read began, and
// - after it began, enough replicas for a quorum have reported to the reader that they have
//   accepted nothing after v.
//
// An answer is matched to its read by a number, so a replica must not use that number again, not
// even after a restart. Only the reads of one bundle share a number: they are of different objects,
// and all begin before the first query with that number is sent. A replica answers only queries of
// its own configuration.
#include <algorithm>
#include <set>
#include <utility>

#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class ReadQuorum final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  using Oracle::Oracle;

  void OnReadBegun(ObservedReplica& self, ObjectClaims& object, uint64_t round) override {
    std::optional<ReplicaClaims::Read>& read = object.replicas[self.node()].read;
    const bool is_repeated = read.has_value() && read->round == round;
    read = ReplicaClaims::Read{round, object.learnt};
    const bool joins_bundle = !unsent_[self].insert(round).second;
    if (joins_bundle && !is_repeated) return;
    const ConfigurationId configuration = self.claims().counts_by;
    auto& last = last_read_[self];
    if (configuration == last.first && round <= last.second) {
      Fail(self, "gives a read the number " + std::to_string(round) + ", but has already reached " +
                     std::to_string(last.second));
    }
    last = {configuration, round};
  }

  void OnSend(const Hop& hop, const Message& message) override {
    const auto sent = [&](const ReadQuery& query) {
      unsent_[cluster().replica(hop.from, hop.shard)].erase(query.round);
    };
    if (const auto* query = std::get_if<ReadQuery>(&message.body)) sent(*query);
    if (const auto* bundle = std::get_if<ReadBundle>(&message.body))
      std::ranges::for_each(bundle->queries, sent);
  }

  // The answer to a reader's prepare may confirm its read too.
  void OnShownVote(const Hop& hop, ObjectClaims& object, const ShownVote& state,
                   std::optional<uint64_t> round) override {
    const auto [from, shard, reader] = hop;
    if (!round.has_value() && state.promised.replica != reader) return;
    const NodeClaims& claims = cluster().replica(reader, shard).claims();
    std::optional<ReplicaClaims::Read>& read = object.replicas[reader].read;
    if (!read.has_value() || state.shown_in < claims.counts_by) return;
    if (round == read->round && state.shown_in > claims.newest_known &&
        !cluster().replica(from, shard).is_guest()) {
      Fail(cluster().replica(from, shard), "answers in configuration " + ToString(state.shown_in) +
                                               " a query of node " + ToString(reader) +
                                               ", which does not know that configuration");
    }
    const EntryId last = state.accepted.IsNone() ? state.entry.Previous() : state.entry;
    EntryId& lowest = read->answers.try_emplace(from, last).first->second;
    lowest = std::min(lowest, last);
  }

  void OnReadEnded(ObservedReplica& self, ObjectClaims& object, EntryId version) override {
    const std::optional<ReplicaClaims::Read> read =
        std::exchange(object.replicas[self.node()].read, {});
    CHECK(read.has_value());
    tally().Judged();
    unsent_[self].erase(read->round);
    const ObjectTrack& track = self.book().TrackOf(object);
    const auto fail = [&](const std::string& why) {
      Fail(self, "reads " + track.name + " at version " + ToString(version) + ", but " + why);
    };
    if (version < read->learnt)
      return fail("entry " + ToString(read->learnt) + " was known before the read began");
    NodeMask confirmed = NodeMask().set(IndexOf(self.node()));
    for (const auto& [from, last] : read->answers) confirmed[IndexOf(from)] = last <= version;
    if (!HasQuorum(track.members, self.claims().counts_by, confirmed))
      fail("only " + std::to_string(confirmed.count()) + " replicas have confirmed that version");
  }

  void OnOpened(ObservedReplica& self) override {
    unsent_[self].clear();
    if (self.claims().may_have_forgotten) last_read_[self] = {};
  }

  void OnNewReplica(ObservedReplica& self) override { last_read_[self] = {}; }

 private:
  PerReplica<std::pair<ConfigurationId, uint64_t>> last_read_;
  // The numbers of the open reads for which a replica has not sent a query yet.
  PerReplica<std::set<uint64_t>> unsent_;
};
STORE_ORACLE(ReadQuorum, "reads have a quorum",
             "A read ends only at a version that a quorum has confirmed since the read began.");

}  // namespace
}  // namespace paxosstore::sim
