#include "core/replica/shard.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/sometimes.h"
#include "core/paxoslog/default_object.h"
#include "core/replica/objects/object_names.h"
#include "core/replica/shard_impl.h"

namespace paxosstore {

Shard::Impl::Impl(ShardContext context, const ShardOptions& options)
    : core(std::move(context), options, this),
      members(&core),
      objects(&core, &members),
      elements(&core, &members, &objects),
      requests(&core, &members, &objects, &elements.copier,
               [this](Object& object) { recovery.Start(object); }),
      answers(&core, &members, &objects),
      rows(&core, &members, &objects, &requests, &answers),
      recovery(&core, &members.generations, &objects),
      reconfiguration(&core, &members, &objects, &requests,
                      {[this] { OnMembers(); },
                       [this](NodeId from, const Frame& frame) { ReceiveFrame(from, frame); },
                       [this] { return recovery.IsForced(); },
                       [this](NodeId node) { heartbeats_.Poll(node); }}),
      heartbeats_(&core, &members),
      rejoining_(&core, &members, &objects, &heartbeats_, [this] { inventory_.Continue(); }),
      inventory_(&core, &members, &objects, &recovery),
      damaged_(&core, &members, &objects),
      anti_entropy_(&core, &members, &objects, &elements, &recovery, &inventory_, &damaged_),

