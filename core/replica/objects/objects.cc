#include "core/replica/objects/objects.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "core/base/buggify.h"
#include "core/base/planted_bug.h"
#include "core/base/prefetch.h"
#include "core/base/sometimes.h"
#include "core/paxoslog/default_object.h"
#include "core/replica/objects/backoff.h"

namespace paxosstore {
namespace {

// No large catch-up value is sent while the peer's send queue exceeds this size, to protect votes.
constexpr uint64_t kBackedUpBytes = 16 << 20;

// Returns the highest ballot that any replica is known to have promised for the pending entry.
Ballot HighestPromise(const ObjectLog& log) {
  Ballot highest = log.pending().actual().promised;
  for (ReplicaIndex i = 0; i < log.group().size; ++i)
    highest = std::max(highest, log.pending().view(i).promised);
  return highest;
}

// Returns the other member whose ballot is the highest promised one, if any.
std::optional<ReplicaIndex> RivalOf(const ObjectLog& log) {
  const Group& group = log.group();
  const Ballot highest = HighestPromise(log);
  if (highest.replica == group.SelfId() || !group.Contains(highest.replica)) return std::nullopt;
  return group.IndexOf(highest.replica);
}

}  // namespace

// --- loading and eviction

Object* Objects::Get(std::string_view name) {
  const Group* const group = members_->groups.Of(name);
  if (group == nullptr) return nullptr;
  if (Object* object = Find(name); object != nullptr) return object;
  EntryStore& store = *core_->seam.store;
  absl::StatusOr<LogState> stored = store.Load(name);
  if (absl::IsDataLoss(stored.status()) && group->size > 1 && store.Forget(name)) {
    stored = store.Load(name);
    if (stored.ok()) {
      SOMETIMES(kObjectForgotten);
      core_->events->OnForgotten();
    }
  }
  if (!stored.ok()) {
    core_->Fail(stored.status());
    return nullptr;
  }
  const bool unrecorded = stored->unrecorded;
  const Object* const inherits = unrecorded ? inheritance.DefaultOf(name) : nullptr;
  if (core_->failed) return nullptr;
  if (inherits != nullptr) *stored = StateOf(inherits->log());
  if (PLANTED_BUG(kPendingNotLoaded)) stored->pending = {};
  // The replica must not vote until its bootstrap is durable: after a crash it would be neither a
  // new replica nor one that the others can vouch for.
  if (members_->beginning) stored->recovering = true;
  const uint32_t live = stored->chosen_value == nullptr ? 0 : stored->chosen_value->live_keys;
  if (stored->recovering && core_->seam.observer != nullptr) {
    core_->seam.observer->OnRecovering(name, stored->chosen);
  }
  Object& object = resident_.Add(std::make_unique<Object>(
      std::string(name),
      ObjectProtocol(group, &core_->pace, *std::move(stored), OwnerOfFirstEntry(name)),
      core_->seam.engine));
  object.live_in_store = live;
  if (unrecorded) inheritance.OnLoaded(object, inherits);
  core_->events->OnLoaded(object);
  return core_->failed ? nullptr : &object;
}

// A replica that has forgotten something may already have used its right to the first entry. After
// a change of members, so may the replica that was preferred before.
NodeId Objects::OwnerOfFirstEntry(std::string_view name) const {
  // The objects that inherit from a default object have owners of their own.
  if (IsDefaultObject(name)) return NodeId();
  const Generations& generations = members_->generations;
  if (generations.own != Generation() || !generations.knows_all) return NodeId();
  if (members_->configuration.changed() && !PLANTED_BUG(kFirstEntryOwnedAnew)) return NodeId();
  return members_->Preferred(name);
}

void Objects::Regroup() {
  ForEach([this](Object& object) {
    ProtocolStep step;
    if (const Group* group = members_->groups.Of(object.name)) {
      object.protocol.Regroup(group, OwnerOfFirstEntry(object.name), step);
    } else {
      object.protocol.Retire(step);
      object.unapplied.clear();
      Unlink<ApplyTag>(object);
      Unlink<SettleTag>(object);
      notices_.Forget(object);
    }
    Do(object, step);
  });
}

bool Objects::Evict(std::string_view name) {
  Object* const object = Find(name);
  if (object == nullptr) return true;
  if (!object->Idle()) return false;
  if (object->log().needs_mark()) MarkChosen(*object);
  resident_.Remove(*object);
  return true;
}

uint64_t Objects::CountKeys(Slots slots) const {
  return static_cast<uint64_t>(static_cast<int64_t>(core_->seam.store->CountKeys(slots)) +
                               live_difference_.Sum(slots));
}

void Objects::EndTurn() {
  queries_.Send();
  const size_t keep = BUGGIFY(kEvictAtOnce) ? 0 : core_->options.resident_objects_max;
  resident_.Shrink(keep, core_->options.resident_bytes_max, [this](Object& object) {
    if (core_->failed) return;
    // A replica that has lost its disk learns of a new object only from this notice.
    notices_.Send(object);
    if (!object.log().needs_mark()) return;
    SOMETIMES(kMarkedOnLeaving);
    MarkChosen(object);
  });
}

// --- what the protocol asks for

void Objects::Propose(Object& object, ValuePtr value) {
  // The unanimous path is avoided under contention, because competing writers would split the
  // votes.
  const bool unanimous = !object.contention.has_value() && unanimity_.Suits(object.log(), *value) &&
                         !BUGGIFY(kPrepareAnyway);
  const bool fast = object.log().MayGoFast();
  ShardStats& stats = core_->stats;
  ++stats.entries_proposed;
  ++(unanimous ? stats.unanimous_proposals : fast ? stats.fast_proposals : stats.prepares);
  if (unanimous) object.proposed_at = core_->Now();
  // The proposal itself notifies the other replicas that the previous entry is chosen.
  if (fast || unanimous) notices_.Forget(object);
  ProtocolStep step;
  object.protocol.Propose(std::move(value), step, unanimous);
  CarryOut(object, std::move(step));
}

// The request would have been forwarded to the preferred replica if that replica were healthy.
void Objects::OnForwarded(const ForwardQuery& query) {
  if (query.round % kAttemptsMax > 0 && !PLANTED_BUG(kReadAwaitsDeadTwice)) members_->Suspect();
  if (!MayWrite(query.request)) return;
  const NodeId preferred = members_->Preferred(query.request.object);
  if (preferred != core_->seam.self && !PLANTED_BUG(kDeadAwaitedTwice))
    unanimity_.OnPassedBy(preferred);
}

void Objects::CarryOut(Object& object, ProtocolStep&& step) {
  Do(object, step);
  if (core_->failed) return;
  CountLive(object);
  if (step.fell_back) ++core_->stats.prepares;
  if (step.notice) notices_.Owe(object);
  const NodeId writer_before = object.last_writer;
  if (step.chosen) OnChosen(object);
  const bool changed_hands = writer_before != NodeId() && writer_before != object.last_writer;
  Weigh(object);
  if (step.progress) core_->events->Advance(object);
  // The next write will likely reach another replica again, and wait there for the notice.
  if (step.notice && changed_hands && !core_->failed) notices_.Hurry(object);
  core_->events->OnActivity(object);
  if (!core_->failed) object.protocol.CheckInvariants();
}

void Objects::OnChosen(Object& object) {
  if (core_->seam.observer != nullptr) {
    core_->seam.observer->OnChosen(object.name, object.log().chosen(),
                                   *object.log().chosen_value());
  }
  Unlink<SettleTag>(object);
  unanimity_.OnChosen(object.log(), std::exchange(object.two_voted_at, {}));
  object.recovered = false;
  object.last_writer = object.log().chosen_value()->id.proposer;
  object.chosen_at = core_->Now();
  core_->events->OnChosen(object);
  if (core_->failed) return;
  // Until the store knows that this entry is chosen, it keeps the previous one, which may be large.
  EntryStore& store = *core_->seam.store;
  const bool is_short = MUTATE(kMarkedOnlyWhenFull, store.ShortOfRoom(), !store.HasRoom());
  const bool mark_at_once = is_short || BUGGIFY(kMarkAtOnce);
  if (object.log().needs_mark() && mark_at_once) MarkChosen(object);
}

void Objects::Do(Object& object, ProtocolStep& step) {
  for (ProtocolStep::Action& action : step.actions) {
    if (core_->failed) return;
    std::visit([&](auto& what) { Do(object, what); }, action);
  }
}

// Raises the data format if needed: a peer's value may be newer than anything on this disk.
bool Objects::ClaimFormatOf(const EntryRecord& record) {
  EntryStore& store = *core_->seam.store;
  uint32_t format = record.value == nullptr ? 0 : model::DataFormatOf(record.value->payload);
  if (record.value != nullptr)
    format = std::max(format, RequestWindow::DataFormatOf(record.value->window));
  if (record.promised.IsUnanimous() || record.accepted.IsUnanimous())
    format = std::max(format, kDataFormatOfUnanimity);
  if (IsDefaultObject(record.object) || (record.value != nullptr && record.value->skips()))
    format = std::max(format, kDataFormatOfDefaultObjects);
  if (format <= store.data_format()) return true;
  absl::Status raised = store.RaiseDataFormat(format);
  if (!raised.ok()) core_->Fail(std::move(raised));
  return !core_->failed;
}

void Objects::Do(Object& object, Effects::Write& write) {
  write.record.object = object.name;
  if (!ClaimFormatOf(write.record)) return;
  inheritance.BeforeWrite(object);
  write.record.handle = &object.in_store;
  if (write.record.kind == EntryRecord::Kind::kChosen) {
    object.live_in_store = write.record.value->live_keys;
  } else if (write.record.previous_is_chosen) {
    object.live_in_store = object.log().chosen_value()->live_keys;
  }
  if (core_->seam.observer != nullptr)
    ObserveWrite(*core_->seam.observer, object.name, object.log(), write);
  ++object.writes_in_flight;
  const uint64_t bytes = core_->backlog.OnWrite(write.record);
  core_->seam.store->Write(write.record,
                           core_->IfDurable([this, &object, bytes, entry = write.record.entry,
                                             state = std::move(write.state)] {
                             Prefetch(&object);
                             --object.writes_in_flight;
                             core_->backlog.OnDurable(bytes);
                             if (!state.has_value()) return;
                             ProtocolStep step;
                             object.protocol.MarkDurable(entry, *state, step);
                             CarryOut(object, std::move(step));
                           }));
}

bool Objects::IsLarge(const PaxosMessage& message) const {
  return ValueBytes(message) > core_->options.small_value_bytes_max;
}

bool Objects::IsLarge(const ValuePtr& value) const {
  return ValueBytes(value) > core_->options.small_value_bytes_max;
}

bool Objects::IsWritingLarge(const Object& object) const {
  const Instance& pending = object.log().pending();
  return pending.actual().accepted != pending.durable().accepted && IsLarge(pending.actual().value);
}

// A resend is premature while the first copy of a large value is still queued or being written.
bool Objects::MayStillBeWritten(Object& object, const ProtocolStep::Send& send) {
  if (!IsLarge(send.message)) return false;
  const Instant now = core_->Now();
  const bool leaves = !send.again || core_->seam.network->Underway(send.to) > 0;
  if (leaves) object.written_by = now + TimeToWrite(ValueBytes(send.message));
  return send.again && now < object.written_by;
}

// Returns true, and sends a query instead, if the receiver may not have read the last copy of a
// large value. The reply shows that it has read past that copy, and whether it is still writing.
bool Objects::MayStillBeRead(Object& object, const ProtocolStep::Send& send) {
  if (!IsLarge(send.message) || PLANTED_BUG(kLargeSentUnread)) return false;
  if (!object.sent.has_value()) object.sent.emplace();
  const ReplicaIndex to = object.log().group().IndexOf(send.to);
  SentValues& sent = (*object.sent)[to];
  const bool is_new = sent.Add(send.message) && !send.again;
  const bool has_read_on = sent.asked != 0 && members_->distances.HasAnswered(send.to, sent.asked);
  const bool is_writing = send.again && sent.writing && !PLANTED_BUG(kLargeSentUnwritten);
  if (is_new || (has_read_on && !is_writing && !PLANTED_BUG(kLargeSentOnce))) {
    // All earlier copies have arrived or are lost. The receiver may need one again to use this one.
    if (has_read_on && !PLANTED_BUG(kResendStarvesCatchUp)) sent = {};
    sent.Add(send.message);
    sent.asked = 0;
    return false;
  }
  const uint64_t round = core_->NextRound();
  if (sent.asked == 0) sent.asked = round;
  Do(object, ProtocolStep::Ask{ReplicaSet().set(to), round, /*for_read=*/false});
  return true;
}

void Objects::Answer(Object& object, NodeId to, const ReadQuery& query) {
  ReadReply reply = object.protocol.Answer(query);
  reply.writing = IsWritingLarge(object);
  if (reply.newer.has_value()) {
    ProtocolStep::Send value{to, {}, /*again=*/false};
    value.message.chosen = reply.newer;
    if (MayStillBeRead(object, value)) return;
  }
  members_->Send(to, std::make_shared<const Message>(std::move(reply)));
}

void Objects::Receive(Object& object, NodeId from, const ReadReply& reply) {
  if (object.sent.has_value())
    (*object.sent)[object.log().group().IndexOf(from)].writing = reply.writing;
  ProtocolStep step;
  object.protocol.Receive(from, reply, step);
  if (step.caught_up) ++core_->stats.catch_ups;
  CarryOut(object, std::move(step));
}

void Objects::Do(Object& object, ProtocolStep::Send& send) {
  const bool catches_up = send.message.chosen.has_value() && send.message.chosen->value != nullptr;
  if (catches_up && IsLarge(send.message) &&
      core_->seam.network->Underway(send.to) > core_->options.CappedBytes(kBackedUpBytes)) {
    return;
  }
  if (!PLANTED_BUG(kLargeSentAgain) &&
      (MayStillBeWritten(object, send) || MayStillBeRead(object, send))) {
    return;
  }
  if (PLANTED_BUG(kWritesAskFewest) && !send.again && object.log().attempting()) {
    const Group& group = object.log().group();
    if ((group.IndexOf(send.to) + group.size - group.self) % group.size >= group.Majority()) return;
  }
  send.message.object = object.name;
  members_->Send(send.to, std::make_shared<const Message>(std::move(send.message)));
}

void Objects::Do(Object& object, const ProtocolStep::Ask& ask) {
  const AcceptorState& pending = object.log().pending().actual();
  const Ballot holds = IsLarge(pending.value) ? pending.accepted : Ballot();
  const Group& group = object.log().group();
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (!ask.whom[i]) continue;
    if (ask.for_read) members_->ExpectAnswer(group.nodes[i]);
    members_->distances.Ask(group.nodes[i], ask.round, core_->TimeOfTurn());
    queries_.Ask(group.nodes[i], {object.name, ask.round, object.log().chosen(), holds});
  }
}

