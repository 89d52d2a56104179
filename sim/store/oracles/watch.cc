#include "sim/store/oracles/watch.h"

#include <algorithm>
#include <string>
#include <variant>

#include "core/paxoslog/default_object.h"

namespace paxosstore::sim {

Watch::Watch(Judge* judge, History* history, size_t nodes, Ledger::ReplicasOf replicas_of)
    : judge_(judge),
      history_(history),
      ledger_(nodes, std::move(replicas_of)),
      one_value_(judge),
      agreement_(judge),
      kept_(judge),
      skips_(judge),
      promises_(judge),
      visible_(judge),
      views_(judge),
      exactly_once_(judge, history) {}

void Watch::OnState(NodeId node, std::string_view name, EntryId entry, const AcceptorState& state) {
  if (tap_) tap_(StateReport{node, std::string(name), entry, state});
  ObjectTrack& object = ledger_.Of(name);
  // This state is not reported to "one value per ballot", because a vote in memory is not binding.
  // The owner of entry 1 sends nothing before its disk holds the accept, so a crash may lose the
  // accept, and the ballot may then be used again.
  promises_.OnMemory(object, entry, node, state);
  if (book_ == nullptr) return;
  std::vector<ObjectTrack>& all = ledger_.objects();
  if (!IsDefaultObject(name))
    return book_->Add(static_cast<size_t>(&object - all.data()), object, node, entry, state);
  for (size_t i = 0; i < all.size(); ++i) {
    if (all[i].slot == object.slot) book_->Add(i, all[i], node, entry, state);
  }
}

void Watch::OnChosen(NodeId node, std::string_view name, EntryId entry, const Value& value) {
  if (tap_) tap_(ChosenReport{node, std::string(name), entry, value});
  ObjectTrack& object = ledger_.Of(name);
  promises_.OnChosen(object, entry, node);
  EntryTrack& track = object.At(entry);
  const bool first = !track.content_seen;
  agreement_.OnClaim(object, entry, track, node, StampOf(value), "learnt");
  track.live_keys = value.live_keys;
  const size_t index = static_cast<size_t>(&object - ledger_.objects().data());
  if (first && index < history_->objects()) {
    exactly_once_.OnChosen(static_cast<uint32_t>(index), entry, value);
  }
}

void Watch::OnMembers(NodeId node, ObjectTrack& object, const Configuration& configuration) {
  if (!object.members.Note(node, configuration, object.name)) return;
  agreement_.OnNewMembers(object);
  for (uint64_t entry = 1; entry <= object.entries.size(); ++entry)
    skips_.Follow(object, EntryId(entry));
  kept_.OnNewMembers(object, node);
}

void Watch::OnDurableState(NodeId node, ObjectTrack& object, EntryId entry, Ballot promised,
                           Ballot accepted, const ValuePtr& value) {
  EntryTrack& track = object.At(entry);
  promises_.OnDurablePromise(object, entry, track, node, promised);
  if (accepted.IsNone() || value == nullptr) return;
  promises_.OnDurableAccept(object, entry, track, node, accepted);
  AcceptTrack& accept = one_value_.See(object, entry, track, accepted, value->id);
  accept.skip_to = value->skip_to;
  agreement_.OnDurableAccept(object, entry, track, node, accept);
  skips_.Follow(object, entry);
}

// A record can state that the value accepted at `entry` is chosen. This checks that claim for the
// highest accept that the platter of `node` has held.
void Watch::ClaimHighestAccept(NodeId node, ObjectTrack& object, EntryId entry) {
  const EntryTrack& track = object.At(entry);
  const AcceptTrack* last = nullptr;
  for (const AcceptTrack& accept : track.accepts) {
    const bool held = (accept.durable_nodes >> IndexOf(node) & 1) != 0;
    if (held && (last == nullptr || last->ballot < accept.ballot)) last = &accept;
  }
  if (last == nullptr) {
    judge_->Fail(ChosenAgreement::kName, object.name + " entry " + ToString(entry) + ": node " +
                                             ToString(node) +
                                             " stores its accept as chosen, but holds none");
    return;
  }
  agreement_.OnClaimId(object, entry, track, node, last->id, "stores");
}

void Watch::OnDurable(NodeId node, const EntryRecord& record) {
  if (tap_) tap_(DurableReport{node, record});
  ObjectTrack& object = ledger_.Of(record.object);
  const size_t at = IndexOf(node);
  const bool removes = record.kind == EntryRecord::Kind::kRemoved;
  const ObjectTrack* const default_object = ledger_.DefaultOf(object.slot);
  object.nodes[at].recorded = !removes;
  if (removes && default_object != nullptr && default_object->nodes[at].recorded)
    return skips_.OnRemoved(object, *default_object, node);
  OnDurableRecord(node, object, record);
  if (&object != default_object) return;
  for (ObjectTrack& other : ledger_.objects()) {
    if (other.slot == object.slot && &other != &object && !other.nodes[at].recorded)
      OnDurableRecord(node, other, record);
  }
}

void Watch::OnDurableEmpty(NodeId node, std::string_view object) {
  ledger_.Of(object).nodes[IndexOf(node)].recorded = true;
}

void Watch::OnDurableRecord(NodeId node, ObjectTrack& object, const EntryRecord& record) {
  kept_.OnDurable(object, node, record);
  if (record.kind == EntryRecord::Kind::kRemoved) return OnDeleted(node, object);
  uint64_t& chosen = object.nodes[IndexOf(node)].durable_chosen;
  if (record.kind == EntryRecord::Kind::kChosen) {
    agreement_.OnClaim(object, record.entry, object.At(record.entry), node, StampOf(*record.value),
                       "stores");
    chosen = std::max(chosen, record.entry.value());
    return;
  }
  if (record.previous_is_chosen) {
    ClaimHighestAccept(node, object, record.entry.Previous());
    chosen = std::max(chosen, record.entry.value() - 1);
  }
  const bool accept = record.kind == EntryRecord::Kind::kAccept;
  OnDurableState(node, object, record.entry, record.promised, accept ? record.accepted : Ballot{},
                 accept ? record.value : nullptr);
}

void Watch::OnRecovered(NodeId node, ObjectTrack& object, const LogState& state) {
  if (tap_) tap_(RecoveredReport{node, object.name, state});
  object.nodes[IndexOf(node)].recorded = !state.unrecorded;
  if (state.chosen_value != nullptr) {
    agreement_.OnClaim(object, state.chosen, object.At(state.chosen), node,
                       StampOf(*state.chosen_value), "recovered");
  }
  kept_.OnRecovered(object, node, state);
  if (state.recovering) return promises_.OnRecovering(object, node, state.chosen);
  const EntryId entry = state.chosen.Next();
  const AcceptorState& pending = state.pending;
  visible_.OnSentState(object, entry, object.At(entry), node,
                       {pending.promised, pending.accepted, pending.value});
  promises_.OnRecovered(object, node, state.chosen, pending);
}

void Watch::OnRecovering(NodeId node, std::string_view object, EntryId chosen) {
  promises_.OnRecovering(ledger_.Of(object), node, chosen);
}

// Updates the ledger as if the platter had never held any vote on the object. A value that a
// majority has held remains chosen.
void Watch::OnForgotten(NodeId node, ObjectTrack& object) {
  const auto bit = static_cast<uint16_t>(1u << IndexOf(node));
  views_.OnForgotten(node, object);
  for (EntryTrack& entry : object.entries) {
    entry.durable_promise[IndexOf(node)] = {};
    for (AcceptTrack& accept : entry.accepts) {
      if (object.nodes[IndexOf(node)].fenced) {
        accept.replaced_nodes |= accept.durable_nodes & bit;
      } else {
        accept.replaced_nodes &= static_cast<uint16_t>(~bit);
      }
      accept.durable_nodes &= static_cast<uint16_t>(~bit);
    }
  }
}

void Watch::OnDeleted(NodeId node, ObjectTrack& object) {
  object.nodes[IndexOf(node)].recorded = false;
  views_.OnDeleted(node, object);
  OnForgotten(node, object);
  promises_.OnRecovering(object, node, EntryId());
}

void Watch::OnOldDisk(NodeId node, ObjectTrack& object, const LogState* state) {
  views_.OnOldDisk(node, object);
  // A node that knows that it has lost votes is checked later, when it has notified the other
  // replicas of the loss.
  if (state == nullptr || state->recovering) return;
  OnForgotten(node, object);
  promises_.OnRecovering(object, node, state->chosen);
  const AcceptorState& pending = state->pending;
  OnDurableState(node, object, state->chosen.Next(), pending.promised, pending.accepted,
                 pending.value);
}

void Watch::OnSend(NodeId from, NodeId to, const Message& message) {
  if (tap_) tap_(SendReport{from, to, message});
  if (const auto* paxos = std::get_if<PaxosMessage>(&message.body)) {
    OnPaxosMessage(from, to, *paxos);
  } else if (const auto* reply = std::get_if<ReadReply>(&message.body)) {
    OnReadReply(from, *reply);
  } else if (const auto* bundle = std::get_if<UnchangedBundle>(&message.body)) {
    for (const ReadQuery& query : bundle->queries) OnReadReply(from, Unchanged(query));
  }
}

void Watch::OnPaxosMessage(NodeId from, NodeId to, const PaxosMessage& message) {
  ObjectTrack& object = ledger_.Of(message.object);
  if (message.chosen.has_value()) OnSentChosen(from, object, *message.chosen);
  if (message.entry.value() == 0) return;
  EntryTrack& track = object.At(message.entry);
  visible_.OnSentState(object, message.entry, track, from, message.state);
  views_.OnSentView(object, message.entry, track, from, to, message.view);
  if (message.accept_request.has_value() && message.accept_request->value != nullptr) {
    one_value_.See(object, message.entry, track, message.accept_request->accepted,
                   message.accept_request->value->id);
  }
}

void Watch::OnReadReply(NodeId from, const ReadReply& reply) {
  ObjectTrack& object = ledger_.Of(reply.object);
  visible_.OnAnswer(object, from, reply.chosen);
  if (reply.newer.has_value()) OnSentChosen(from, object, *reply.newer);
  const EntryId pending = reply.chosen.Next();
  visible_.OnSentState(object, pending, object.At(pending), from, reply.pending);
}

void Watch::OnSentChosen(NodeId from, ObjectTrack& object, const SentChosen& chosen) {
  if (chosen.entry.value() == 0) return;
  EntryTrack& track = object.At(chosen.entry);
  if (chosen.value != nullptr) {
    agreement_.OnClaimId(object, chosen.entry, track, from, chosen.value->id, "sends");
  }
  if (chosen.ballot.IsNone()) return;
  const AcceptTrack* accept = track.Find(chosen.ballot);
  if (accept == nullptr) {
    judge_->Fail(ChosenAgreement::kName, object.name + " entry " + ToString(chosen.entry) +
                                             ": node " + ToString(from) + " sends ballot " +
                                             ToString(chosen.ballot) +
                                             " as chosen, at which nothing was accepted");
    return;
  }
  agreement_.OnClaimId(object, chosen.entry, track, from, accept->id, "sends");
}

void Watch::OnAnswer(NodeId node, std::string_view object, EntryId version) {
  if (tap_) tap_(AnswerReport{node, std::string(object), version});
  visible_.OnAnswer(ledger_.Of(object), node, version);
}

}  // namespace paxosstore::sim
