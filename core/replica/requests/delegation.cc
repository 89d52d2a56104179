#include "core/replica/requests/delegation.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/cluster/members_object.h"
#include "core/replica/context/owner_link.h"

namespace paxosstore {
namespace {

// Older nodes do not know Request::delegated.
constexpr uint32_t kDataFormatOfDelegation = 15;
// These are the bounds of the time for which an owner may show no progress on small requests.
constexpr Duration kOwnerTimeoutLeast = Milliseconds(20), kOwnerTimeoutMost = Milliseconds(750);

NodeId OwnerOfNextEntry(const Object& object) {
  const ValuePtr& newest = object.log().chosen_value();
  return newest == nullptr || newest->skips() ? NodeId() : newest->id.proposer;
}

Contention::Delegating* DelegatingOf(Object& object) {
  return object.IsContended() && object.requests.contention->delegating.has_value()
             ? &*object.requests.contention->delegating
             : nullptr;
}

// Makes this replica propose by itself, unless `failed` has already lost the object to another one.
void StopDelegatingTo(NodeId failed, Object& object) {
  if (object.IsContended() && OwnerOfNextEntry(object) == failed)
    object.requests.contention->delegating.reset();
}

// Extends the deadlines of the queued requests if the first has used half of its time. Call this
// when the owner has made progress, because a long pipeline may need more than one timeout.
void ExtendNearDeadlines(ShardCore& core, Object& object) {
  if (object.HasQueued() &&
      object.requests.queued.front()->deadline <= core.Now() + core.options.request_timeout / 2)
    core.scheduler->OnProgress(object);
}

}  // namespace

bool Delegation::IsPossible(const Object& object) const {
  return core_->seam.owner_link != nullptr && !IsInternalObject(object.name) &&
         core_->seam.store->data_format() >= kDataFormatOfDelegation;
}

bool Delegation::IsDue(const Object& object) const {
  if (!object.IsContended()) return false;
  const Contention& contention = *object.requests.contention;
  const Instant now = core_->Now();
  if (!contention.delegating.has_value() || now >= contention.delegating->until) return false;
  // The owner proposes nothing while it honours a claim of this replica.
  if (contention.own.has_value() && now < contention.own->claimed_until) return false;
  // Nodes without a replica send their writes to the preferred one. If they fill whole entries,
  // that replica has to become the owner, or each write would take two hops.
  const auto forwarded = std::ranges::count_if(object.requests.queued, [](const OpPtr& op) {
    return op->writes && op->request.forwarder != NodeId() && !op->request.delegated;
  });
  if (forwarded * 2 > core_->options.request_window &&
      members_->Preferred(object.name) == core_->seam.self)
    return false;
  const NodeId owner = OwnerOfNextEntry(object);
  return owner != core_->seam.self && object.log().group().Contains(owner) &&
         core_->seam.network->Connected(owner) && DelegatedRequests::Suit(object);
}

bool Delegation::OnChosen(Object& object) {
  if (const auto open = rounds_.find(object.name); open != rounds_.end()) {
    if (OwnerOfNextEntry(object) == open->second.owner) {
      open->second.progress_at = core_->Now();
      ExtendNearDeadlines(*core_, object);
    }
    AnswerFromWindow(object, open->second);
    return true;
  }
  if (!IsPossible(object) || PLANTED_BUG(kNeverDelegates) || PLANTED_BUG(kLongWriteStarves)) {
    return false;
  }
  Contention& contention = *object.requests.contention;
  std::optional<Contention::Delegating>& state = contention.delegating;
  const bool owns = OwnerOfNextEntry(object) == core_->seam.self;
  if (state.has_value() && (owns || core_->Now() >= state->until)) state.reset();
  if (owns || std::ranges::none_of(object.requests.queued, &Op::writes)) return false;
  if (!state.has_value() && contention.own.has_value()) {
    state = Contention::Delegating();
    Prolong(*state, std::max(core_->Now() - contention.own->at,
                             members_->health.RoundTrip(object.log().group()) * 2));
  }
  // Until the owner has served a round, writes that wait behind reads may still claim an entry.
  return IsDue(object) && (state->served != EntryId() ||
                           (!object.protocol.reading() && object.requests.queued.front()->writes));
}

// Keeps delegating for several more rounds, each of which is expected to last for `took`.
void Delegation::Prolong(Contention::Delegating& state, Duration took) const {
  state.round_time = std::max(took, state.round_time / 2);
  state.until = core_->Now() +
                std::min(core_->options.resend_after + took * 8, core_->options.request_timeout);
}

void Delegation::RefuseDelegated(Object& object) {
  auto& queued = object.requests.queued;
  for (OpPtr& op : queued) {
    if (!op->request.delegated) continue;
    SOMETIMES(kDelegatedToFormerOwner);
    queue_->Refuse(std::move(op), Outcome::kRefused, "another replica owns the key");
  }
  queued.erase(std::remove(queued.begin(), queued.end(), nullptr), queued.end());
}

void Delegation::Start(Object& object) {
  if (!StartRound(object, OwnerOfNextEntry(object), *DelegatingOf(object)) && !core_->failed)
    queue_->Reschedule(object);
}

bool Delegation::StartDuringCopy(Object& object) {
  const Copying& copying = *object.engine.copying;
  if (!copying.is_long || !object.HasQueued() || object.IsEvaluating() || IsOpen(object) ||
      !IsPossible(object)) {
    return false;
  }
  // A donor refuses the requests if it delegates its own, so every other attempt goes to the owner.
  const Group& group = object.log().group();
  const NodeId owner = OwnerOfNextEntry(object);
  const bool tries_owner = object.requests.queued.front()->failed_delegations % 2 == 1 &&
                           owner != core_->seam.self && group.Contains(owner) &&
                           core_->seam.network->Connected(owner);
  const NodeId to = tries_owner ? owner : group.nodes[copying.donor];
  if (!core_->seam.network->Connected(to)) return false;
  // A read must not stay confirmed while an earlier request may see a newer version elsewhere.
  for (const OpPtr& op : object.requests.queued) op->confirmed = false;
  Contention::Delegating state;
  state.round_time = members_->health.RoundTrip(group) * 2;
  if (!StartRound(object, to, state)) return false;
  SOMETIMES(kDelegatedDuringCopy);
  return true;
}

// Returns false if no request can be delegated, or if the store has failed.
bool Delegation::StartRound(Object& object, NodeId owner, const Contention::Delegating& state) {
  CHECK(!IsOpen(object));
  RefuseDelegated(object);
  if (!evaluator_->Decode(object)) return false;
  // Repeated and expired requests need no owner. This also clears RequestId::first.
  auto& queued = object.requests.queued;
  for (OpPtr& op : queued) {
    if (op->writes) evaluator_->AnswerRepeated(object, op);
  }
  queued.erase(std::remove(queued.begin(), queued.end(), nullptr), queued.end());
  const EntryId known = std::max(object.log().chosen(), state.served);
  const std::vector<Op*> ops = requests_.Select(object, known);
  if (ops.empty()) return false;
  Round& round = rounds_[object.name];
  round.owner = owner;
  round.known = known;
  round.begun = round.progress_at = core_->Now();
  uint64_t bytes = 0;
  for (const Op* op : ops) bytes += BytesOf(op->request);
  const int64_t factor = int64_t{1} << ops.front()->failed_delegations;
  const Duration most = std::min(kOwnerTimeoutMost, core_->options.request_timeout / 4);
  round.timeout = std::min(std::max(kOwnerTimeoutLeast, state.round_time * 2) * factor, most) +
                  TimeToWrite(bytes) * 2;
  // An owner that is far away or has long queues needs two round trips for its first entry.
  if (const Duration far = members_->health.ResendTimeout(round.owner);
      far > core_->options.resend_after)
    round.timeout = std::max(round.timeout, far * 5 / 4);
  if (BUGGIFY(kOwnerSuspectedEarly)) round.timeout = state.round_time / 4;
  round.resend_at = round.begun + std::max(round.timeout * 2, core_->options.resend_after);
  DECISION(object.name, "delegates {} requests to node {}, which must show progress within {}",
           ops.size(), round.owner, round.timeout);
  for (Op* op : ops) Send(object, round, *op);
  round.timer = core_->seam.executor->After(
      round.timeout, core_->Guarded([this, name = object.name] { OnTimer(name); }));
  return true;
}

void Delegation::Send(const Object& object, Round& round, Op& op) {
  core_->stats.delegated += std::max<size_t>(op.parts.size(), 1);
  op.call = ++last_call_;
  auto done = [this, alive = core_->alive, name = object.name, key = op.call](Result result) {
    if (!*alive || core_->failed) return;
    Turn turn(core_);
    OnResult(name, key, std::move(result));
  };
  const uint64_t number =
      core_->seam.owner_link->Delegate(round.owner, op.request, std::move(done));
  round.calls[op.call] = {number, std::exchange(op.in_doubt, MayWrite(op.request))};
}

void Delegation::OnResult(const std::string& name, uint64_t key, Result result) {
  Round& round = rounds_.at(name);
  const Call call = round.calls.extract(key).mapped();
  Object* const object = objects_->Find(name);
  if (object == nullptr) return Close(name);
  auto& queued = object->requests.queued;
  const auto op = std::ranges::find(queued, key, &Op::call);
  if (op == queued.end()) {
    DECISION(name, "drops the owner's answer to a request that has timed out");
  } else if (result.outcome == Outcome::kOk) {
    round.progress_at = core_->Now();
    round.versions.insert(result.version);
    round.resend_at = std::max(round.resend_at, round.progress_at + round.timeout);
    queue_->Finish(std::move(*op), std::move(result));
    queued.erase(op);
  } else {
    SOMETIMES(kDelegationFailed);
    DECISION(name, "takes {} back from node {}: {}", (*op)->request, round.owner, result);
    DelegatedRequests::CountFailure(**op, result.for_good || result.outcome == Outcome::kExpired);
    const bool had_no_effect = result.outcome != Outcome::kUnknown && !call.was_in_doubt;
    if (had_no_effect) requests_.Restore(*object, static_cast<size_t>(op - queued.begin()));
    StopDelegatingTo(round.owner, *object);
  }
  if (round.calls.empty()) Complete(*object, round);
  core_->scheduler->OnActivity(*object);
}

// Answers the delegated requests that the newest entry remembers. The owner's answer may be lost,
// and a later entry may have forgotten them.
void Delegation::AnswerFromWindow(Object& object, Round& round) {
  if (!evaluator_->Decode(object)) return;
  auto& queued = object.requests.queued;
  for (OpPtr& op : queued) {
    if (!op->in_doubt || !round.calls.contains(op->call)) continue;
    const auto* const slot = object.decoded.window.FindClient(op->request.id.client);
    if (slot == nullptr || slot->sequence != op->request.id.sequence) continue;
    core_->seam.owner_link->Abandon(round.calls.extract(op->call).mapped().number);
    round.versions.insert(slot->entry);
    round.resend_at = std::max(round.resend_at, core_->Now() + round.timeout);
    CHECK(evaluator_->AnswerRepeated(object, op));
  }
  queued.erase(std::remove(queued.begin(), queued.end(), nullptr), queued.end());
  if (round.calls.empty()) Complete(object, round);
}

// Ends a round whose calls are all answered. The object is still contended if it has had an entry
// in the meantime that answers none of them.
void Delegation::Complete(Object& object, const Round& round) {
  Contention::Delegating* const state = DelegatingOf(object);
  if (state != nullptr && !round.versions.empty()) {
    state->served = *round.versions.rbegin();
    if (state->served.value() > round.known.value() + round.versions.size())
      Prolong(*state, core_->Now() - round.begun);
  }
  if (!round.versions.empty()) ExtendNearDeadlines(*core_, object);
  Close(object.name);
  queue_->Reschedule(object);
}

void Delegation::OnTimer(const std::string& name) {
  Round& round = rounds_.at(name);
  Object* const object = objects_->Find(name);
  if (object == nullptr || !object->HasQueued()) return Close(name);
  const Instant now = core_->Now();
  const auto is_fetching = [this](const auto& call) {
    return core_->seam.owner_link->IsFetching(call.second.number);
  };
  // A claim shows that the owner is busy with a long write, or has to wait for another replica.
  // While this replica applies a large entry, the owner is likely to do the same.
  if (object->IsClaimed() || object->IsApplying() ||
      std::ranges::any_of(round.calls, is_fetching)) {
    round.progress_at = now;
    round.timeout = std::max(round.timeout, kOwnerTimeoutLeast);
    round.resend_at = std::max(round.resend_at, now + round.timeout);
  }
  const Duration writing = TimeToWrite(object->log().PendingBytes());
  const Instant silent_at = round.progress_at + round.timeout + writing;
  if (const Instant end = std::min(silent_at, round.resend_at + writing); now < end) {
    round.timer =
        core_->seam.executor->After(end - now, core_->Guarded([this, name] { OnTimer(name); }));
    return;
  }
  SOMETIMES(kDelegationTimedOut);
  DECISION(name, "takes {} requests back from node {}, whose last progress was at {}",
           round.calls.size(), round.owner, round.progress_at);
  for (const OpPtr& op : object->requests.queued) {
    if (!round.calls.contains(op->call)) continue;
    DelegatedRequests::CountFailure(*op, /*is_final=*/false);
    if (PLANTED_BUG(kTakenBackUnderNewId)) op->request.id = {};
  }
  if (now >= silent_at) StopDelegatingTo(round.owner, *object);
  if (auto* const state = DelegatingOf(*object)) Prolong(*state, state->round_time);
  Close(name);
  queue_->Reschedule(*object);
}

void Delegation::OnCancelled(Object& object) {
  DelegatedRequests::CountFailure(*object.requests.queued.front(), /*is_final=*/true);
  requests_.Restore(object, /*index=*/0);
}

void Delegation::Close(const std::string& name) {
  const auto round = rounds_.extract(name);
  if (round.empty()) return;
  core_->seam.executor->Cancel(round.mapped().timer);
  for (const auto& [key, call] : round.mapped().calls) core_->seam.owner_link->Abandon(call.number);
}

}  // namespace paxosstore