void Objects::Do(Object& object, const ProtocolStep::SetAlarm& set) {
  if (set.alarm == Alarm::kThirdVote) object.two_voted_at = core_->Now();
  if (set.alarm == Alarm::kRetry) {
    ++core_->stats.preempted;
    AskHowFar(object);
  }
  core_->seam.executor->Cancel(object.timer);
  if (set.wait.kind == Wait::Kind::kBackoff) return BackOff(object, set);
  object.timer = core_->seam.executor->After(TimeFor(object, set),
                                             core_->Guarded([this, &object] { OnAlarm(object); }));
}

// If a majority is far away, the backoff is barely random: three proposers would wake in turn and
// preempt each other. So a rival that has started in the meantime gets its full time too.
void Objects::BackOff(Object& object, const ProtocolStep::SetAlarm& set) {
  const auto on_end = [this, &object, set, awaited = HighestPromise(object.log())] {
    const bool has_new_rival =
        HighestPromise(object.log()) > awaited && !PLANTED_BUG(kNewRivalNotAwaited);
    if (has_new_rival &&
        TimeForWinner(*core_, members_->RoundTrip(object.log().group())) > Duration())
      return BackOff(object, set);
    OnAlarm(object);
  };
  object.timer = core_->seam.executor->After(TimeFor(object, set), core_->Guarded(on_end));
}