      collector_(&core, &members, &objects, &elements.applier) {
  objects.SetListeners({&elements, &requests, &collector_, &reconfiguration});
  core.seam.network->SetHandler([this, alive = core.alive](NodeId from, const Frame& frame) {
    if (*alive) ReceiveFrame(from, frame);
  });
  OnMembers();
  // A replica that has lost its list of members may find more damage before it learns that it is
  // one of them. The loss that it still has to announce covers that damage too.
  if (!takes_part_ && !members.generations->announced) core.seam.store->SetHooks(StoreHooks());
  reconfiguration.Start();
}

// Runs at the start and after each membership change.
void Shard::Impl::OnMembers() {
  const Configuration& now = members.configuration;
  if (now.changed() && core.seam.on_members != nullptr) core.seam.on_members(now);
  if (now.changed() && !reconfiguration.is_member()) {
    SOMETIMES(kRemoved);
    DECISION(kWholeNode, "stops its replica: it is no member of {}", now);
    core.failed = true;
    return requests.RefuseAll(WhyStopped());
  }
  if (members.groups.all().empty()) return;
  requests.Regroup();
  if (!std::exchange(takes_part_, true)) return TakePart();
  rejoining_.Regroup();
  inventory_.Regroup();
  elements.comparer.Regroup();
  objects.Regroup();
  elements.copier.Regroup();
}

void Shard::Impl::TakePart() {
  if (!members.groups.alone()) core.seam.store->SetHooks(StoreHooks());
  if (!members.generations->announced) rejoining_.Begin();
  if (!members.groups.alone()) elements.FindMissing();
  anti_entropy_.Start();
  heartbeats_.Start();
  requests.expiry.Start();
  collector_.Start();
}

// --- events from the parts

void Shard::Impl::OnTurnEnd() {
  // A ballot must never carry a generation that this replica has not entered.
  if (!core.failed)
    CHECK_LE(members.groups.incarnation(), MakeIncarnation(members.generations->own.value(),
                                                           core.seam.store->incarnation().value()));
  if (core.repair.TakeNews() && !core.failed) heartbeats_.SendAll();
  objects.EndTurn();
  if (!draining_) return requests.queue.HandOutResults();
  const std::shared_ptr<bool> alive = core.alive;
  requests.queue.HandOutResults();  // forwarding nodes may still have to fetch some results
  if (*alive) CheckDrained();
}

void Shard::Impl::OnForgotten() {
  ++core.stats.damaged_objects;
  if (takes_part_) rejoining_.Begin();
}

EntryStoreHooks Shard::Impl::StoreHooks() {
  EntryStoreHooks hooks;
  hooks.recall = [this, alive = core.alive](std::string_view name) {
    return *alive && !core.failed ? objects.Recall(name) : std::nullopt;
  };
  hooks.on_forgotten = [this, alive = core.alive] {
    if (!*alive || core.failed) return;
    Turn turn(&core);
    OnForgotten();
  };
  return hooks;
}

// --- shutdown

const char* Shard::Impl::WhyStopped() const {
  if (members.configuration.WasRemoved(core.seam.self))
    return "this node was removed from the cluster";
  if (!reconfiguration.is_member()) return "this node does not hold the key";
  return core.failed ? "this shard has stopped" : "this node is shutting down";
}

void Shard::Impl::Drain(absl::AnyInvocable<void() &&> drained) {
  Turn turn(&core);
  draining_ = true;
  DECISION(kWholeNode, "drains shard {}, with {} requests open", core.seam.shard,
           requests.queue.size());
  requests.expiry.Stop();
  collector_.Stop();
  reconfiguration.Stop();
  requests.waiting.RefuseAll("this node is shutting down");
  drained_ = std::move(drained);
}

// Once no request is left, records which entries are chosen and applies them to the engine, so that
// the next start need not determine them again.
void Shard::Impl::CheckDrained() {
  if (drained_ == nullptr || !requests.idle()) return;
  auto drained = std::exchange(drained_, nullptr);
  elements.ApplyAll();
  if (!core.failed) {
    rows.SendNotices();
    objects.rows.MarkAll();
    objects.ForEach([&](Object& object) {
      if (object.log().needs_mark() && !object.HasBatch()) objects.writer.MarkChosen(object);
    });
  }
  if (core.failed) return core.seam.executor->Post(std::move(drained));
  core.seam.engine->Flush(
      [this, alive = core.alive, drained = std::move(drained)](const absl::Status&) mutable {
        if (!*alive) return;
        core.seam.store->Barrier(
            [drained = std::move(drained)](const absl::Status&) mutable { std::move(drained)(); });
      });
}

ShardStats Shard::Impl::stats() const {
  ShardStats stats = core.stats;
  stats.queued = requests.queue.size();
  stats.resident_objects = objects.resident().size() + objects.rows.size();
  stats.resident_bytes = objects.resident().bytes() + objects.rows.bytes();
  stats.disk_full = !core.seam.store->HasRoom();
  stats.voters = reconfiguration.is_member() ? UINT32_MAX : 0;
  for (const Group* group : members.groups.all())
    stats.voters =
        std::min(stats.voters, static_cast<uint32_t>(members.health.Voters(*group).count()));
  const EntryStore::Counts counts = core.seam.store->counts();
  stats.stored_objects = counts.objects;
  stats.tombstones = counts.tombstones;
  stats.objects_recovering = counts.recovering;
  std::erase_if(stats.recovering, [this](const std::string& name) {
    const auto stored = core.seam.store->SummaryOf(name);
    return !stored.has_value() || !stored->recovering;
  });
  stats.lacking_elements = elements.copies.FirstNames();
  stats.shards_restoring =
      !members.generations->knows_all || counts.recovering > 0 || elements.IsRestoring() ? 1 : 0;
  stats.objects_behind += elements.CountLacking();
  stats.awaited = rejoining_.Awaited();
  const bool complete = members.generations->knows_all && anti_entropy_.found_little() &&
                        reconfiguration.has_taken_over();
  stats.shards_held = reconfiguration.is_member() ? 1 : 0;
  stats.shards_incomplete = members.groups.alone() || complete ? 0 : 1;
  stats.shards_stalled = core.backlog.IsStalled() ? 1 : 0;
  stats.backlog_bytes = core.backlog.bytes();
  stats.quarantine_files = damaged_.files().files.size();
  stats.quarantine_bytes = damaged_.files().bytes;
  return stats;
}

void Shard::Impl::CheckInvariants() {
  if (core.failed) return;
  core.CheckInvariants();
  members.CheckInvariants();
  objects.CheckInvariants(
      [this](const Object& object) { elements.applier.CheckInvariants(object); });
  elements.CheckInvariants();
  requests.CheckInvariants();
  recovery.CheckInvariants();
  reconfiguration.CheckInvariants();
  heartbeats_.CheckInvariants();
  rejoining_.CheckInvariants();
  inventory_.CheckInvariants();
  damaged_.CheckInvariants();
  anti_entropy_.CheckInvariants();
  rows.CheckInvariants();
  collector_.CheckInvariants();

  CHECK(takes_part_ || members.groups.all().empty());
}

// --- the public interface

Shard::Shard(ShardContext context, const ShardOptions& options)
    : impl_(std::make_unique<Impl>(std::move(context), options)) {}
Shard::~Shard() = default;

void Shard::Submit(Request&& request, ResultFn&& done) {
  CHECK(!request.commands.empty());
  if (impl_->stopped()) {
    return impl_->requests.queue.RefuseLater(std::move(done), impl_->WhyStopped());
  }
  impl_->requests.Submit(std::move(request), std::move(done));
}

bool Shard::StopWaiting(const std::string& object, uint64_t waiter, bool with_error) {
  return impl_->requests.waiting.Stop(object, waiter, with_error);
}

void Shard::ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done) {
  if (!impl_->stopped()) return impl_->requests.ListObjects(from, limit, std::move(done));
  impl_->core.seam.executor->Post([done = std::move(done)]() mutable {
    std::move(done)(ObjectPage::Refused("this shard has stopped"));
  });
}

