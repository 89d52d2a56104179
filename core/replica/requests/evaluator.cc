#include "core/replica/requests/evaluator.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/object_of_key.h"
#include "core/base/planted_bug.h"
#include "core/base/slices.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/cluster/object_gate.h"
#include "core/model/change_counts.h"
#include "core/model/command_table.h"
#include "core/model/key_table.h"
#include "core/model/key_versions.h"
#include "core/model/keyspace.h"
#include "core/model/limits.h"
#include "core/model/reply.h"
#include "core/model/script/repeated_script.h"
#include "core/replica/requests/sliced_evaluation.h"

namespace paxosstore {

bool Evaluator::Decode(Object& object) {
  if (object.decoded.entry == object.log().chosen()) return true;
  object.decoded.state = {};
  object.decoded.window = {};
  ForgetChanges(object);
  const ValuePtr& value = object.log().chosen_value();
  if (value != nullptr && !Decode(object, object.log().chosen(), *value)) return false;
  if (PLANTED_BUG(kRequestIdsForgottenAtRestart) && object.IsAsLoaded()) object.decoded.window = {};
  DECISION_IF(!object.log().IsUnwritten(), object.name,
              "decodes entry {}, and remembers the requests of {} clients above entry {}",
              object.log().chosen(), object.decoded.window.clients().size(),
              object.decoded.window.floor());
  object.decoded.entry = object.log().chosen();
  objects_->Weigh(object);
  return true;
}

bool Evaluator::DecodeProposed(Object& object, const Value& value) {
  return Decode(object, object.log().pending_entry(), value);
}

bool Evaluator::Decode(Object& object, EntryId entry, const Value& value) {
  if (model::DecodeObjectState(value.payload, &object.decoded.state) &&
      object.decoded.window.Parse(value.window))
    return true;
  core_->Fail(absl::DataLossError("object " + object.name + ": entry " + ToString(entry) +
                                  ": malformed value"));
  return false;
}

void Evaluator::ForgetChanges(Object& object) {
  const ValuePtr& value = object.log().chosen_value();
  const bool has = value != nullptr && value->elements != Value::Elements::kNone;
  object.decoded.changed = false;
  object.decoded.effects.reset();
  object.held.Forget();
  object.decoded.elements = ElementOverlay(has ? &object.held : nullptr);
}

namespace {

// Whether a watched key is compared by the version of its whole object.
bool GoesByVersion(const Object& object, const SeenKey& seen) {
  return !object.decoded.state.versions.has_value() && !model::EndsWithChangeCount(seen.content) &&
         !PLANTED_BUG(kWatchComparesValue);
}

// The content differs without a write if the key has expired.
bool IsAsSeen(Object& object, const SeenKey& seen) {
  std::string content = ContentOf(object.decoded.state, object.decoded.elements, seen.key);
  if (IsDeclaredObject(object.name))
    content = model::WithChangeCount(std::move(content), object.decoded.elements);
  if (!model::IsSameContent(content, seen.content)) return false;
  model::ObjectState& state = object.decoded.state;
  if (!state.versions.has_value() && !GoesByVersion(object, seen)) return true;
  return !MayBeWrittenAfter(state, object.decoded.elements, seen.key, seen.version.value());
}

// This is the wrong code of a planted bug. It aborts the comparison like a long read.
bool IsAsSeenWithinLimit(Object& object, const Op& op, const SeenKey& seen,
                         const ShardOptions& options) {
  WorkLimit limit(Seconds(1));
  object.decoded.elements.SetPace(op.HoldsQueue() ? 0 : options.read_elements_max);
  return IsAsSeen(object, seen);
}

// The gate refuses all lower tokens, so its lowest one must be accepted even if it is in the
// future.
bool IsDemandedByGate(const ObjectGate* gate, const Request& request) {
  return gate != nullptr && request.id.token == gate->LowestToken(request.object);
}

}  // namespace

// If the clocks were wrong, the window's token bound may already be in the future. The token just
// above that bound does no harm, and is accepted.
bool IsFromFuture(uint64_t token, uint64_t now, const RequestWindow& window) {
  return token > now + kTokenAheadMaxUs && token - 1 > window.TokenBound() &&
         !PLANTED_BUG(kFutureTokenAccepted);
}

bool Evaluator::IsOutdated(const Object& object, const Request& request) {
  return std::ranges::any_of(request.unchanged, [&](const SeenKey& seen) {
    return GoesByVersion(object, seen) && object.log().chosen() > seen.version;
  });
}

void Evaluator::DescribeNextEntry(const ShardCore& core, const Object& object,
                                  model::ObjectState& state) {
  SetNextEntry(state, object.log().pending_entry().value(), core.seam.store->data_format());
  // A string in chunks could outgrow a lowered size limit, and then not be restored from a backup.
  state.next.keeps_strings_whole = core.options.object_bytes_max < model::kObjectBytesMax;
}

bool Evaluator::Run(Object& object, Op& op, std::vector<model::Reply>& replies, uint64_t* grown) {
  CHECK(object.decoded.entry == object.log().chosen());
  DescribeNextEntry(*core_, object, object.decoded.state);
  if (ShardObserver* const observer = core_->seam.observer) {
    observer->OnEvaluating(object.name, object.decoded.state);
  }
  if (op.expire) {
    const uint64_t keys_before = model::CountKeys(object.decoded.state).count;
    const bool removed =
        model::Keyspace(object.decoded.state, object.decoded.elements, object.name).RemoveExpired();
    op.key_counts.expired = keys_before - model::CountKeys(object.decoded.state).count;
    return removed;
  }
  // The commands are skipped here, and ObjectGate::Review then turns the result into a failure.
  if (const ObjectGate* const gate = core_->seam.gate;
      gate != nullptr && gate->MustRecheck(op.request) && gate->Refusal(op.request) != nullptr)
    return false;
  for (const SeenKey& seen : op.request.unchanged) {
    // The watched keys are compared without a limit, because slices only run the commands.
    const bool is_as_seen = MUTATE(kLongReadSkipsWatch, IsAsSeen(object, seen),
                                   IsAsSeenWithinLimit(object, op, seen, core_->options));
    DECISION(object.name,
             "finds key {}, watched at entry {}, {} at entry {} (compared by version: {})",
             seen.key, seen.version, is_as_seen ? "unchanged" : "changed", object.log().chosen(),
             GoesByVersion(object, seen));
    if (!is_as_seen) return false;
  }
  const bool changes = RunOrAbort(object, op, replies, grown);
  if (std::optional<std::string>& hash = object.decoded.state.hash_to_convert; hash.has_value())
    converter_->Convert(object.name, *std::exchange(hash, std::nullopt));
  object.decoded.changed |= changes;
  DECISION(object.name, "evaluates {} on entry {} to {} (changes the object: {})", op.request,
           object.log().chosen(), replies, changes);
  return changes;
}

bool Evaluator::RunOrAbort(Object& object, Op& op, std::vector<model::Reply>& replies,
                           uint64_t* grown) {
  if (op.evaluation != nullptr) {
    const std::shared_ptr<SlicedEvaluation> finished = std::move(op.evaluation);
    CHECK(op.slices == Op::Slices::kNeeded);
    if (finished->Fits(object)) {
      SOMETIMES(kLongWriteAdopted);
      replies = finished->TakeReplies(op);
      return finished->MoveInto(object);
    }
  }
  ElementOverlay& elements = object.decoded.elements;
  // An error from the comparison of watched keys must not be replaced below.
  if (!elements.status().ok()) return false;
  bool changes = false;
  if (op.slices == Op::Slices::kNo) {
    WorkLimit limit(UnslicedCostMax());
    elements.SetPace(op.HoldsQueue() ? 0 : core_->options.read_elements_max);
    changes = RunCommands(op, object.decoded.state, elements, replies, grown);
    changes |= RecordWatches(op.request, object.decoded.state);
    if (!CROSSES(kUnslicedCost, limit.exceeded())) return changes;
  }
  // An aborted command may have mistaken its failed reads for damage, so its error is replaced.
  elements.Fail(absl::CancelledError("the request takes too long to run at once"));
  return changes;
}

bool Evaluator::RecordWatches(const Request& request, model::ObjectState& state) {
  bool changes = false;
  for (const model::Command& command : request.commands) {
    if (IsLookAt(command)) changes |= RecordWatch(state, request.object, command.Key(0));
  }
  return changes;
}

void Evaluator::Reset(Object& object) {
  object.ForgetDecoded();
  CHECK(Decode(object));
}

bool Evaluator::TookTooLong(const Object& object) {
  return absl::IsCancelled(object.decoded.elements.status());
}

bool Evaluator::RefuseIfUnreadable(Object& object, OpPtr& op) {
  const absl::Status& status = object.decoded.elements.status();
  if (!absl::IsResourceExhausted(status)) return false;
  DECISION(object.name, "cannot read the elements for {}: {}", op->request, status);
  queue_->Refuse(std::move(op), Outcome::kRefused, "this node is short of open files or memory");
  Reset(object);
  return true;
}

Result Evaluator::Overtaken() {
  return {Outcome::kRefused, {}, EntryId(), "the object has changed during this read, try again"};
}

bool Evaluator::RefuseIfOvertaken(const Object& object, OpPtr& op) {
  if (op->pieces != Op::Pieces::kOne || op->first_read_at == object.log().chosen()) return false;
  queue_->Finish(std::move(op), Overtaken());
  return true;
}

Result Evaluator::TooMuchMade() {
  return {Outcome::kRefused,
          {},
          EntryId(),
          "the request would write or return more than " + std::to_string(model::kMadeBytesMax) +
              " bytes",
          /*for_good=*/true};
}

bool Evaluator::RunCommands(Op& op, model::ObjectState& state, ElementOverlay& elements,
                            std::vector<model::Reply>& replies, uint64_t* grown) {
  bool changed = false;
  uint64_t made = 0;
  op.key_counts = {};
  for (const model::Command& command : op.request.commands) {
    if (!replies.empty()) {
      if (!KeepWorking()) break;
      made += BytesOf(replies.back());
      // Each script copies the head so that it can be undone, so the head must stay small.
      if (changed && state.keys.size() > 1 &&
          command.spec->group == model::CommandGroup::kScripting)
        MoveKeysToElements(state, elements);
    }
    if (made > THRESHOLD(kMadeBytes, model::kMadeBytesMax)) {
      elements.GiveUp();
      break;
    }
    model::Evaluation evaluation =
        command.spec == &model::kRepeatedScript
            ? model::Evaluate(ExpandRepeatedScript(op.request.commands, command), state, elements,
                              op.request.object)
            : model::Evaluate(command, state, elements, op.request.object);
    made += evaluation.grown;
    op.key_counts.Add(evaluation.key_counts);
    if (grown != nullptr) *grown += evaluation.grown;
    changed = evaluation.changed || (changed && !PLANTED_BUG(kOnlyLastCommandCounts));
    replies.push_back(std::move(evaluation.reply));
  }
  return changed;
}

bool Evaluator::AnswerRepeated(Object& object, OpPtr& op) {
  RequestId& id = op->request.id;
  if (std::exchange(id.first, false) || PLANTED_BUG(kAgainTakenForFirst))
    id.since = object.log().chosen();
  if (id.client == ClientId(0) || !op->writes) return false;
  const RequestWindow::ClientSlot* slot = object.decoded.window.FindClient(id.client);
  if (slot != nullptr && (slot->sequence == id.sequence || PLANTED_BUG(kSequenceNotCompared))) {
    if (slot->entry > object.log().chosen()) {
      return false;  // the earlier attempt is in the current batch, and is not decided yet
    }
    SOMETIMES(kRepeatAnswered);
    DECISION(object.name, "takes {} for a repeat of request {}, which took effect in entry {}",
             op->request, slot->sequence, slot->entry);
    Result result{Outcome::kOk, {}, slot->entry, {}};
    absl::StatusOr<std::vector<model::Reply>> replies = model::DecodeReplies(slot->answer);
    CHECK(replies.ok());
    result.replies = *std::move(replies);
    queue_->Finish(std::move(op), std::move(result));
    return true;
  }
  const bool overtaken =
      slot != nullptr && slot->sequence > id.sequence && !PLANTED_BUG(kOvertakenActs);
  const char* why = nullptr;
  if (overtaken) {
    SOMETIMES(kRequestOvertaken);
    why = "a later request of this client took effect";
  } else if (object.decoded.window.MayHaveForgotten(id.since, id.token)) {
    SOMETIMES(kRequestForgotten);
    why = kRequestForgotten;
  } else if (id.token != 0 && IsFromFuture(id.token, queue_->Token(), object.decoded.window) &&
             !IsDemandedByGate(core_->seam.gate, op->request)) {
    why = kTokenAhead;
  } else {
    DECISION(object.name,
             "takes {} with token {} for new: it remembers request {} of the client, and all above "
             "entry {}, token {}",
             op->request, id.token, slot == nullptr ? 0 : slot->sequence,
             object.decoded.window.floor(), object.decoded.window.token_floor());
    if (!PLANTED_BUG(kExpiresWhileQueued)) id.since = std::max(id.since, object.log().chosen());
    return false;
  }
  DECISION(object.name, "expires {} with token {} at the floor of entry {}, token {}: {}",
           op->request, id.token, object.decoded.window.floor(),
           object.decoded.window.token_floor(), why);
  Result expired{Outcome::kExpired, {}, EntryId(), why};
  if (const uint64_t bound = object.decoded.window.TokenBound(); bound > 0)
    expired.token = bound + 1;
  queue_->Finish(std::move(op), std::move(expired));
  return true;
}

void Evaluator::KeepQueueCurrent(Object& object) {
  CHECK(!object.HasBatch());
  if (PLANTED_BUG(kExpiresWhileQueued)) return;
  auto& queued = object.requests.queued;
  for (auto place = queued.begin(); place != queued.end();) {
    OpPtr& op = *place++;
    RequestId& id = op->request.id;
    if (id.client == ClientId(0) || !op->writes) continue;
    if (!Decode(object)) return;
    const RequestWindow::ClientSlot* slot = object.decoded.window.FindClient(id.client);
    if (op->in_doubt && slot != nullptr && slot->sequence == id.sequence) {
      // The owner has executed this delegated write after all. The write is answered now, because a
      // later entry may no longer hold its reply.
      CHECK(AnswerRepeated(object, op));
      place = queued.erase(place - 1);
      continue;
    }
    if (slot != nullptr && slot->sequence >= id.sequence) continue;
    if (!object.decoded.window.MayHaveForgotten(id.since, id.token))
      id.since = std::max(id.since, object.log().chosen());
  }
}

}  // namespace paxosstore
