#include "core/replica/shard.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <string_view>
#include <utility>
#include <variant>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/sometimes.h"
#include "core/paxoslog/default_object.h"
#include "core/replica/context/heartbeats.h"
#include "core/replica/context/members.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/elements/object_elements.h"
#include "core/replica/membership/reconfiguration.h"
#include "core/replica/objects/object_names.h"
#include "core/replica/objects/objects.h"
#include "core/replica/objects/read_answers.h"
#include "core/replica/ranges/range_copies.h"
#include "core/replica/repair/anti_entropy.h"
#include "core/replica/repair/collector.h"
#include "core/replica/repair/damaged_files.h"
#include "core/replica/repair/inventory.h"
#include "core/replica/repair/recovery.h"
#include "core/replica/repair/rejoining.h"
#include "core/replica/requests/requests.h"
#include "core/replica/rows/row_requests.h"

namespace paxosstore {
namespace {

// Returns whether `message` is of a kind that replicas exchange to serve a read or a write.
bool ServesClient(const Message& message) {
  return std::holds_alternative<RowMessage>(message.body) ||
         std::holds_alternative<PaxosMessage>(message.body) ||
         std::holds_alternative<ReadQuery>(message.body) ||
         std::holds_alternative<ReadBundle>(message.body);
}

// Returns false if `message` has a value that `writer` could not write (LogWriter::PrepareFor).
bool PrepareForValues(LogWriter& writer, const Message& message) {
  const auto prepare = [&](const auto& part) {
    return !part.has_value() || writer.PrepareFor(*ObjectOf(message), part->value);
  };
  if (const auto* m = std::get_if<PaxosMessage>(&message.body))
    return writer.PrepareFor(m->object, m->state.value) && prepare(m->accept_request) &&
           prepare(m->chosen);
  if (const auto* m = std::get_if<ReadReply>(&message.body))
    return writer.PrepareFor(m->object, m->pending.value) && prepare(m->newer);
  const auto* const elements = std::get_if<ElementsReply>(&message.body);
  return elements == nullptr || prepare(elements->newer);
}

}  // namespace

// Owns the parts of the shard, dispatches incoming messages to them, and routes events between
// them.
class Shard::Impl final : private ShardEvents {
 public:
  Impl(ShardContext context, const ShardOptions& options);
  ~Impl() { *core.alive = false; }

  bool stopped() const { return core.failed || draining_ || members.groups.all().empty(); }
  const char* WhyStopped() const;
  void Drain(absl::AnyInvocable<void() &&> drained);
  ShardStats stats() const;
  void CheckInvariants();

  ShardCore core;
  Members members;
  Objects objects;
  ObjectElements elements;
  Requests requests;
  ReadAnswers answers;
  RowRequests rows;
  Recovery recovery;
  RangeCopies ranges;
  Reconfiguration reconfiguration;

 private:
  void OnTurnEnd() override;
  void OnFailure() override {
    rows.RefuseAll("the store has failed");
    requests.RefuseAll("the store has failed");
  }
  void OnForgotten() override;
  void OnRecovered(Object& object) override { inventory_.OnRecovered(object); }

  void OnMembers();
  void TakePart();
  EntryStoreHooks StoreHooks();
  void ReceiveFrame(NodeId from, const Frame& frame);
  void Receive(NodeId from, const PaxosMessage& message);
  void Receive(NodeId from, const ReadReply& reply);
  void Receive(NodeId from, const UnchangedBundle& bundle);
  void Receive(NodeId from, const ForwardQuery& query);
  bool IsProposing(std::string_view name) const;
  void Receive(NodeId from, const RowMessage& body, const Message& message);
  void CheckDrained();

