// Oracle "confirmations are true". A donor's reply about a range stands for a report on each object
// that it does not name. So for such an object, when the reply is sent:
//
// - the donor has shown no promise or vote at an entry that it does not know to be chosen;
// - the donor has not lost its votes;
// - the donor's version is no newer than the one that the query has listed. Without a record, the
//   donor has the version of the slot's default object.
//
// repair_complete.cc and safe_changes.cc check that enough donors have replied.
#include <algorithm>
#include <set>

#include "core/paxoslog/default_object.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class TrueConfirmations final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kThisBuild;
  using Oracle::Oracle;

  void OnSend(const Hop& hop, const Message& message) override {
    const auto* const reply = std::get_if<RangeReply>(&message.body);
    if (reply == nullptr) return;
    ObservedReplica& self = cluster().replica(hop.from, hop.shard);
    const RangeQuery* const query = self.book().Of(hop.to).listed.FindQuery(reply->round);
    if (query == nullptr || self.shard() == nullptr) return;
    tally().Judged();
    if (reply->knows_all && !self.claims().generations.knows_all)
      Fail(self, "confirms a range as if it knew all objects");
    const Names unsettled(reply->unsettled.begin(), reply->unsettled.end());
    Names named = unsettled;
    for (const RangeReply::Entry& entry : reply->entries) named.insert(entry.object);
    for (const RangeQuery::Range& range : AnsweredRanges(*query, *reply)) {
      self.entries().VisitByPlace(range.places.begin, [&](const EntryStore::Summary& record) {
        if (PlaceOfObject(record.object) >= range.places.end) return false;
        if (!unsettled.contains(record.object)) CheckSettled(self, record);
        return true;
      });
      for (const ObjectVersion& listed : query->versions) {
        if (range.places.Contains(PlaceOfObject(listed.object)) && !named.contains(listed.object))
          CheckNotNewer(self, listed);
      }
    }
  }

 private:
  using Names = std::set<std::string_view>;

  void CheckSettled(ObservedReplica& self, const EntryStore::Summary& record) {
    const std::string name(record.object);
    if (record.recovering) Fail(self, "confirms " + name + ", but has lost its votes on it");
    ObjectClaims& object = self.book().Of(name);
    const ObjectTrack& track = self.book().TrackOf(object);
    const ShownVote& shown = object.replicas[self.node()].shown;
    const EntryId learnt(track.nodes[IndexOf(self.node())].known_chosen);
    if (track.exemption != nullptr || shown.entry <= std::max(learnt, record.chosen)) return;
    Fail(self, "confirms " + name + ", but has shown promise " + ToString(shown.promised) +
                   " and vote " + ToString(shown.accepted) + " at entry " + ToString(shown.entry));
  }

  void CheckNotNewer(const ObservedReplica& self, const ObjectVersion& listed) {
    auto record = self.entries().SummaryOf(listed.object);
    if (!record.has_value())
      record = self.entries().SummaryOf(DefaultObjectOf(SlotOfObject(listed.object)));
    const EntryId newest = listed.vote == 0 ? listed.chosen : listed.chosen.Next();
    if (!record.has_value() || record->chosen <= newest) return;
    Fail(self, "confirms entry " + ToString(newest) + " of " + listed.object + ", but has entry " +
                   ToString(record->chosen) + " in the record of " + std::string(record->object));
  }
};
STORE_ORACLE(TrueConfirmations, "confirmations are true",
             "A replica that confirms a range names each object for which it has a newer version, "
             "a promise, an undecided vote or a forgotten one.");

}  // namespace
}  // namespace paxosstore::sim