void Objects::Do(Object& object, const ProtocolStep::StopAlarm&) {
  core_->seam.executor->Cancel(object.timer);
  object.timer = TimerId();
}

// Measures the round-trip times for the backoff. A replica that has only written lacks them.
void Objects::AskHowFar(Object& object) {
  const Group& group = object.log().group();
  const Instant overdue = core_->Now() - core_->options.resend_after;
  ReplicaSet unknown;
  for (ReplicaIndex i = 0; i < group.size; ++i)
    unknown[i] = i != group.self && members_->distances.NeedsQuestion(group.nodes[i], overdue);
  if (unknown.any()) Do(object, ProtocolStep::Ask{unknown, core_->NextRound(), /*for_read=*/false});
}

void Objects::OnAlarm(Object& object) {
  object.timer = TimerId();
  const Alarm alarm = object.protocol.alarm();
  if (alarm == Alarm::kRecovery) return AskWitnessesAgain(object);
  if (alarm == Alarm::kResend) {
    ++core_->stats.resends;
    unanimity_.OnUnanswered(object.log());
  }
  if (alarm == Alarm::kRetry) AskRival(object);
  if (alarm == Alarm::kThirdVote)
    unanimity_.OnLate(object.log(), core_->Now() - object.proposed_at);
  ProtocolStep step;
  if (!object.protocol.OnAlarm(step)) return;
  if (alarm == Alarm::kHoldBack) return core_->events->Advance(object);
  if (alarm == Alarm::kRetry || alarm == Alarm::kThirdVote) ++core_->stats.prepares;
  if (alarm == Alarm::kTrial) ++core_->stats.trial_rounds;
  CarryOut(object, std::move(step));
}

