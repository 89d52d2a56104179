// Oracle "one chosen value". It sees the durable state of all nodes.
//
// A value is chosen once a quorum of replicas has durably accepted it at one ballot, whether or not
// any replica knows that. A quorum is normally a majority. A unanimous ballot needs all replicas,
// and a handover needs a majority of both the old and the new members. No other value may ever be
// chosen for that entry. Whatever a replica learns, recovers or sends as chosen must be exactly
// this value. A replica also breaks the promise if it treats an entry as chosen before a quorum has
// durably accepted it, even if it turns out to be right.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_CHOSEN_AGREEMENT_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_CHOSEN_AGREEMENT_H_

#include <paxsim/judge.h>

#include <string_view>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "sim/store/library.h"
#include "sim/store/oracles/ledger.h"

namespace paxosstore::sim {

class ChosenAgreement {
 public:
  static constexpr char kName[] = "one chosen value";

  explicit ChosenAgreement(Judge* judge) : judge_(judge) {}

  // A callback that runs when a quorum first holds a value for `entry` durably. `track.chosen_at`
  // is the ballot of that value.
  using ChosenHook =
      absl::AnyInvocable<void(const ObjectTrack&, EntryId entry, const EntryTrack& track)>;
  void set_on_chosen(ChosenHook hook) { on_chosen_ = std::move(hook); }

  // Records that the vote `accept` has become durable on `node`, and marks the entry as chosen if
  // that completes a quorum. Fails if another value was chosen before.
  void OnDurableAccept(const ObjectTrack& object, EntryId entry, EntryTrack& track, NodeId node,
                       AcceptTrack& accept);
  // Counts the votes again after a change of members. Votes that were no quorum before may be one
  // in the newest configuration.
  void OnNewMembers(ObjectTrack& object);
  // Checks that the value `stamp`, which `node` treats as chosen at `entry`, really is chosen
  // there. `how` is the verb for the failure message, such as "learnt" or "recovered".
  void OnClaim(const ObjectTrack& object, EntryId entry, EntryTrack& track, NodeId node,
               const ValueStamp& stamp, std::string_view how);
  // Checks that the value with this `id`, which `node` treats as chosen at `entry`, really is
  // chosen there. Unlike OnClaim, it does not compare the content of the value.
  void OnClaimId(const ObjectTrack& object, EntryId entry, const EntryTrack& track, NodeId node,
                 ProposalId id, std::string_view how);

 private:
  void Count(const ObjectTrack& object, EntryId entry, EntryTrack& track,
             const AcceptTrack& accept);

  Judge* const judge_;
  ChosenHook on_chosen_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_CHOSEN_AGREEMENT_H_
