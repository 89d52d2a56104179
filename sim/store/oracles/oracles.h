// The oracles of one run, and their ledger. The methods record what has happened to votes, and
// notify the oracles. They judge nothing themselves, and know no single oracle.
//
// A run with oracles has the same trace as one without. On the hot path, each report looks up the
// name of its object once and builds no text.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_ORACLES_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_ORACLES_H_

#include <paxsim/runtime/cost.h>

#include <memory>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "sim/store/oracles/oracle.h"
#include "sim/store/oracles/report.h"

namespace paxosstore::sim {

class StateBook;

class Oracles {
 public:
  // Creates an empty set for a cluster of `nodes` nodes. If `replicas_of` is null, every node holds
  // every object. Before any report, call Intern for the history's objects in the order of their
  // numbers. All pointers must outlive this object.
  Oracles(Judge* judge, History* history, size_t nodes, Ledger::ReplicasOf replicas_of = nullptr,
          ObservedCluster* cluster = nullptr);

  // Creates the oracles that need at most `offered`, unless they exist. A test may restrict that to
  // the names in `only`.
  void Enable(Needs offered, const std::vector<std::string_view>& only = {});

  // Exempts all later events about `object`, or about its slot if it is a default object. The
  // oracles still get exempt events, but cannot fail, and their cases count under `reason`.
  void ExemptObject(ObjectTrack& object, const char* reason);
  // Exempts all events, until this function is called with null.
  void ExemptInterval(const char* reason);

  // Calls the method `kEvent` of each oracle that overrides it.
  template <auto kEvent, typename... Arguments>
  void Notify(Arguments&&... arguments) {
    const ScopedFreeWork free_work;
    std::vector<Oracle*>& listeners = listeners_[kNumberOf<kEvent>];
    const char* exemption = interval_exemption_;
    ((exemption = exemption != nullptr ? exemption : ExemptionOf(arguments)), ...);
    if (exemption != nullptr) [[unlikely]] {
      return NotifyExempt(listeners, exemption, [&](Oracle* one) { (one->*kEvent)(arguments...); });
    }
    for (size_t i = 0; i < listeners.size();) {
      Oracle* const oracle = listeners[i];
      (oracle->*kEvent)(arguments...);
      if (oracle->has_ignored_) {
        Unsubscribe(&listeners, oracle);
      } else {
        ++i;
      }
    }
  }

  Judge& judge() { return *context_.judge; }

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
  using ChosenHook = absl::AnyInvocable<void(const ObjectTrack&, EntryId, const EntryTrack&)>;
  void set_on_chosen(ChosenHook hook) { on_chosen_ = std::move(hook); }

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
  void OnEnd() { Notify<&Oracle::OnEnd>(); }

 private:
  // Each event gets an index into `listeners_` before main begins. The indexes affect no order.
  static inline size_t events_ = 0;
  template <auto kEvent>
  static inline const size_t kNumberOf = events_++;

  const char* ExemptionOf(const auto&) const { return nullptr; }
  const char* ExemptionOf(const ObjectTrack& object) const { return object.exemption; }
  const char* ExemptionOf(const ObjectClaims& object) const {
    return ledger_.objects()[object.in_ledger].exemption;
  }
  void NotifyExempt(const std::vector<Oracle*>& listeners, const char* reason,
                    absl::FunctionRef<void(Oracle*)> notify);
  static void Unsubscribe(std::vector<Oracle*>* listeners, Oracle* oracle);
  void OnDurableRecord(NodeId node, ObjectTrack& object, const EntryRecord& record);
  void OnDurableState(NodeId node, ObjectTrack& object, EntryId entry, Ballot promised,
                      Ballot accepted, const ValuePtr& value);
  void OnPaxosMessage(NodeId from, NodeId to, const PaxosMessage& message);
  void OnReadReply(NodeId from, const ReadReply& reply);
  void TakeAsChosen(NodeId node, ObjectTrack& object, EntryId entry, const Value& value,
                    std::string_view how);
  AcceptTrack& SeeValue(ObjectTrack& object, EntryId entry, Ballot ballot, ProposalId id);
  void CountVotes(ObjectTrack& object, EntryId entry, const AcceptTrack& accept);
  void UpdateHeld(NodeId node, ObjectTrack& object, const EntryRecord& record);

  const Oracle::Context context_;
  ChosenHook on_chosen_;
  Tap tap_;
  StateBook* book_ = nullptr;
  Ledger ledger_;
  const char* interval_exemption_ = nullptr;
  size_t next_class_ = 0;  // the first class that Enable has not considered
  std::vector<std::unique_ptr<Oracle>> all_;
  std::vector<std::vector<Oracle*>> listeners_{events_};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_ORACLES_H_