void Objects::AskWitnessesAgain(Object& object) {
  ProtocolStep step;
  object.protocol.AskAgain(core_->NextRound(), /*awaited=*/!object.queue.empty(), step);
  Do(object, step);
}

// Probes a rival that has not finished in time. If it stays silent, it gets no further backoff.
void Objects::AskRival(Object& object) {
  const std::optional<ReplicaIndex> rival = RivalOf(object.log());
  if (!rival.has_value()) return;
  members_->ExpectAnswer(object.log().group().nodes[*rival]);
  Do(object, ProtocolStep::Ask{ReplicaSet().set(*rival), core_->NextRound(), /*for_read=*/false});
}

// A silent rival cannot finish, so it gets no backoff, except after a second conflict: two
// proposers that cannot reach each other would preempt each other forever via a third replica.
bool Objects::RivalIsSilent(const Object& object, const ProtocolStep::SetAlarm& set) const {
  const ObjectLog& log = object.log();
  if (set.alarm != Alarm::kRetry)
    return members_->IsSilent(log.pending().actual().accepted.replica);
  const std::optional<ReplicaIndex> rival = RivalOf(log);
  return rival.has_value() && object.protocol.conflicts() <= 1 &&
         members_->Silent(log.group())[*rival] && !PLANTED_BUG(kDeafRivalAwaited);
}