bool Shard::Recover(const std::optional<std::string>& object) {
  if (impl_->core.seam.observer != nullptr) impl_->core.seam.observer->OnLossAccepted();
  if (!object.has_value()) return impl_->recovery.ForceRecoveryOfAll();
  return impl_->stopped() || impl_->recovery.ForceRecovery(*object);
}

absl::Status Shard::ChangeMembers(const MemberChange& change) {
  if (impl_->stopped()) return absl::UnavailableError(impl_->WhyStopped());
  return impl_->reconfiguration.Change(change);
}

Membership Shard::membership() const { return impl_->reconfiguration.membership(); }

const Configuration& Shard::configuration() const { return impl_->members.configuration; }

bool Shard::is_member() const { return impl_->reconfiguration.is_member(); }

bool Shard::has_taken_over() const { return impl_->reconfiguration.has_taken_over(); }

std::vector<ReplicaSet> Shard::VotersByGroup() const {
  std::vector<ReplicaSet> voters;
  for (const SlotGroup& group : configuration().AllGroups()) {
    const Group* const held = impl_->members.groups.OfSlot(group.slots.first);
    voters.push_back(held == nullptr ? ReplicaSet() : impl_->members.health.Voters(*held));
  }
  return voters;
}

std::optional<ListReply> Shard::ListHeld(const ListQuery& query) const {
  if (impl_->stopped() || !impl_->members.generations->knows_all) return std::nullopt;
  const ShardContext& seam = impl_->core.seam;
  return ListShared(*seam.store, impl_->members, impl_->objects, seam.self, query,
                    impl_->core.options);
}

bool Shard::HasEarlier(const Request& request) const {
  return impl_->requests.HasEarlier(request) || impl_->rows.HasEarlier(request);
}

bool Shard::DismissWaiters(const SlotSet& slots) {
  return impl_->requests.Vacate(slots) && !impl_->rows.HasRequestsIn(slots);
}

void Shard::Drain(absl::AnyInvocable<void() &&> drained) { impl_->Drain(std::move(drained)); }

void Shard::OnEngineDurable(std::string_view object, EntryId entry) {
  impl_->elements.OnDurable(ObjectStoredAs(object), entry);
}

void Shard::OnEngineFailure(absl::Status status) {
  Turn turn(&impl_->core);
  impl_->core.Fail(std::move(status));
}

bool Shard::KnowsTime() const { return impl_->members.wall_clock.TimeOrNone() != model::kNoTime; }

uint64_t Shard::Token() const { return impl_->requests.queue.Token(); }

uint64_t Shard::live_keys() const { return impl_->objects.writer.CountKeys(Slots()); }

uint64_t Shard::expiring_keys() const { return impl_->core.seam.store->counts().expiring_keys; }

ShardStats Shard::stats() const { return impl_->stats(); }
const ShardMetrics& Shard::metrics() const { return impl_->core.metrics; }
std::optional<Duration> Shard::RoundTripTo(NodeId node) const {
  return impl_->members.health.detector.RoundTrip(node, /*overdue=*/Instant{INT64_MIN});
}
uint64_t Shard::backlog_bytes() const { return impl_->core.backlog.bytes(); }

void Shard::CheckInvariants() { impl_->CheckInvariants(); }

LogState Shard::Inspect(const std::string& name) const {
  const Object* object = impl_->objects.Peek(name);
  if (object != nullptr) return StateOf(object->log());
  StoreHandle handle;
  if (auto of_row = impl_->objects.forms.StateOfRow(impl_->objects.rows.Find(name, &handle)))
    return *std::move(of_row);
  absl::StatusOr<LogState> stored = LoadOrInherit(*impl_->core.seam.store, name);
  return stored.ok() ? *std::move(stored) : LogState{};
}

Shard::Elements Shard::InspectElements(const std::string& name) const {
  const StorageEngine& engine = *impl_->core.seam.engine;
  Elements held;
  held.applied = engine.Applied(name);
  for (bool finished = held.applied == EntryId(); !finished;) {
    const std::string after = held.elements.empty() ? "" : held.elements.back().name;
    auto piece = engine.ReadChanges(name, EntryId(), after, size_t{1} << 20);
    if (!piece.ok()) return {};
    finished = piece->finished;
    std::move(piece->changes.begin(), piece->changes.end(), std::back_inserter(held.elements));
  }
  return held;
}

bool Shard::IsResident(const std::string& object) const {
  StoreHandle handle;
  const RowMemory* const row = impl_->objects.rows.Find(object, &handle).stored.memory;
  return impl_->objects.Peek(object) != nullptr || (row != nullptr && row->cached());
}

}  // namespace paxosstore
