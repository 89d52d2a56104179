// Oracle "one chosen value". It sees the durable state of all nodes.
//
// A value is chosen once a quorum of replicas has durably accepted it at one ballot, whether or not
// any replica knows that. A quorum is normally a majority. A unanimous ballot needs all replicas,
// and a handover needs a majority of both the old and the new members. No other value may ever be
// chosen for that entry. Whatever a replica learns, recovers or sends as chosen must be exactly
// this value. A replica also breaks the promise if it treats an entry as chosen before a quorum has
// durably accepted it, even if it turns out to be right.
#include "sim/store/oracles/oracle.h"

namespace paxosstore::sim {
namespace {

std::string EntryInWords(const ObjectTrack& object, EntryId entry) {
  return object.name + " entry " + ToString(entry) + ": ";
}

class ChosenAgreement final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kVotes;
  using Oracle::Oracle;

  void OnQuorum(const ObjectTrack& object, EntryId entry, const AcceptTrack& accept) override {
    tally().Judged();
    const EntryTrack& track = object.At(entry);
    if (!track.chosen) return;
    Fail(EntryInWords(object, entry) + "value " + ToString(track.chosen_id) +
         " was chosen, and now a majority of platters hold value " + ToString(accept.id) +
         " at ballot " + ToString(accept.ballot));
  }

  void OnTakenAsChosen(NodeId node, const ObjectTrack& object, EntryId entry,
                       const ValueStamp& stamp, std::string_view how) override {
    const EntryTrack& track = object.At(entry);
    CheckId(object, entry, track, node, stamp.id, how);
    if (!track.content_seen || track.digest == stamp.digest) return;
    Fail(EntryInWords(object, entry) + "node " + ToString(node) + " " + std::string(how) +
         " value " + ToString(stamp.id) + " with different contents" +
         ExpectedAndSeen("digest " + std::to_string(track.digest),
                         "digest " + std::to_string(stamp.digest)));
  }

  // A record can state that the highest accept of the entry before it is chosen.
  void OnDurable(NodeId node, const ObjectTrack& object, const EntryRecord& record) override {
    const bool is_vote =
        record.kind == EntryRecord::Kind::kPromise || record.kind == EntryRecord::Kind::kAccept;
    if (!is_vote || !record.previous_is_chosen) return;
    const EntryId entry = record.entry.Previous();
    const EntryTrack& track = object.At(entry);
    const AcceptTrack* last = nullptr;
    for (const AcceptTrack& accept : track.accepts) {
      const bool held = (accept.durable_nodes >> IndexOf(node) & 1) != 0;
      if (held && (last == nullptr || last->ballot < accept.ballot)) last = &accept;
    }
    if (last == nullptr) {
      Fail(object.name + " entry " + ToString(entry) + ": node " + ToString(node) +
           " stores its accept as chosen, but holds none");
      return;
    }
    CheckId(object, entry, track, node, last->id, "stores");
  }

  void OnPaxosMessage(NodeId from, NodeId, const ObjectTrack& object,
                      const PaxosMessage& message) override {
    if (message.chosen.has_value()) CheckSent(from, object, *message.chosen);
  }

  void OnReadReply(NodeId from, const ObjectTrack& object, const ReadReply& reply) override {
    if (reply.newer.has_value()) CheckSent(from, object, *reply.newer);
  }

 private:
  void CheckId(const ObjectTrack& object, EntryId entry, const EntryTrack& track, NodeId node,
               ProposalId id, std::string_view how) {
    tally().Judged();
    if (track.chosen && track.chosen_id == id) return;
    const std::string who = "node " + ToString(node) + " " + std::string(how) + " value " +
                            ToString(id) + " as chosen, but ";
    Fail(EntryInWords(object, entry) + who +
         (track.chosen ? "value " + ToString(track.chosen_id) + " is"
                       : "no majority of platters holds any value"));
  }

  void CheckSent(NodeId from, const ObjectTrack& object, const SentChosen& chosen) {
    if (chosen.entry.value() == 0) return;
    const EntryTrack& track = object.At(chosen.entry);
    if (chosen.value != nullptr) {
      CheckId(object, chosen.entry, track, from, chosen.value->id, "sends");
    }
    if (chosen.ballot.IsNone()) return;
    const AcceptTrack* accept = track.Find(chosen.ballot);
    if (accept == nullptr) {
      Fail(object.name + " entry " + ToString(chosen.entry) + ": node " + ToString(from) +
           " sends ballot " + ToString(chosen.ballot) +
           " as chosen, at which nothing was accepted");
      return;
    }
    CheckId(object, chosen.entry, track, from, accept->id, "sends");
  }
};
STORE_ORACLE(ChosenAgreement, "one chosen value",
             "Once a majority of disks durably hold a value of an entry, accepted at one ballot, "
             "that value is chosen. No other value is ever chosen there, and no replica treats the "
             "entry as chosen earlier.");

}  // namespace
}  // namespace paxosstore::sim