Duration Objects::TimeFor(const Object& object, const ProtocolStep::SetAlarm& set) const {
  switch (set.wait.kind) {
    case Wait::Kind::kHedge:
      return members_->AnswerTime(object.log().group());
    case Wait::Kind::kAnswer:
      return BUGGIFY(kResendAtOnce) ? Microseconds(50) : set.wait.mean;
    case Wait::Kind::kThirdVote:
      return unanimity_.Timeout(core_->Now() - object.proposed_at);
    case Wait::Kind::kBackoff:
      break;
  }
  if (RivalIsSilent(object, set)) {
    SOMETIMES(kProposerNotAwaited);
    return {};
  }
  const bool preferred = members_->Preferred(object.name) == core_->seam.self;
  return BackoffDelay(*core_, object, preferred, set.wait.mean) +
         TimeForWinner(*core_, members_->RoundTrip(object.log().group()));
}

void Objects::StartRead(Object& object) {
  ++core_->stats.quick_reads;
  ProtocolStep step;
  object.protocol.StartRead(
      core_->NextRound(), /*settles=*/object.reading.empty(),
      MUTATE(kSilentAskedFirst, members_->Silent(object.log().group()), ReplicaSet()), step);
  Do(object, step);
  core_->events->OnActivity(object);
}

void Objects::Settle(Object& object) {
  StartRead(object);
  core_->events->Advance(object);
}

// --- chosen marks and key counts

// The store counts the keys of the entries that it knows to be chosen; we may know of a newer one.
void Objects::CountLive(Object& object) {
  const ValuePtr& value = object.log().chosen_value();
  const int64_t now = value == nullptr ? 0 : int64_t{value->live_keys} - object.live_in_store;
  if (now == object.live_difference) return;
  live_difference_.Add(SlotOfObject(object.name), now - object.live_difference);
  object.live_difference = now;
}

EntryRecord Objects::TakeMark(Object& object) {
  EntryRecord mark = object.protocol.ChosenMark();
  mark.object = object.name;
  mark.handle = &object.in_store;
  object.live_in_store = object.log().chosen_value()->live_keys;
  CountLive(object);
  return mark;
}

void Objects::MarkChosen(Object& object) {
  core_->seam.store->Write(TakeMark(object), [core = core_, alive = core_->alive](absl::Status s) {
    if (!*alive || core->failed || s.ok()) return;
    Turn turn(core);
    core->Fail(std::move(s));
  });
}

std::optional<LogState> Objects::Recall(std::string_view name) {
  Object* object = Find(name);
  if (object == nullptr) return std::nullopt;
  if (object->log().needs_mark()) TakeMark(*object);  // The store gets the state below.
  return StateOf(object->log());
}

}  // namespace paxosstore
