// ObjectLog: what it says to the other replicas, and to whom.
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/paxoslog/object_log.h"

namespace paxosstore {

bool ObjectLog::OwesAnswer(ReplicaIndex to, const SentState& their_view) const {
  const AcceptorState& mine = pending_.durable();
  if (their_view.promised >= mine.promised && their_view.accepted >= mine.accepted) return false;
  // A promise to our attempt that comes after the accept request has left is answered by that
  // request; a vote, by the notice that the entry is chosen.
  const bool answers_us = attempt_.has_value() && attempt_->voted && attempt_->sent &&
                          pending_.view(to).promised == attempt_->ballot;
  return !answers_us;
}

void ObjectLog::AnswerOwed(Effects& fx) {
  if (!(pending_.durable() == pending_.actual())) return;  // soon
  for (ReplicaIndex i = 0; i < group_->size; ++i) {
    if (!owed_[i]) continue;
    owed_[i] = false;
    Send(group_->nodes[i], MakeMessage(i), fx);
  }
}

void ObjectLog::Broadcast(Effects& fx) {
  for (ReplicaIndex i = 0; i < group_->size; ++i) {
    if (i != group_->self) Send(group_->nodes[i], MakeMessage(i), fx);
  }
}

void ObjectLog::Resend(Effects& fx) {
  CHECK(attempt_.has_value());
  if (attempt_->preempted) return Retry(fx);
  if (!attempt_->sent) return;  // waits for the disk
  // A replica that has promised a higher ballot cannot vote. It stays silent if this one knows of
  // that promise already, for example from a read, and the remaining replicas may be down.
  const auto is_outranked = [this](ReplicaIndex i) {
    return pending_.view(i).promised > attempt_->ballot;
  };
  if (group_->Where(is_outranked).any()) {
    DECISION(CurrentObject(), "gives up ballot {}: nodes {} have promised a higher one",
             attempt_->ballot, group_->NodesIn(group_->Where(is_outranked)));
    attempt_->preempted = fx.preempted = true;
    return;
  }
  for (ReplicaIndex i = 0; i < group_->size; ++i) {
    if (i == group_->self) continue;
    const AcceptorState& view = pending_.view(i);
    const bool answered =
        attempt_->voted ? view.accepted == attempt_->ballot : view.promised == attempt_->ballot;
    if (!answered) {
      DECISION(CurrentObject(), "repeats ballot {} to node {}, which has not answered",
               attempt_->ballot, group_->nodes[i]);
      Send(group_->nodes[i], MakeMessage(i), fx);
    }
  }
}

SentState ObjectLog::Sent(const AcceptorState& state, ReplicaIndex to) const {
  const bool has_it = !state.accepted.IsNone() && (holds_[to] == state.accepted ||
                                                   pending_.view(to).accepted == state.accepted);
  return {state.promised, state.accepted, has_it ? nullptr : state.value};
}

void ObjectLog::Send(NodeId to, PaxosMessage message, Effects& fx) const {
  if (message.entry != EntryId(0)) {
    const AcceptorState& durable = pending_.durable();
    DECISION_IF(!message.state.promised.IsNone(), CurrentObject(),
                "reports promise {} and vote {} for entry {} to node {} (durable: {} and {})",
                message.state.promised, message.state.accepted, message.entry, to, durable.promised,
                durable.accepted);
    CHECK_EQ(message.entry, pending_entry());
    CHECK_EQ(message.state.promised, durable.promised);
    CHECK_EQ(message.state.accepted, durable.accepted);
    // At entry 1 the disk has to remember that the fast path was used.
    CHECK(!message.accept_request.has_value() || !IsUnwritten() ||
          message.accept_request->accepted.round != 0);
  }
  fx.sends.emplace_back(to, std::move(message));
}

PaxosMessage ObjectLog::MakeMessage(ReplicaIndex to) const {
  PaxosMessage message;
  message.entry = pending_entry();
  message.state = Sent(MUTATE(kMemoryRevealed, pending_.durable(), pending_.actual()), to);
  if (PLANTED_BUG(kPromiseHidesValue) && message.state.accepted < message.state.promised) {
    message.state = {message.state.promised, Ballot(), nullptr};
  }
  const AcceptorState& view = pending_.view(to);
  message.view = {view.promised, view.accepted, nullptr};
  const AcceptorState& actual = pending_.actual();
  if (attempt_.has_value() && attempt_->voted && !attempt_->durable_first &&
      actual.accepted == attempt_->ballot && pending_.durable().accepted != actual.accepted) {
    message.accept_request = SentState{actual.accepted, actual.accepted, actual.value};
  }
  if (!chosen_ballot_.IsNone()) message.chosen = SentChosen{chosen_, chosen_ballot_, nullptr};
  return message;
}

PaxosMessage ObjectLog::MakeNotice(bool with_value) const {
  CHECK(chosen_ > EntryId(0));
  const bool whole = with_value || chosen_ballot_.IsNone() || BUGGIFY(kNoticeWithValue);
  PaxosMessage message;
  message.chosen = SentChosen{chosen_, chosen_ballot_, whole ? chosen_value_ : nullptr};
  return message;
}

PaxosMessage ObjectLog::MakeStatus() const {
  PaxosMessage message;
  message.entry = pending_entry();
  message.state = {pending_.durable().promised, pending_.durable().accepted,
                   pending_.durable().value};
  return message;
}

}  // namespace paxosstore
