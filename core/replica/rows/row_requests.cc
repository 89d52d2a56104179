#include "core/replica/rows/row_requests.h"

#include <algorithm>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/slices.h"
#include "core/base/sometimes.h"
#include "core/cluster/members_object.h"

namespace paxosstore {

RowRequests::RowRequests(ShardCore* core, Members* members, Objects* objects, Requests* requests,
                         ReadAnswers* answers)
    : core_(core),
      members_(members),
      objects_(objects),
      requests_(requests),
      answers_(answers),
      evaluator_(core, &requests->queue),
      sender_(core, members),
      sent_(core, members, objects, &sender_, [this](ActiveRow& active) { Finish(active); }),
      received_(core, members, objects, &active_, &sender_),
      waiting_(core, members, &active_, [this](ActiveRow& active) { Schedule(active); }) {
  if (core->options.bundle_items_max > 0) core->row_path = this;
}

// --- from the arrival of a request to its answer

bool RowRequests::Admit(const Group& group, Request& request, ResultFn& done) {
  const std::string_view name = request.object;
  if (!AreRowsUsable(*core_, *members_) || IsInternalObject(name) || BUGGIFY(kLeaveRowPath))
    return false;
  // A request that needs an Object waits here for a cold string too, and is promoted afterwards.
  const bool suits = SuitsRow(request, core_->options);
  if (core_->failed || !(suits ? objects_->forms.MakeRow(name) : IsColdString(name))) return false;
  if (!posted_at_.has_value()) active_.ReleaseMemory();
  ActiveRow& active = active_.FindOrAdd(name, group);
  if (active.stage == Stage::kUnused) {
    Schedule(active);
  } else if (active.queued.size() >= core_->options.queue_per_object_max) {
    return false;
  }
  DECISION(name, "queues {} at the row, behind {} requests", request,
           active.queued.size() + active.started.ops.size());
  Op& op = *active.queued.emplace_back(requests_->queue.NewOp(request, done));
  op.suits_row = suits;
  requests_->queue.Open(op, posted_at_.has_value() ? *posted_at_ : core_->Now());
  return true;
}

bool RowRequests::IsColdString(std::string_view name) const {
  if (objects_->Peek(name) != nullptr) return false;
  StoreHandle handle;
  const StoredRow row = objects_->rows.Find(name, &handle).stored;
  return row.chosen != EntryId() && IsQuiet(row) && !row.memory->cached();
}

void RowRequests::Schedule(ActiveRow& active) {
  active.stage = Stage::kScheduled;
  scheduled_.push_back(&active);
  if (!posted_at_.has_value()) PostStart();
}

void RowRequests::PostStart() {
  posted_at_ = core_->Now();
  auto start = core_->Guarded([this] { StartScheduled(); });
  // While messages wait in long queues, a pause adds little latency, and fuller bundles save work.
  const Duration pause = scheduled_.size() == 1 && scheduled_.front()->stage == Stage::kScheduled
                             ? members_->health.QueueDelay(*scheduled_.front()->group)
                             : Duration();
  if (pause == Duration()) return core_->seam.executor->Post(std::move(start));
  core_->seam.executor->After(std::min(pause, core_->options.request_timeout / 32),
                              std::move(start));
}

void RowRequests::StartScheduled() {
  evaluator_.ReadClock(members_->wall_clock);
  if (!waiting_.empty()) waiting_.ResumeDue();
  const CostMeter meter;
  size_t next = 0;
  while (next < scheduled_.size() && !core_->failed) {
    ActiveRow& active = *scheduled_[next++];
    if (active.stage == Stage::kScheduled && !Start(active)) Promote(active);
    sent_.SendFull();
    // A row costs little, so the meter is not read after each one.
    if (next % 4 == 0 && FillsTask(meter.spent())) break;
  }
  scheduled_.erase(scheduled_.begin(), scheduled_.begin() + static_cast<ptrdiff_t>(next));
  posted_at_.reset();
  if (!scheduled_.empty()) PostStart();
  sent_.SendAll();
}

// Starts all queued requests of the row, or lets them wait for its value or its pending entry.
// Returns false if they need an Object.
bool RowRequests::Start(ActiveRow& active) {
  const DecisionScope scope(active.name);
  const Row row = objects_->rows.FindOrInherit(active.name, &active.handle);
  if (core_->failed || !AreRowsUsable(*core_, *members_) || BUGGIFY(kLeaveRowPath)) return false;
  if (!IsQuiet(row.stored)) return waiting_.Add(active, row.stored, sent_.write_time());
  const EntryId version = VersionOf(row.stored);
  ValueView chosen;
  std::string inherited;
  if (version != EntryId()) {
    if (row.inherits != nullptr) {
      EncodeValue(*row.inherits->log().chosen_value(), inherited);
    } else if (!CacheValue(active, row)) {
      Load(active, version);
      return true;
    }
    if (!ParseValue(
            row.inherits != nullptr ? std::string_view(inherited) : row.stored.memory->value(),
            &chosen)) {
      objects_->rows.Clear(row);  // The general path reads the value again, and handles the damage.
      return false;
    }
  }
  Ballot ballot;
  if (std::ranges::any_of(active.queued, &Op::writes)) {
    ballot = sent_.BallotFor(row, chosen, *active.group);
    if (ballot.IsNone() || core_->backlog.IsHalfFull() || core_->seam.store->ShortOfRoom())
      return false;
  }
  const RowEvaluator::Verdict verdict = evaluator_.Evaluate(active, version, chosen);
  if (verdict == RowEvaluator::Verdict::kRead) sent_.Read(active, row);
  if (verdict == RowEvaluator::Verdict::kWrite)
    sent_.Propose(active, row, ballot, chosen, evaluator_.value());
  return verdict != RowEvaluator::Verdict::kGeneral;
}

void RowRequests::Finish(ActiveRow& active) {
  Batch& batch = active.started;
  for (size_t i = 0; i < batch.ops.size(); ++i) {
    batch.ops[i]->proposed = false;
    requests_->queue.Finish(std::move(batch.ops[i]),
                            Result{Outcome::kOk, std::move(batch.replies[i]), batch.entry, {}});
  }
  batch.ops.clear();
  active.queued.empty() ? active_.Remove(active) : Schedule(active);
}

// --- skip values

bool RowRequests::ProposeSkip(const Row& row, const ValueView& chosen, const ValueView& skip) {
  EntryStore& store = *core_->seam.store;
  if (!AreRowsUsable(*core_, *members_) || store.data_format() < kDataFormatOfBundledPrepares ||
      !IsQuiet(row.stored) || store.ShortOfRoom() || BUGGIFY(kLeaveRowPath))
    return false;
  if (!FitsBundle(row.name, skip, core_->options) || !FitsBundle(row.name, chosen, core_->options))
    return false;
  const Group& group = *members_->groups.Of(row.name);
  const DecisionScope scope(row.name);
  if (!row.stored.memory->cached()) objects_->rows.Cache(*row.stored.memory, chosen.encoded);
  ActiveRow& active = active_.FindOrAdd(row.name, group);
  active.handle = *row.handle;
  active.started.entry = VersionOf(row.stored).Next();
  active.skip_deadline = core_->TimeOfTurn() + core_->options.request_timeout;
  sent_.Propose(active, row, sent_.BallotFor(row, chosen, group), chosen, skip);
  sent_.SendFull();
  return true;
}

void RowRequests::PromoteSkips() {
  for (const ActiveRow& active : active_.all()) {
    if (active.stage == Stage::kBundled && active.started.ops.empty()) Promote(active);
  }
}

// --- cold values

// Makes sure that the row's value is cached. Returns false if that would wait for the disk.
bool RowRequests::CacheValue(ActiveRow& active, const Row& row) {
  RowMemory& memory = *row.stored.memory;
  memory.used = true;
  if (memory.cached()) return true;
  const std::string loaded = std::move(active.load.value);
  const std::optional<std::string_view> value =
      !loaded.empty() && active.load.entry == row.stored.chosen
          ? std::optional<std::string_view>(loaded)
          : core_->seam.store->TryReadChosen(row.name, row.handle);
  if (value.has_value()) objects_->rows.Cache(memory, *value);
  return value.has_value();
}

void RowRequests::Load(ActiveRow& active, EntryId entry) {
  // A read cannot be cancelled, so those whose requests have timed out count too.
  if (last_load_ - finished_loads_ >= core_->options.queue_total_max) {
    for (OpPtr& op : std::exchange(active.queued, {}))
      requests_->queue.Refuse(std::move(op), Outcome::kRefused,
                              "too many requests are waiting on this shard");
    return active_.Remove(active);
  }
  SOMETIMES(kColdReadAwaited);
  DECISION(active.name, "waits for the disk to read entry {}", entry);
  ++core_->stats.cold_reads;
  active.stage = Stage::kLoading;
  active.load = {++last_load_, TimerId(), entry, {}};
  TimeOutLoad(active);
  auto done = [this, alive = core_->alive, name = active.name,
               number = last_load_](std::optional<std::string_view> value) {
    if (!*alive || core_->failed) return;
    ++finished_loads_;
    ActiveRow* const waiting = active_.Find(name);
    if (waiting == nullptr || waiting->stage != Stage::kLoading || waiting->load.number != number)
      return;
    Turn turn(core_);
    core_->seam.executor->Cancel(waiting->load.timeout);
    if (waiting->queued.empty()) return active_.Remove(*waiting);
    if (!value.has_value()) return Promote(*waiting);
    waiting->load.value = *value;
    Schedule(*waiting);
  };
  core_->seam.store->ReadChosen(active.name, std::move(done));
}

// Refuses the row's requests as they become due. The row keeps waiting, so that a retry does not
// start another read.
void RowRequests::TimeOutLoad(ActiveRow& active) {
  const Instant now = core_->TimeOfTurn();
  for (OpPtr& op : active.queued) {
    if (op->deadline <= now)
      requests_->queue.Refuse(std::move(op), Outcome::kRefused,
                              "timed out while the key was read from the disk");
  }
  std::erase(active.queued, nullptr);
  const Duration wait = active.queued.empty() ? core_->options.request_timeout
                                              : active.queued.front()->deadline - now;
  active.load.timeout =
      core_->seam.executor->After(wait, core_->Guarded([this, &active] { TimeOutLoad(active); }));
}

// --- messages

void RowRequests::Receive(NodeId from, const RowMessage& message, DeliverFn deliver) {
  for (const Bitmap& bitmap : message.bitmaps) {
    bitmap.kind == Bitmap::Kind::kChosen ? received_.Learn(from, bitmap, deliver)
                                         : sent_.Receive(from, bitmap, deliver);
    if (core_->failed) return;
  }
  if (!message.bundle.has_value() || !ParseItems(*message.bundle, &items_)) return;
  const Bundle& bundle = *message.bundle;
  if (bundle.reads()) {
    sender_.Answer(from, Bitmap::Kind::kCurrent, bundle,
                   answers_->Receive(from, bundle.number, items_));
  } else if (bundle.ballot.replica == from) {
    received_.Receive(from, bundle, items_, deliver);
  }
}

// --- leaving rows to the general path

void RowRequests::Promote(const ActiveRow& active) {
  if (!core_->failed) objects_->Get(std::string(active.name));
}

RowPath::Proposal RowRequests::ProposalOf(std::string_view name) const {
  const ActiveRow* const active = active_.Find(name);
  return active != nullptr && active->stage == Stage::kBundled ? SentBundles::ProposalOf(*active)
                                                               : Proposal();
}

std::string_view RowRequests::VoteOf(std::string_view name, const StoredRow& row) const {
  return row.accepted.replica == core_->seam.self ? ProposalOf(name).value
                                                  : received_.VoteOf(name, row);
}

void RowRequests::HandOver(Object& object) {
  ActiveRow* const active = active_.Find(object.name);
  if (active == nullptr) return;
  if (active->stage == Stage::kLoading) core_->seam.executor->Cancel(active->load.timeout);
  if (active->stage == Stage::kWaiting) waiting_.Remove(*active);
  // A row that is still preparing has not voted for its value.
  ValuePtr proposed = object.log().pending().actual().value;
  if (proposed == nullptr && object.log().attempting())
    proposed = *DecodeValue(SentBundles::ProposalOf(*active).value);
  if (active->stage == Stage::kBundled) sent_.HandOver(*active, object);
  Batch started = std::exchange(active->started, {});
  std::vector<OpPtr> queued = std::exchange(active->queued, {});
  active_.Remove(*active);
  requests_->TakeOver(object, std::move(started), proposed.get(), std::move(queued));
}

void RowRequests::PromoteBundled() {
  for (const ActiveRow& active : active_.all()) {
    if (active.stage == Stage::kBundled) Promote(active);
  }
}

void RowRequests::PromoteAll() {
  sender_.SendQueued();
  for (const ActiveRow& active : active_.all()) {
    if (active.stage != Stage::kUnused) Promote(active);
  }
  sent_.Clear();
  received_.PromoteAll();
}

bool RowRequests::IsInBundle(std::string_view name, uint64_t number) const {
  const ActiveRow* const active = active_.Find(name);
  return active != nullptr && active->stage == Stage::kBundled &&
         active->item.bundle->message.number == number;
}

bool RowRequests::HasEarlier(const Request& request) const {
  const ActiveRow* const active = active_.Find(request.object);
  if (active == nullptr || request.connection == 0) return false;
  const auto is_earlier = [&](const OpPtr& op) {
    return op->request.connection == request.connection;
  };
  return std::ranges::any_of(active->started.ops, is_earlier) ||
         std::ranges::any_of(active->queued, is_earlier);
}

bool RowRequests::HasRequestsIn(const SlotSet& slots) const {
  return std::ranges::any_of(active_.all(), [&](const ActiveRow& active) {
    return !(active.queued.empty() && active.started.ops.empty()) &&
           slots.Contains(SlotOfObject(active.name));
  });
}

void RowRequests::RefuseAll(const char* why) {
  for (ActiveRow& active : active_.all()) {
    if (active.stage == Stage::kUnused) continue;
    for (std::vector<OpPtr>* ops : {&active.started.ops, &active.queued}) {
      for (OpPtr& op : std::exchange(*ops, {})) {
        const Outcome outcome = op->proposed ? Outcome::kUnknown : Outcome::kRefused;
        requests_->queue.Refuse(std::move(op), outcome, why);
      }
    }
    active_.Remove(active);
  }
}

}  // namespace paxosstore
