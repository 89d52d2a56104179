// The interface to all oracles that watch every event of a run. The world reports events here, and
// Watch passes them to the right oracles.
//
// Watching changes nothing and draws no random numbers: a run with oracles has the same trace as
// one without. On the hot path each hook looks up the name of the object once and builds no text.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_WATCH_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_WATCH_H_

#include <string_view>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "core/base/ids.h"
#include "core/messages/message.h"
#include "core/paxoslog/entry_store.h"
#include "sim/store/oracles/chosen_agreement.h"
#include "sim/store/oracles/chosen_kept.h"
#include "sim/store/oracles/durable_before_visible.h"
#include "sim/store/oracles/exactly_once.h"
#include "sim/store/oracles/judge.h"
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
  // Object number i of the history must be the i-th name that the ledger gets: pass all names to
  // Intern first. All pointers must outlive the watch.
  // Without `replicas_of` every node holds every object.
  Watch(Judge* judge, History* history, size_t nodes, Ledger::ReplicasOf replicas_of = nullptr);

  void Intern(std::string_view object) { ledger_.Of(object); }
  Ledger& ledger() { return ledger_; }

  // Records the states of the nodes in `book`, which must be null or outlive its use here.
  void set_state_book(StateBook* book) { book_ = book; }
  // A tap receives each report before the oracles do. It is slow, and meant for tests.
  using Tap = absl::AnyInvocable<void(const Report&)>;
  void set_tap(Tap tap) { tap_ = std::move(tap); }

  // Called when a majority of platters holds a value.
  void set_on_chosen(ChosenAgreement::ChosenHook hook) {
    agreement_.set_on_chosen(std::move(hook));
  }

  // --- From the replicas (ShardObserver) ---
  void OnState(NodeId node, std::string_view object, EntryId entry, const AcceptorState& state);
  void OnChosen(NodeId node, std::string_view object, EntryId entry, const Value& value);
  // `node` uses this configuration for quorums from now on.
  void OnMembers(NodeId node, ObjectTrack& object, const Configuration& configuration);

  // --- From the platters ---
  void OnDurable(NodeId node, const EntryRecord& record);
  // `node` has durably stored a record that says only that the object is recovering.
  void OnDurableEmpty(NodeId node, std::string_view object);
  // `node` restarts, and its open and durable store holds `state` of the object. This must be
  // everything that its platter held, and nothing else.
  void OnRecovered(NodeId node, ObjectTrack& object, const LogState& state);

  // `node` has found out that it may have forgotten votes on the object, and continues from
  // `chosen`.
  void OnRecovering(NodeId node, std::string_view object, EntryId chosen);
  // All other replicas have discarded what `node` had sent about the object, because `node` has
  // forgotten it.
  void OnForgotten(NodeId node, ObjectTrack& object);
  // `node` has given the object's shard away, and has deleted it.
  void OnDeleted(NodeId node, ObjectTrack& object);

  // `node` continues from an earlier state of its disk and does not know it. `state` is null if
  // the object's record is damaged.
  void OnOldDisk(NodeId node, ObjectTrack& object, const LogState* state);

  // --- From the network and the clients ---
  void OnSend(NodeId from, NodeId to, const Message& message);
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