  Heartbeats heartbeats_;
  Rejoining rejoining_;
  Inventory inventory_;
  DamagedFiles damaged_;
  AntiEntropy anti_entropy_;
  Collector collector_;
  bool takes_part_ = false;
  bool draining_ = false;
  absl::AnyInvocable<void() &&> drained_;
};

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
      ranges(&core, &members, &objects, &elements, [this] { return recovery.IsForced(); }),
      reconfiguration(&core, &members, &objects, &requests, &ranges,
                      {[this] { OnMembers(); },
                       [this](NodeId from, const Frame& frame) { ReceiveFrame(from, frame); },
                       [this] { return recovery.IsForced(); },
                       [this](NodeId node) { heartbeats_.Poll(node); }}),
      heartbeats_(&core, &members),
      rejoining_(&core, &members, &objects, &heartbeats_, [this] { inventory_.Continue(); }),
      inventory_(&core, &members, &objects, &recovery, &ranges),
      damaged_(&core, &members, &objects),
      anti_entropy_(&core, &members, &objects, &elements, &recovery, &ranges, &inventory_,
                    &damaged_),
      collector_(&core, &members, &objects, &elements.applier) {
  objects.SetListeners({&elements, &requests, &collector_, &reconfiguration});
  core.seam.network->SetHandler([this, alive = core.alive](NodeId from, const Frame& frame) {
    if (*alive) ReceiveFrame(from, frame);
  });
  OnMembers();
  // A replica that has lost its list of members may find more damage before it learns that it is
  // one of them. The loss that it still has to announce covers that damage too.
  if (!takes_part_ && !members.generations->announced) {
    SOMETIMES_IF(members.generations->blank == 0, kRepairAllowedBeforeJoining);
    core.seam.store->SetHooks(StoreHooks());
  }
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
  anti_entropy_.Regroup();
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
  requests.converter.Stop();
  collector_.Stop();
  rows.PromoteSkips();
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
  stats.objects_behind += elements.CountLacking() + ranges.writer.unflushed();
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
  ranges.CheckInvariants();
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
  return ListShared(*seam.store, impl_->members, impl_->objects, seam.self, query);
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

// The part of Shard that filters the messages of other nodes, and passes each to the right part.

void Shard::Impl::ReceiveFrame(NodeId from, const Frame& frame) {
  if (core.failed || from == core.seam.self) return;
  const auto& message = static_cast<const Message&>(*frame);
  Turn turn(&core);
  // A node that forwards a client's request need not be a member.
  if (const auto* query = std::get_if<ForwardQuery>(&message.body)) return Receive(from, *query);
  if (!reconfiguration.Admits(from, frame)) return;
  const auto* listing = std::get_if<ListQuery>(&message.body);
  // Any node may ask for names, but a query with a fingerprint confirms reads. So it has to pass
  // the same checks as a ReadQuery.
  if (listing != nullptr && listing->with_keys && listing->end_place == 0)
    return inventory_.Receive(from, *listing);
  if (!members.spoken_as.contains(from)) return;
  rejoining_.Follow(from, message.generation);
  if (const auto* beat = std::get_if<Heartbeat>(&message.body)) {
    return heartbeats_.Receive(from, message.generation, *beat);
  }
  if (rejoining_.Disregards(from, message)) return;
  members.health.detector.OnMessage(from, core.TimeOfTurn());
  const std::string* const object = ObjectOf(message);
  if (object != nullptr && !members.groups.Share(from, *object)) return;
  // Messages for an object with a proposal of this replica in flight are never dropped. That is
  // bounded, because no new proposals begin while the backlog is full.
  if (core.backlog.IsFull() && (object == nullptr || !IsProposing(*object)) &&
      core.backlog.Ignores(message))
    return;
  if (rejoining_.ComesBeforeBootstrap(message) || !PrepareForValues(objects.writer, message))
    return;
  objects.inheritance.Exclude(message.excluded);
  if (core.failed) return;
  if (ServesClient(message)) core.repair.NoteClient();
  struct Dispatch {
    Shard::Impl* shard;
    NodeId from;
    const Message& whole;
    void operator()(const RowMessage& m) const { shard->Receive(from, m, whole); }
    void operator()(const PaxosMessage& m) const { shard->Receive(from, m); }
    void operator()(const ReadQuery& m) const { shard->answers.Receive(from, m); }
    void operator()(const ReadReply& m) const { shard->Receive(from, m); }
    void operator()(const ReadBundle& m) const { shard->answers.Receive(from, m); }
    void operator()(const UnchangedBundle& m) const { shard->Receive(from, m); }
    void operator()(const VersionDigest& m) const { shard->anti_entropy_.Receive(from, m); }
    void operator()(const VersionDigestReply& m) const { shard->anti_entropy_.Receive(m); }
    void operator()(const RangeQuery& m) const { shard->ranges.donor.Receive(from, m); }
    void operator()(const RangeReply& m) const { shard->ranges.Receive(from, m); }
    void operator()(const ListQuery& m) const { shard->inventory_.Receive(from, m); }
    void operator()(const ListReply& m) const {
      if (!shard->ranges.Receive(from, m)) shard->requests.listing.Receive(from, m);
    }
    void operator()(const ElementsQuery& m) const { shard->elements.donor.Receive(from, m); }
    void operator()(const ElementsReply& m) const { shard->elements.copier.Receive(from, m); }
    void operator()(const CompareQuery& m) const { shard->elements.comparer.Receive(from, m); }
    void operator()(const CompareReply& m) const { shard->elements.comparer.Receive(from, m); }
    void operator()(const RejoinQuery& m) const { shard->rejoining_.Receive(from, m); }
    void operator()(const RejoinReply& m) const { shard->rejoining_.Receive(from, m); }
    void operator()(const ForwardReply&) const {}  // only a Forwarder handles these
    void operator()(const WaiterNotice&) const {}  // only a Router handles these
    // These messages were handled above.
    void operator()(const MembersNotice&) const {}
    void operator()(const ForwardQuery&) const {}
    void operator()(const Heartbeat&) const {}
  };
  std::visit(Dispatch{this, from, message}, message.body);
}

bool Shard::Impl::IsProposing(std::string_view name) const {
  const Object* const object = objects.Peek(name);
  return object != nullptr ? object->HasBatch() : !rows.ProposalOf(name).value.empty();
}

void Shard::Impl::Receive(NodeId from, const RowMessage& body, const Message& message) {
  rows.Receive(from, body, [&](Message single) {
    single.generation = message.generation;
    single.configuration = message.configuration;
    ReceiveFrame(from, std::make_shared<const Message>(std::move(single)));
  });
}

void Shard::Impl::Receive(NodeId from, const PaxosMessage& message) {
  if (message.claim.has_value())
    return requests.fairness.Receive(from, message.object, *message.claim);
  if (message.entry == EntryId(0) && BUGGIFY(kNoticeIgnored)) return;
  Object* object = objects.Get(message.object);
  if (object == nullptr) return;
  if (members.health.LeftToOthers(object->log(), message)) return SOMETIMES(kGrowthLeftToOthers);
  if (elements.LacksRoomFor(*object, message))
    return DECISION(object->name, "does not vote: its elements are behind, and its disk is full");
  const EntryId entry_before = object->log().pending_entry();
  const bool held_before = object->log().HoldsPendingValue();
  const DecisionScope scope(object->name);
  ProtocolStep step;
  object->protocol.Receive(from, message, step);
  objects.CarryOut(*object, std::move(step));
  if (!core.failed) recovery.CheckAgain(*object);
  if (core.failed || !object->log().HoldsPendingValue() || object->log().attempting()) return;
  if (!held_before || entry_before != object->log().pending_entry()) objects.pending.Watch(*object);
}

void Shard::Impl::Receive(NodeId from, const UnchangedBundle& bundle) {
  for (const ReadQuery& query : bundle.queries) {
    if (!core.failed && members.groups.Share(from, query.object)) Receive(from, Unchanged(query));
  }
}

void Shard::Impl::Receive(NodeId from, const ReadReply& reply) {
  members.health.detector.OnAnswer(from, reply.round, core.TimeOfTurn());
  Object* object = rows.IsInBundle(reply.object, reply.round) ? objects.Get(reply.object)
                                                              : objects.Find(reply.object);
  if (object == nullptr) return;
  objects.Receive(*object, from, reply);
  if (core.failed) return;
  if (object->protocol.reading()) requests.Advance(*object);
  recovery.Receive(*object, from, reply);
}

// Handles a client's request that a node without a replica of the object has forwarded.
void Shard::Impl::Receive(NodeId from, const ForwardQuery& query) {
  if (requests.answers.Receive(from, query) || requests.IsReading(from, query)) return;
  const auto answer = [this, alive = core.alive, from, round = query.round,
                       number = query.request.forward_id](Result result) {
    if (*alive) requests.answers.Answer(from, round, number, std::move(result));
  };
  const auto refuse = [&](const char* why) { answer({Outcome::kRefused, {}, EntryId(), why}); };
  if (stopped()) return refuse(WhyStopped());
  const Group* const group = members.groups.Of(query.request.object);
  if (group == nullptr) return refuse(kGivenAway);
  if (!group->IsQuorum(members.health.Voters(*group))) {
    return refuse("the replicas of the key cannot reach a quorum");
  }
  objects.OnForwarded(query);
  if (!query.newer_than.has_value()) {
    Request request = query.request;
    request.forwarder = from;
    return requests.Submit(std::move(request), answer);
  }
  const auto answer_poll = [this, alive = core.alive, object = query.request.object,
                            after = *query.newer_than, answer](Result result) {
    if (!*alive) return;
    AttachChangedKeys(requests.changes.KeysBetween(object, after, result.version), result);
    answer(std::move(result));
  };
  requests.changes.Await(query.request.object, *query.newer_than,
                         [this, request = query.request, answer_poll] {
                           if (!stopped()) requests.Submit(Request(request), answer_poll);
                         });
}

}  // namespace paxosstore
