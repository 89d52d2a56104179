#include "core/replica/requests/writer.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <string>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/cluster/members_object.h"
#include "core/model/key_table.h"
#include "core/model/limits.h"
#include "core/model/reply.h"

namespace paxosstore {
namespace {

// Whether the request must not be batched. An entry must not wait for a long request, nor fail
// because of one request that is too large.
bool GoesAlone(const OpPtr& op) {
  return op->pieces == Op::Pieces::kSeveral || op->slices != Op::Slices::kNo ||
         op->too_large != Op::TooLarge::kNo;
}

bool Writes(const OpPtr& op) { return op->writes; }

uint64_t EntryBytesMax(const ShardOptions& options, const Batch& batch) {
  const bool restores =
      std::ranges::all_of(batch.ops, [](const OpPtr& op) { return op->request.restores; });
  return options.object_bytes_max * (restores ? model::kRestoreSizeFactor : 1);
}

// No log entry is larger than this, even if it only deletes, because it has to fit into a message.
constexpr uint64_t kAnyEntryBytesMax = model::kRestoreSizeFactor * model::kObjectBytesMax;

bool MayAddData(const Batch& batch) {
  return std::ranges::any_of(batch.ops, [](const OpPtr& op) {
    return std::ranges::any_of(op->request.commands, &model::Command::MayGrow);
  });
}

uint64_t BytesWithoutDeletions(const Value& value) {
  return value.payload.size() + value.effects.size() - BytesOfDeletions(value.effects);
}

// Returns whether the object's name is too long, either for a new object or when it is repeated for
// each changed element. An existing object with a long name can still be changed and deleted.
bool IsNameTooLong(const Object& object) {
  const size_t bytes = object.name.size();
  return (CROSSES(kObjectNameBytes, bytes > model::kObjectNameBytesMax) &&
          object.log().IsUnwritten()) ||
         bytes * object.decoded.elements.changes().size() > model::kMadeBytesMax;
}

// Encodes the state. While some node cannot decode the time of the last script, that time is kept
// only in this replica's memory.
std::string EncodeFor(uint32_t data_format, model::ObjectState& state) {
  const int64_t script_time_us = state.script_time_us;
  if (data_format < model::kDataFormatOfScriptTime) state.script_time_us = 0;
  std::string bytes = model::Encode(state);
  state.script_time_us = script_time_us;
  return bytes;
}

// A later proposal of this replica can be in the window only if the window comes from a skip value,
// which has the newest proposals of all removed objects of the slot. The batch's proposal may have
// been chosen before that later one.
bool MayHaveWonBeforeRemoval(const Object& object, const Batch& batch) {
  const ProposalId* newest = object.decoded.window.FindProposer(batch.id.proposer);
  return newest != nullptr && *newest > batch.id;
}

// Returns whether the request is a WATCH. Op::writes cannot tell, because it is also set for a
// WATCH that has to remove an expired key.
bool IsWatch(const OpPtr& op) { return std::ranges::any_of(op->request.commands, model::IsLookAt); }

// This is the wrong code of a planted bug. It answers a request before its entry is chosen.
void AnswerEarly(RequestQueue& queue, Batch& batch, size_t i) {
  queue.Answer(*batch.ops[i], Result{Outcome::kOk, batch.replies[i], batch.entry, {}});
}

}  // namespace

Value::Expiry ExpiryOf(const model::StoredKeys& keys) {
  if (keys.expiring == 0) return {};
  const int64_t first_s = keys.first_expiry_ms / 1000 + (keys.first_expiry_ms % 1000 > 0 ? 1 : 0);
  return {static_cast<uint32_t>(keys.expiring),
          static_cast<uint32_t>(std::clamp<int64_t>(first_s, 1, UINT32_MAX))};
}

void Writer::StartNext(Object& object) {
  CHECK(object.HasQueued());
  CHECK(!object.HasBatch());
  const auto begin = object.requests.queued.begin();
  const bool one = object.requests.too_large || GoesAlone(*begin) || BUGGIFY(kOneAtATime);
  const size_t count =
      one ? 1 : std::min<size_t>(object.requests.queued.size(), core_->options.batch_commands_max);
  auto last = std::find_if(begin + 1, begin + static_cast<ptrdiff_t>(count), GoesAlone);
  // WATCH returns the number of its entry, so it has to see the state at the end of that entry.
  const auto watch = std::find_if(begin, last, IsWatch);
  if (TRIGGER(watch != last, kWrittenBehindWatch)) last = std::find_if(watch + 1, last, Writes);
  if (object.IsContended() && delegation_->IsDue(object)) {
    if ((*begin)->writes) return delegation_->Start(object);
    last = std::find_if(begin, last, Writes);
  }
  const bool writes = std::any_of(begin, last, Writes);
  if (writes && fairness_->Yields(object)) {
    SOMETIMES(kYielded);
    return objects_->SendNotice(object);
  }
  if (writes) {
    ProtocolStep step;
    const bool may_propose = object.protocol.MayPropose(step);
    objects_->Do(object, step);
    if (!may_propose) return;
  }
  std::vector<OpPtr> ops(std::make_move_iterator(begin), std::make_move_iterator(last));
  object.requests.queued.erase(begin, last);
  if (!writes) return reader_->Start(object, std::move(ops));
  TryBatch(object, std::move(ops));
}

void Writer::TryBatch(Object& object, std::vector<OpPtr> ops) {
  if (!evaluator_->Decode(object)) {
    for (OpPtr& op : ops) {
      queue_->Refuse(std::move(op), Outcome::kRefused, "the store has failed");
    }
    return;
  }
  if (!copier_->Prepare(object, /*wanted=*/true)) return queue_->PutBack(object, std::move(ops));
  const int64_t stamp = object.decoded.state.stamp_ms;
  clock_->Stamp(object.decoded.state);
  Batch batch;
  batch.entry = object.log().pending_entry();
  batch.window = BUGGIFY(kSmallWindow) ? 1 : core_->options.request_window;
  bool changed = false, is_full = false;
  auto op = ops.begin();
  const CostMeter meter;
  // One entry must not push more than half of the remembered requests out of the window, and a
  // pipeline of short commands must not fill the memory.
  for (; op != ops.end() && batch.remembered * 2 < std::max(batch.window, 2u) &&
         batch.made <= model::kObjectBytesMax && object.decoded.elements.status().ok();
       ++op) {
    if (!batch.ops.empty() && FillsTask(meter.spent())) {
      is_full = true;
      break;
    }
    if (evaluator_->AnswerRepeated(object, *op)) continue;
    if (evaluator_->RefuseIfOvertaken(object, *op)) continue;
    changed |= AddToBatch(object, batch, std::move(*op));
  }
  queue_->PutBack(object, {std::make_move_iterator(op), std::make_move_iterator(ops.end())});
  if (is_full) core_->scheduler->OnProgress(object);
  if (Evaluator::TookTooLong(object)) return RetryInSlices(object, std::move(batch.ops));
  if (object.decoded.elements.gave_up()) {
    Op::TooLarge& too_large = batch.ops.back()->too_large;
    too_large = std::max(too_large, Op::TooLarge::kSuspected);
    return Refuse(object, std::move(batch), Evaluator::TooMuchMade());
  }
  if (!object.decoded.elements.status().ok()) {
    const bool is_refused =
        !batch.ops.empty() && evaluator_->RefuseIfUnreadable(object, batch.ops.back());
    if (is_refused) batch.ops.pop_back();
    queue_->PutBack(object, std::move(batch.ops));
    if (is_refused) return queue_->Reschedule(object);
    return copier_->Replace(object, object.decoded.elements.status());
  }
  if (op != ops.end() && !is_full) SOMETIMES(kBatchCutByWindow);
  if (!changed || object.decoded.state.stamp_ms == model::kNoTime)
    object.decoded.state.stamp_ms = stamp;
  if (changed) return Propose(object, std::move(batch));
  // Nothing would change (for example SETNX on an existing key). The requests are then reads, and
  // must be confirmed by a quorum like any read.
  if (!batch.ops.empty()) {
    SOMETIMES(kWriteWasRead);
    DECISION(object.name, "confirms {} writes like reads: they change nothing", batch.ops.size());
    return reader_->Start(object, std::move(batch.ops));
  }
  if (object.HasQueued()) StartNext(object);
}

// Undoes a batch whose last request has taken too long. The requests before it form a new batch.
void Writer::RetryInSlices(Object& object, std::vector<OpPtr> ops) {
  Op& last = *ops.back();
  const bool starts_now = ops.size() == 1 && last.writes;
  if (last.HoldsQueue()) {
    last.slices = Op::Slices::kNeeded;
  } else {
    last.pieces = Op::Pieces::kSeveral;
  }
  queue_->PutBack(object, std::move(ops));
  evaluator_->Reset(object);
  if (starts_now) return long_writes_->Start(object, /*confirmed=*/false);
  queue_->Reschedule(object);
}

// Evaluates the request and adds it to the batch. Returns true if the request needs an entry. A
// retry of a request that is already in the batch shares its answer.
bool Writer::AddToBatch(Object& object, Batch& batch, OpPtr op) {
  std::vector<model::Reply> replies;
  const RequestId& id = op->request.id;
  // If a watched key is outdated, no attempt of the request can take effect, so nothing has to be
  // remembered. An entry for it would abort the transactions of other clients, whose entries would
  // in turn abort this client's next one.
  if (TRIGGER(Evaluator::IsOutdated(object, op->request), kFailedExecIsAnEntry)) {
    op->writes = false;
  }
  const bool tracked = IsTracked(*op);
  const RequestWindow::ClientSlot* slot =
      tracked ? object.decoded.window.FindClient(id.client) : nullptr;
  bool changed = false;
  if (TRIGGER(slot != nullptr && slot->sequence == id.sequence, kRepeatInBatchActsTwice)) {
    CHECK(slot->entry == batch.entry);  // retries of older entries were answered already
    SOMETIMES(kRepeatMerged);
    DECISION(object.name, "merges {} with its earlier attempt in entry {}", op->request,
             batch.entry);
    absl::StatusOr<std::vector<model::Reply>> first = model::DecodeReplies(slot->answer);
    CHECK(first.ok());
    replies = *std::move(first);
  } else {
    changed = evaluator_->Run(object, *op, replies, &batch.made);
    // A tracked request goes through the log even if it changes nothing. A retry may arrive later,
    // when it would change something, and must find this answer.
    if (TRIGGER(tracked, kUnchangedNotRemembered)) changed = true;
    if (tracked && changed) {
      object.decoded.window.RememberClient(
          {id.client, id.sequence, batch.entry, model::EncodeReplies(replies), id.token},
          batch.window);
      ++batch.remembered;
    }
    DECISION_IF(!changed || !batch.ops.empty() || !op->request.unchanged.empty(), object.name,
                "adds {} to entry {} (needs an entry: {}, a watched key is outdated: {})",
                op->request, batch.entry, changed, Evaluator::IsOutdated(object, op->request));
    CHECK(!tracked || object.decoded.window.Covers(id.client, id.sequence, batch.entry));
  }
  for (const model::Reply& reply : replies) batch.made += BytesOf(reply);
  batch.ops.push_back(std::move(op));
  batch.replies.push_back(std::move(replies));
  return changed;
}

void Writer::Propose(Object& object, Batch batch) {
  CHECK(!batch.ops.empty());
  CHECK_EQ(batch.entry, object.log().pending_entry());
  if (!object.log().IsUnwritten())
    object.decoded.window.RememberProposal(object.log().chosen_value()->id);
  object.decoded.window.EvictLargeAnswers(batch.entry);
  ValuePtr value = MakeValue(object);
  if (TooLarge(object, batch, *value) || IsNameTooLong(object))
    return RefuseTooLarge(object, std::move(batch));
  object.requests.too_large = false;
  DECISION(
      object.name,
      "proposes value {} for entry {}: {} requests, {} bytes of data, {} of remembered requests",
      value, batch.entry, batch.ops.size(), ValueBytes(value), value->window.size());
  CHECK(batch.remembered == 0 || !value->window.empty());
  batch.id = value->id;
  batch.bytes = value->payload.size() + value->effects.size();
  if (batch.ops.size() > 1) SOMETIMES(kCommandsMerged);
  // Until the proposal is decided, the decoded state is that of the proposed entry.
  object.ForgetDecoded();
  for (size_t i = 0; i < batch.ops.size(); ++i) {
    batch.ops[i]->proposed = true;
    batch.ops[i]->proposed_at = core_->TimeOfTurn();
    if (ShardObserver* const observer = core_->seam.observer; observer && !batch.cancels) {
      observer->OnProposing(*value, batch.ops[i]->request, batch.replies[i]);
    }
    if (PLANTED_BUG(kAnsweredWhenProposed)) AnswerEarly(*queue_, batch, i);
  }
  object.requests.batch = std::move(batch);
  objects_->Propose(object, std::move(value));
}

ValuePtr Writer::MakeValue(Object& object) {
  auto value = std::make_shared<Value>();
  value->id = {core_->seam.self, object.log().group().incarnation, ++core_->last_proposal};
  if (object.decoded.state.keys.size() > 1) {
    SOMETIMES(kKeysMovedToElements);
    MoveKeysToElements(object.decoded.state, object.decoded.elements);
  }
  const model::StoredKeys keys = CountKeys(object.decoded.state);
  value->live_keys = IsInternalObject(object.name) ? 0 : static_cast<uint32_t>(keys.count);
  value->expiry = ExpiryOf(keys);
  STEP(value->window = object.decoded.window.Encode(), kWindowNotReplicated);
  value->payload = EncodeFor(core_->seam.store->data_format(), object.decoded.state);
  // An object whose last collection was deleted no longer needs the storage engine. An object that
  // gets its first collection starts without elements.
  if (!model::HasElements(object.decoded.state)) return value;
  value->elements =
      HasElements(object.log().chosen_value()) ? Value::Elements::kChanged : Value::Elements::kAll;
  value->effects = object.decoded.effects.has_value() ? std::move(*object.decoded.effects)
                                                      : Encode(object.decoded.elements.Batch());
  return value;
}

// Returns whether `value` exceeds the size limit. Data must be able to shrink, so deletions do not
// count, nor do the elements that are rewritten by commands that add no data, such as an index.
// A value that does not grow is allowed, because the limit may have been lowered. The large effects
// of a restore do not raise the next write's limit.
bool Writer::TooLarge(const Object& object, const Batch& batch, const Value& value) const {
  const uint64_t total = value.payload.size() + value.effects.size();
  const uint64_t bytes_max = EntryBytesMax(core_->options, batch);
  if (total <= bytes_max) return false;
  if (total > kAnyEntryBytesMax) return true;
  const uint64_t bytes = MayAddData(batch) ? BytesWithoutDeletions(value) : value.payload.size();
  const ValuePtr& before = object.log().chosen_value();
  const bool grows = before == nullptr || bytes > BytesWithoutDeletions(*before) ||
                     bytes - value.payload.size() > model::kObjectBytesMax;
  return TRIGGER(bytes > bytes_max && grows, kObjectsGrowForEver);
}

// Refuses a batch whose object would grow too large to send, which would crash its node. If the
// batch has several requests, they are retried one by one to find the one that exceeds the limit.
void Writer::RefuseTooLarge(Object& object, Batch batch) {
  SOMETIMES(kObjectTooLarge);
  std::string why = "the key, or the keys that share its {tag}, would hold more than " +
                    std::to_string(EntryBytesMax(core_->options, batch)) + " bytes";
  if (IsNameTooLong(object)) {
    why = "the key, or its {tag}, is too long";
  } else if (!MayAddData(batch) && object.decoded.elements.changed()) {
    why = "the request would change too many elements at once, split it into smaller ones";
  }
  object.requests.too_large = batch.ops.size() > 1;
  Refuse(object, std::move(batch), {Outcome::kRefused, {}, EntryId(), why, /*for_good=*/true});
}

// Handles a batch that exceeds a size limit. Its requests are retried separately and after a read,
// and only then end with `refusal` (Op::too_large).
void Writer::Refuse(Object& object, Batch batch, Result refusal) {
  object.ForgetDecoded();
  Op::TooLarge& too_large = batch.ops[0]->too_large;
  if (batch.ops.size() > 1) {
    queue_->PutBack(object, std::move(batch.ops));
  } else if (RULE(too_large == Op::TooLarge::kOnNewestState, kRefusedOnOldState)) {
    if (batch.ops[0]->merged && !batch.cancels)
      return ProposeCancellation(object, std::move(batch));
    DECISION(object.name, "refuses {} as too large on entry {} (confirmed as the newest: {})",
             batch.ops[0]->request, object.log().chosen(),
             too_large == Op::TooLarge::kOnNewestState);
    queue_->Finish(std::move(batch.ops[0]), std::move(refusal));
  } else {
    too_large = Op::TooLarge::kReading;
    return reader_->Start(object, std::move(batch.ops));
  }
  if (object.HasQueued()) StartNext(object);
}

// Handles a merged request that is too large. Its parts may fit one by one, but cannot be separated
// while a late copy of the whole may take effect at the former owner. So this proposes an entry
// that changes no data, and records a higher sequence number for the request's client id.
void Writer::ProposeCancellation(Object& object, Batch batch) {
  const Request& request = batch.ops[0]->request;
  DECISION(object.name, "cancels {} in entry {}, to run its parts separately", request,
           batch.entry);
  evaluator_->Reset(object);
  Evaluator::DescribeNextEntry(*core_, object, object.decoded.state);
  object.decoded.window.RememberClient(
      {request.id.client, request.id.sequence + 1, batch.entry, model::EncodeReplies({})},
      batch.window);
  batch.cancels = true;
  Propose(object, std::move(batch));
}

bool Writer::Settle(Object& object) {
  CHECK(object.HasBatch());
  CHECK_LE(object.requests.batch->entry, object.log().chosen());
  Batch batch = *std::move(object.requests.batch);
  std::optional<model::ObjectState> lost;
  if (PLANTED_BUG(kEvaluatedOnLostState)) lost = object.decoded.state;
  object.requests.batch.reset();
  const bool won = Won(object, batch);
  if (core_->failed || (!won && MayHaveWonBeforeRemoval(object, batch))) {
    const char* const why = core_->failed ? "the store has failed"
                                          : "the key was deleted before this node saw the outcome";
    for (OpPtr& op : batch.ops) queue_->Refuse(std::move(op), Outcome::kUnknown, why);
    return false;
  }
  if (!won) {
    SOMETIMES(kBatchLost);
    DECISION(object.name, "has lost entry {} with value {}, and queues its {} requests again",
             batch.entry, batch.id, batch.ops.size());
    if (PLANTED_BUG(kEvaluatedOnLostState)) object.decoded.state = *std::move(lost);
    queue_->PutBack(object, std::move(batch.ops));
    return false;
  }
  if (batch.cancels && batch.ops[0]->done != nullptr) {
    queue_->PutBack(object, std::move(batch.ops));
    delegation_->OnCancelled(object);
    return true;
  }
  for (size_t i = 0; i < batch.ops.size(); ++i) {
    Op& op = *batch.ops[i];
    const RequestId& id = op.request.id;
    CHECK(!IsTracked(op) || object.decoded.window.Covers(id.client, id.sequence, batch.entry));
    op.proposed = false;
    if (batch.ops[i]->done == nullptr) SOMETIMES(kTimedOutAndDone);
    queue_->Finish(std::move(batch.ops[i]),
                   Result{Outcome::kOk, std::move(batch.replies[i]), batch.entry, {}});
  }
  return true;
}

// Returns whether the batch's value was chosen. In either case, the object's decoded state is that
// of the newest entry afterwards.
bool Writer::Won(Object& object, const Batch& batch) {
  if (object.log().chosen_value()->id == batch.id) {
    object.decoded.entry = object.log().chosen();
    SOMETIMES_IF(object.engine.has_data && !HasElements(object.log().chosen_value()),
                 kWinnerForgotDeletedElements);
    // The chosen entry now contains the changes.
    Evaluator::ForgetChanges(object);
    return true;
  }
  if (!evaluator_->Decode(object)) return false;
  // The log holds only the newest entry. Its window shows whether our proposal was chosen earlier.
  const ProposalId* newest = object.decoded.window.FindProposer(core_->seam.self);
  const bool won = newest != nullptr && RULE(*newest == batch.id, kOwnProposalNotCompared);
  DECISION(object.name,
           "counts its value {} as {}: entry {} is value {}, and names {} as its last chosen one",
           batch.id, won ? "chosen" : "not chosen", object.log().chosen(),
           object.log().chosen_value(), newest);
  if (won) SOMETIMES(kBatchFoundInWindow);
  return won;
}

}  // namespace paxosstore
