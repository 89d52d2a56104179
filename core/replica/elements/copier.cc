#include "core/replica/elements/copier.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/replica/elements/held_entries.h"
#include "core/runtime/runtime.h"

namespace paxosstore {
namespace {

// One step reads at most this many pieces' worth of entries from the local log.
constexpr auto kOwnPiecesAtOnce = THRESHOLD(kOwnPieces, uint64_t{32});
constexpr ExponentialBackoff kImportBackoff{.first = Seconds(1), .most = Seconds(3600)};

// Returns the number of bytes in `reply`, or 0 if it was built from the local log.
uint64_t BytesOf(const ElementsReply& reply) {
  uint64_t bytes = 0;
  if (reply.round == 0) return bytes;
  for (const ElementsReply::Entry& entry : reply.entries) bytes += entry.value->effects.size();
  for (const StorageEngine::Change& change : reply.changes) {
    bytes += change.name.size() + (change.value.has_value() ? change.value->size() : 0);
  }
  return bytes;
}

}  // namespace

bool Copier::Prepare(Object& object, bool wanted) {
  switch (applier_->BringUp(object)) {
    case Applier::Level::kCurrent:
      return true;
    case Applier::Level::kBehind:
      Start(object, wanted);
      return false;
    case Applier::Level::kApplying:
    case Applier::Level::kFailed:
      break;
  }
  return false;
}

void Copier::Replace(Object& object, const absl::Status& status) {
  CHECK(!status.ok());
  if (!absl::IsDataLoss(status)) return core_->Fail(status);
  SOMETIMES(kElementsDamaged);
  DECISION(object.name, "replaces its elements: {}", status);
  ++core_->stats.damaged_elements;
  object.ForgetDecoded();
  applier_->Drop(object);
  if (!core_->failed) Start(object, /*wanted=*/true);
}

void Copier::Start(Object& object, bool wanted) {
  if (members_->groups.alone()) return DoWithout(object);
  if (object.IsCopying()) {
    if (wanted && !object.engine.copying->wanted) {
      object.engine.copying->wanted = true;
      object.engine.copying->ask_at =
          std::min(object.engine.copying->ask_at, core_->Now() + core_->options.resend_after);
      Arm(core_->options.resend_after);
      if (object.engine.copying->is_long) core_->scheduler->Reschedule(object);
    }
    return;
  }
  SOMETIMES(kCopyStarted);
  ++core_->stats.copies;
  copies_->Begin(object,
                 {applier_->NewCopy(object), 0, object.log().group().self, core_->Now(), wanted});
  AskDonor(object);
}

// Handles missing elements when there is no other replica. The engine may have dropped them because
// of the pending entry; then they are not needed once that entry is settled. Otherwise they are
// lost.
void Copier::DoWithout(Object& object) {
  if (!object.log().HoldsPendingValue()) {
    return core_->Fail(absl::DataLossError(
        "object " + object.name + ": its elements are lost, and there is no other replica"));
  }
  SOMETIMES(kElementsGoneBefore);
  if (!object.protocol.reading() && !object.log().attempting()) objects_->Settle(object);
}

// Sends the query to the current donor or, if that replica is silent, to the next one that is not.
void Copier::AskDonor(Object& object, bool again) {
  CHECK(object.IsCopying());
  Copying& copying = *object.engine.copying;
  const Group& group = object.log().group();
  for (size_t i = 0; i < group.size && members_->health.IsSilent(group.nodes[copying.donor]); ++i) {
    copying.donor = (copying.donor + 1) % group.size;
  }
  if (copying.donor == group.self) copying.donor = (group.self + 1) % group.size;
  copying.round = core_->NextRound();
  if (!again || PLANTED_BUG(kLatePieceDiscarded)) copying.first_round = copying.round;
  if (again) members_->health.Probe(group);
  const Duration most = members_->health.ResendTimeout(group);
  if (copying.timeout == Duration()) copying.timeout = members_->health.AnswerTime(group) * 4;
  if (most > core_->options.resend_after) copying.timeout = most;
  const Duration wait = copying.wanted ? std::min(copying.timeout, most) : most;
  copying.ask_at = core_->Now() + wait;
  Send(object, copying.copy.Query());
  Arm(wait);
}

void Copier::Send(const Object& object, ElementsQuery query) {
  const Copying& copying = *object.engine.copying;
  const NodeId donor = object.log().group().nodes[copying.donor];
  query.object = object.name;
  query.round = copying.round;
  query.chosen = object.log().chosen();
  DECISION(object.name,
           "asks node {} for the elements from entry {} to {}, waits {}, and takes replies to "
           "queries {} to {}",
           donor, query.since, query.chosen, copying.ask_at - core_->Now(), copying.first_round,
           copying.round);
  members_->Send(donor, std::make_shared<const Message>(std::move(query)));
}

// Asks another donor after a short delay, because possibly no replica can help right now. Meanwhile
// the donor that could not help is asked for log entries, unless that was the useless reply.
void Copier::OnUselessReply(Object& object) {
  Copying& copying = *object.engine.copying;
  copying.ask_at = core_->Now() + core_->options.resend_after / 4;
  Arm(core_->options.resend_after / 4);
  if (std::exchange(copying.fallback_round, copying.round) == copying.round) return;
  std::optional<ElementsQuery> fallback = copying.copy.FallbackQuery();
  if (fallback.has_value() && !PLANTED_BUG(kCopyWaitsForLostDonor))
    Send(object, *std::move(fallback));
}

void Copier::Regroup() {
  for (auto next = copies_->list().begin(); next != copies_->list().end();) {
    Object& object = *next++;
    if (members_->groups.Of(object.name) == nullptr) {
      copies_->End(object);
    } else {
      object.engine.copying->donor %= object.log().group().size;
      AskDonor(object);
    }
  }
}

void Copier::Arm(Duration delay) {
  const Instant at = core_->Now() + delay;
  if (timer_ != TimerId()) {
    if (timer_at_ <= at) return;
    core_->seam.executor->Cancel(timer_);
  }
  timer_at_ = at;
  timer_ = core_->seam.executor->After(delay, core_->Guarded([this] {
    timer_ = TimerId();
    OnTimer();
  }));
}

void Copier::OnTimer() {
  const Instant now = core_->Now();
  std::vector<Object*> late;
  Instant next = now + core_->options.resend_after * 16;
  for (Object& object : copies_->list()) {
    if (object.engine.copying->ask_at <= now) {
      late.push_back(&object);
    } else {
      next = std::min(next, object.engine.copying->ask_at);
    }
  }
  for (Object* object : late) {
    if (!object->IsCopying()) continue;
    // The last donor has sent no useful reply, unless this was a deliberate pause (round 0).
    const bool again = object->engine.copying->round != 0;
    if (again) {
      // There may be nothing left to copy. Then no donor would ever send a useful reply.
      if (!PLANTED_BUG(kCopyOutlivesObject)) applier_->BringUp(*object);
      if (core_->failed) return;
      if (!object->IsCopying()) continue;
      SOMETIMES(kCopyAskedNext);
      DECISION(object->name, "has had no useful reply from its donor (entry {} has elements: {})",
               object->log().chosen(), HasElements(object->log().chosen_value()));
      object->engine.copying->donor =
          (object->engine.copying->donor + 1) % object->log().group().size;
      object->engine.copying->timeout =
          ExponentialBackoff{.first = {}, .most = core_->options.resend_after}.After(
              object->engine.copying->timeout);
    }
    again ? AskDonor(*object, again) : ResumeInShare(*object);
    if (core_->failed) return;
  }
  if (!copies_->list().empty()) Arm(next - now);
}

// Ends a deliberate pause. A copy that no request waits for continues as a step of repair.
void Copier::ResumeInShare(Object& object) {
  const auto resume = [this](Object& paused) {
    const RepairShare::Meter meter(&core_->repair);
    if (!TakeOwnEntries(paused)) AskDonor(paused);
  };
  if (object.AwaitsCopy() || core_->repair.MayRunNow()) return resume(object);
  Pause(object, core_->options.resend_after * 16);
  core_->repair.Run([this, resume, name = object.name] {
    Object* const paused = objects_->Find(name);
    if (paused != nullptr && paused->IsCopying() && paused->engine.copying->round == 0)
      resume(*paused);
  });
}

// Advances the copy with entries from the local log. Returns false if a donor has to be asked
// instead. Donors forget old changes, and the changes may never fit into one piece, so a copy that
// relied only on donors might never catch up with the writers.
bool Copier::TakeOwnEntries(Object& object) {
  Copying& copying = *object.engine.copying;
  if (!copying.copy.between_passes() || !HasElements(object.log().chosen_value())) return false;
  if (BUGGIFY(kNoEntriesToGive) || PLANTED_BUG(kCopyChasesWrites)) return false;
  ElementsReply own;
  own.since = copying.copy.Query().since;
  const uint64_t bytes_max = kOwnPiecesAtOnce * core_->options.copy_piece_bytes;
  own.entries = EntriesAfter(core_, object, own.since, BUGGIFY(kTinyPieces) ? 1 : bytes_max);
  if (own.entries.empty()) return core_->failed;
  SOMETIMES(kCopyTookOwnEntries);
  (void)CROSSES(kOwnPieces, own.since.value() + own.entries.size() < object.log().chosen().value());
  DECISION(object.name, "continues its copy with {} entries of its own log after {}",
           own.entries.size(), own.since);
  // If these entries turn out to be useless, the timer asks a donor next.
  copying.first_round = copying.round = core_->NextRound();
  Take(object, own);
  return true;
}

void Copier::Receive(NodeId from, const ElementsReply& reply) {
  Object* object = objects_->Find(reply.object);
  if (object == nullptr) return;
  const DecisionScope scope(object->name);
  ProtocolStep step;
  object->protocol.ReceiveChosen(reply.newer, step);
  objects_->CarryOut(*object, std::move(step));
  if (core_->failed || !object->IsCopying()) return;
  // The object's last collection may have been deleted while the donor's reply was in transit. Then
  // there is nothing left to copy, and BringUp ends the copy.
  if (!HasElements(object->log().chosen_value())) {
    applier_->BringUp(*object);
    return;
  }
  // A large piece may always take longer than the timeout. So a late reply counts too.
  Copying& copying = *object->engine.copying;
  const Group& group = object->log().group();
  if (reply.round < copying.first_round || reply.round > copying.round || !group.Contains(from))
    return DECISION(object->name,
                    "discards the elements from node {}: query {} is not among {} to {}", from,
                    reply.round, copying.first_round, copying.round);
  copying.donor = group.IndexOf(from);
  const RepairShare::Meter meter(&core_->repair);
  Take(*object, reply);
}

void Copier::Take(Object& object, const ElementsReply& reply) {
  CHECK(object.IsCopying());
  Copying& copying = *object.engine.copying;
  const StorageEngine& engine = core_->engine;
  const EntryId applied = engine.Applied(object.name);
  const std::string progress = engine.ImportProgress(object.name);
  if (!copying.copy.RestsOn(applied, progress) && !PLANTED_BUG(kCopyRestsOnNothing)) {
    SOMETIMES(kCopyLostItsBase);
    DECISION(object.name, "restarts its copy: the engine has moved to entry {}", applied);
    copying.copy = applier_->NewCopy(object);
    return AskDonor(object);
  }
  // A reply with a version that this replica does not yet know to be chosen cannot be used.
  const EntryId version = reply.entries.empty() ? reply.version : reply.entries.back().entry;
  const DecisionScope scope(object.name);
  DECISION(
      object.name,
      "gets {} entries and {} elements from entry {} to {}; its engine is at {}, its log at {}",
      reply.entries.size(), reply.changes.size(), reply.since, version, applied,
      object.log().chosen());
  ElementCopy::Step step;
  if (version <= object.log().chosen()) step = copying.copy.Receive(reply);
  const uint64_t bytes = step.kind == ElementCopy::Step::Kind::kNothing ? 0 : BytesOf(reply);
  core_->stats.copied_bytes += bytes;
  object.held.Forget();
  if (step.kind != ElementCopy::Step::Kind::kNothing && reply.entries.empty() && !reply.finished) {
    copying.is_long = true;
    if (object.HasQueued()) core_->scheduler->Reschedule(object);
  }
  switch (step.kind) {
    case ElementCopy::Step::Kind::kNothing:
      return OnUselessReply(object);
    case ElementCopy::Step::Kind::kMore:
      return AskOn(object, bytes);
    case ElementCopy::Step::Kind::kImport:
      return Import(object, step, bytes);
    case ElementCopy::Step::Kind::kApply:
    case ElementCopy::Step::Kind::kFinishImport:
      return Finish(object, reply, step);
  }
}

// A second copy must not use up the space that a full disk reserves for deletions. If it does not
// fit, it is dropped and retried after a growing delay. It also has to wait for the data format,
// and until the copy that the previous import replaced is gone.
void Copier::Import(Object& object, const ElementCopy::Step& step, uint64_t bytes) {
  Copying& copying = *object.engine.copying;
  EntryStore& store = *core_->seam.store;
  const EntryId applied = core_->engine.Applied(object.name);
  const bool is_second = applied != EntryId();
  if (is_second && (!store.HasRoom() || core_->Now() < copying.import_at ||
                    store.data_format() < kDataFormatOfAlternateNames ||
                    core_->engine.HasOutdatedCopy(object.name))) {
    DECISION(object.name, "postpones the import of a second copy");
    if (!core_->engine.ImportProgress(object.name).empty()) {
      copying.import_delay = kImportBackoff.After(copying.import_delay);
      copying.import_at = core_->Now() + copying.import_delay;
      applier_->CancelImport(object);
    }
    copying.copy = ElementCopy(applied, {}, /*gathered_max=*/0);
    return Pause(object, core_->options.resend_after * 4);
  }
  if (is_second && PLANTED_BUG(kCopyDropsOldElements)) applier_->Drop(object);
  SOMETIMES(kCopyImported);
  SOMETIMES_IF(is_second, kCopyImportedBeside);
  object.engine.has_data = true;
  Spend(kElementWriteCost, step.batch.ops.size());
  absl::Status imported = core_->engine.Import(object.name, step.batch, step.progress);
  if (!imported.ok()) return core_->Fail(std::move(imported));
  core_->backlog.OnApplied(object.name, step.batch);
  AskOn(object, bytes);
}

void Copier::Finish(Object& object, const ElementsReply& reply, const ElementCopy::Step& step) {
  const bool ends_import = step.kind == ElementCopy::Step::Kind::kFinishImport;
  if (!reply.entries.empty()) {
    ++core_->stats.copied_by_entries;
  } else {
    // A full copy (image) of several pieces ends with the changes made since its first piece, so
    // the last reply alone does not show which kind of copy this was.
    ++(ends_import || step.batch.clear ? core_->stats.copied_by_image
                                       : core_->stats.copied_by_changes);
  }
  SOMETIMES(kCopyEnded);
  const bool restores =
      object.engine.copying->restores || core_->engine.Applied(object.name) == EntryId();
  DECISION(object.name, "ends its copy at entry {}", step.entry);
  if (step.entry > core_->seam.engine->Applied(object.name)) {
    if (applier_->Give(object, step.entry, step.batch, ends_import) == Applier::Level::kFailed)
      return;
    MakeDurable(object);
    if (restores) unflushed_restores_ = unflushed_;
  }
  const bool wanted = object.AwaitsCopy();
  if (object.IsCopying()) copies_->End(object);
  // Entries that were chosen in the meantime are applied from the local log, or copied as well.
  Prepare(object, wanted);
  if (object.IsCopying()) object.engine.copying->restores = restores;
}

bool Copier::IsRestoring() const {
  return unflushed_restores_ > 0 || std::ranges::any_of(copies_->list(), [](const Object& object) {
           return object.engine.copying->restores;
         });
}

// Continues the copy: at once if a request waits for it, and otherwise after the delay that the
// rate limit requires for `bytes`.
void Copier::AskOn(Object& object, uint64_t bytes) {
  Copying& copying = *object.engine.copying;
  if (copying.wanted && !copying.copy.between_passes()) return AskDonor(object);
  const Duration least = Nanoseconds(static_cast<int64_t>(
      bytes * 1'000'000'000 / std::max<uint64_t>(core_->options.copy_bytes_per_second, 1)));
  Pause(object, copying.wanted ? Duration() : least);
}

void Copier::Pause(Object& object, Duration pause) {
  Copying& copying = *object.engine.copying;
  copying.round = 0;  // Marks a deliberate pause.
  copying.ask_at = core_->Now() + pause;
  Arm(pause);
}

// The local log cannot reproduce copied elements, so a power cut may undo the copy. Until the copy
// is durable, this replica does not donate it: a receiver of version 1.0 might drop its own
// elements in exchange.
void Copier::MakeDurable(Object& object) {
  ++object.engine.unflushed_copies;
  ++unflushed_;
  copied_.push_back(&object);
  if (copied_.size() > 1) return;
  core_->seam.executor->After(core_->options.resend_after, core_->Guarded([this] {
    core_->engine.Flush(core_->IfDurable([this, copied = std::exchange(copied_, {})] {
      unflushed_ -= copied.size();
      unflushed_restores_ -= std::min<uint64_t>(unflushed_restores_, copied.size());
      for (Object* one : copied) {
        if (--one->engine.unflushed_copies > 0) continue;
        absl::Status dropped = core_->engine.DropOutdatedCopy(one->name);
        if (!dropped.ok()) return core_->Fail(std::move(dropped));
      }
    }));
  }));
}

}  // namespace paxosstore
