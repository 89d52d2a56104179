// The interface to all oracles that watch every event of a run. The world reports events here, and
// Watch passes them to the right oracles.
//
// Watching changes nothing and draws no random numbers: a run with oracles has the same trace as
// one without. On the hot path each hook looks up the name of the object once and builds no text.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_WATCH_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_WATCH_H_

#include <paxsim/judge.h>

#include <string_view>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "core/base/ids.h"
#include "core/messages/message.h"
#include "core/paxoslog/entry_store.h"
#include "sim/store/library.h"
#include "sim/store/oracles/chosen_agreement.h"
#include "sim/store/oracles/chosen_kept.h"
#include "sim/store/oracles/durable_before_visible.h"
#include "sim/store/oracles/exactly_once.h"
#include "sim/store/oracles/ledger.h"
#include "sim/store/oracles/one_value_per_ballot.h"
#include "sim/store/oracles/promises_monotone.h"
#include "sim/store/oracles/report.h"
#include "sim/store/oracles/skips.h"
#include "sim/store/oracles/state_book.h"
#include "sim/store/oracles/views_within_actual.h"

namespace paxosstore::sim {

class Watch {
 public:
  // Creates the oracles for a cluster of `nodes` nodes. If `replicas_of` is null, every node holds
  // every object. Before any report, call Intern for the history's objects in the order of their
  // numbers. All pointers must outlive this object.
  Watch(Judge* judge, History* history, size_t nodes, Ledger::ReplicasOf replicas_of = nullptr);

  // Adds `object` to the ledger, which numbers the objects in the order in which they are added.
  void Intern(std::string_view object) { ledger_.Of(object); }
  Ledger& ledger() { return ledger_; }

  // Makes OnState record every acceptor state in `book`. Null stops the recording. `book` must stay
  // valid until then.
  void set_state_book(StateBook* book) { book_ = book; }
  // A callback that receives each reported event before the oracles do. It is slow, and meant for
  // tests.
  using Tap = absl::AnyInvocable<void(const Report&)>;
  void set_tap(Tap tap) { tap_ = std::move(tap); }

  // Sets a callback that runs when a quorum first holds a value for an entry durably.
  void set_on_chosen(ChosenAgreement::ChosenHook hook) {
    agreement_.set_on_chosen(std::move(hook));
  }

  // --- From the replicas (ShardObserver) ---
  void OnState(NodeId node, std::string_view object, EntryId entry, const AcceptorState& state);
  void OnChosen(NodeId node, std::string_view object, EntryId entry, const Value& value);
  // Reports that `node` uses `configuration` for the quorums of `object` from now on.
  void OnMembers(NodeId node, ObjectTrack& object, const Configuration& configuration);

  // --- From the disks, when data has become durable ---
  void OnDurable(NodeId node, const EntryRecord& record);
  // Reports that `node` has durably stored a record without votes, which says only that the node
  // may have lost its votes on the object.
  void OnDurableEmpty(NodeId node, std::string_view object);
  // Reports that `node` has restarted and found `state` of the object in its store. Fails unless
  // that is exactly what the node had made durable.
  void OnRecovered(NodeId node, ObjectTrack& object, const LogState& state);

  // Reports that `node` has detected that it may have lost votes on the object, and continues from
  // version `chosen`.
  void OnRecovering(NodeId node, std::string_view object, EntryId chosen);
  // Erases the votes of `node` on the object from the ledger. Call it when the node has lost them
  // and all other replicas have discarded its earlier messages.
  void OnForgotten(NodeId node, ObjectTrack& object);
  // Reports that `node` has deleted its copy of the object, for example after giving the shard
  // away. Erases its votes from the ledger.
  void OnDeleted(NodeId node, ObjectTrack& object);

  // Reports that `node` has restarted from an old copy of its disk without knowing it. `state` is
  // what it has found of the object, or null if that record is damaged.
  void OnOldDisk(NodeId node, ObjectTrack& object, const LogState* state);

  // --- From the network and the clients ---
  void OnSend(NodeId from, NodeId to, const Message& message);
  // Reports that `node` has answered a client as of entry `version`, which must be chosen.
  void OnAnswer(NodeId node, std::string_view object, EntryId version);
  ExactlyOnce& exactly_once() { return exactly_once_; }

 private:
  void OnDurableRecord(NodeId node, ObjectTrack& object, const EntryRecord& record);
  void OnDurableState(NodeId node, ObjectTrack& object, EntryId entry, Ballot promised,
                      Ballot accepted, const ValuePtr& value);
  void OnPaxosMessage(NodeId from, NodeId to, const PaxosMessage& message);
  void OnReadReply(NodeId from, const ReadReply& reply);
  void OnSentChosen(NodeId from, ObjectTrack& object, const SentChosen& chosen);
  void ClaimHighestAccept(NodeId node, ObjectTrack& object, EntryId entry);

  Judge* const judge_;
  History* const history_;
  Tap tap_;
  StateBook* book_ = nullptr;
  Ledger ledger_;
  OneValuePerBallot one_value_;
  ChosenAgreement agreement_;
  ChosenKept kept_;
  Skips skips_;
  PromisesMonotone promises_;
  DurableBeforeVisible visible_;
  ViewsWithinActual views_;
  ExactlyOnce exactly_once_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_WATCH_H_
