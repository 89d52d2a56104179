// Oracle "one chosen value". It sees the durable state of all nodes.
//
// A value is chosen at the moment when a majority of platters holds an accept of it at one ballot,
// whether or not any replica knows it. At a unanimous ballot it takes all of them, and during a
// handover a majority of the old members and of the new ones. This is final:
// no other value of that entry may ever be chosen. Whatever a replica learns, recovers or sends as
// chosen must be exactly this value. A replica also breaks the promise if it takes an entry for
// chosen before a majority of platters holds it, even if it turns out to be right.
#ifndef PAXOSSTORE_SIM_ORACLES_CHOSEN_AGREEMENT_H_
#define PAXOSSTORE_SIM_ORACLES_CHOSEN_AGREEMENT_H_

#include <string_view>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "sim/oracles/judge.h"
#include "sim/oracles/ledger.h"

namespace paxosstore::sim {

class ChosenAgreement {
 public:
  static constexpr char kName[] = "one chosen value";

  explicit ChosenAgreement(Judge* judge) : judge_(judge) {}

  // Called when an entry has just become chosen, at `track.chosen_at`.
  using ChosenHook =
      absl::AnyInvocable<void(const ObjectTrack&, EntryId entry, const EntryTrack& track)>;
  void set_on_chosen(ChosenHook hook) { on_chosen_ = std::move(hook); }

  // The platter of `node` now holds this accept.
  void OnDurableAccept(const ObjectTrack& object, EntryId entry, EntryTrack& track, NodeId node,
                       AcceptTrack& accept);
  // Among the newest members, votes may be a majority that were none.
  void OnNewMembers(ObjectTrack& object);
  // `node` takes `stamp` for chosen; `how` says how it knows ("learnt", "recovered").
  void OnClaim(const ObjectTrack& object, EntryId entry, EntryTrack& track, NodeId node,
               const ValueStamp& stamp, std::string_view how);
  // As OnClaim, if the content of the value is not available.
  void OnClaimId(const ObjectTrack& object, EntryId entry, const EntryTrack& track, NodeId node,
                 ProposalId id, std::string_view how);

 private:
  void Count(const ObjectTrack& object, EntryId entry, EntryTrack& track,
             const AcceptTrack& accept);

  Judge* const judge_;
  ChosenHook on_chosen_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_ORACLES_CHOSEN_AGREEMENT_H_
