#include "sim/store/shards/replica_host.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "core/forward/shard_directory.h"
#include "sim/store/oracles/backlog_limit.h"
#include "sim/store/oracles/shadow/store_shadow.h"
#include "sim/store/oracles/transactions.h"
#include "sim/store/shards/counters.h"
#include "storage/log/format_negotiation.h"

namespace paxosstore::sim {
namespace {

std::string ActorName(NodeId node, ShardId shard) {
  return "n" + ToString(node) + "/s" + ToString(shard);
}

bool HasStoredVote(const HostContext& context, NodeId node, ShardId shard) {
  const auto has_vote = [&](const EntryTrack& entry) {
    return !entry.durable_promise[IndexOf(node)].IsNone();
  };
  return std::ranges::any_of(context.watch->ledger().objects(), [&](const ObjectTrack& object) {
    return context.placement->ShardOfObject(object.name) == shard &&
           std::ranges::any_of(object.entries, has_vote);
  });
}

}  // namespace

// The members are destroyed in reverse order, so the replica is destroyed before its dependencies.
struct ReplicaHost::Process {
  Process(ReplicaHost* host)
      : requests(host->context_.judge, host->node_, host->context_.RequestBound()),
        answers(host->context_.no_gap, host->node_, host->shard_),
        backlog(host->context_.judge, host->node_, host->context_.options->shard),
        replica(host->MakeReplica()) {}

  RequestsEnd requests;
  Answers answers;
  BacklogLimit backlog;
  std::unique_ptr<Replica> replica;
  bool stopping = false;
};

ReplicaHost::ReplicaHost(HostContext context, NodeId node, ShardId shard, Claims* claims)
    : Host(context.simulation, node, ActorName(node, shard)),
      ClaimReporter(claims, node, &disk_),
      context_(context),
      platter_(Salt()) {
  disk_.set_on_durable([this](std::string_view file, uint64_t offset, std::string_view bytes) {
    OnDurableBytes(file, offset, bytes);
  });
  platter_.set_on_empty(
      [this](std::string_view object) { context_.watch->OnDurableEmpty(node_, object); });
  disk_.set_on_directory_sync_asked([this] {
    simulation_->Reach(node_, milestones::kChangesFiles);
    // A replica is deleted file by file, and a fault may wait for any of these steps.
    if (given_away_ && serves() && !holds()) simulation_->Reach(node_, milestones::kClosesReplica);
  });
  disk_.set_stray_targets([this] {
    std::vector<DiskPlace> targets = WhatIsAttested().Runs();
    if (context_.options->store.repair)
      std::ranges::copy(FilesBesideLog(), std::back_inserter(targets));
    return targets;
  });
  const auto on_discard = [this](std::string_view object) {
    for (Monitor* monitor : *context_.monitors) monitor->OnDiscard(node_, object);
  };
  shadow_ = std::make_unique<StoreShadow>(
      StoreShadow::Options{.name = ActorName(node, shard),
                           .judge = context.judge,
                           .disk = &disk_,
                           .digests = context.element_digests.get(),
                           .read_one_batch_in = context.options->read_one_batch_in,
                           .seed = Salt(),
                           .on_discard = on_discard});
  if (context.options->engines_differ) shadow_->OnFalsified();
}

ReplicaHost::~ReplicaHost() = default;

// The salt is the same each time that the store on this disk is opened.
uint64_t ReplicaHost::Salt() const {
  return SubSeed(simulation_->seed(), "salt", node_.value() * 1000 + shard_.value());
}

// A node's clock may run at up to twice or half the true rate; a request that waits for a stalled
// disk still ends by its timer.
Duration HostContext::RequestBound() const {
  return options->shard.request_timeout * 2 + Seconds(1);
}

void ReplicaHost::StartProcess() {
  errors_before_ = disk_.errors_given();
  process_ = std::make_unique<Process>(this);
  if (found_old_) return OnStopped(absl::AbortedError("the data directory is outdated"), true);
  if (data_format_ > reads_upto_) {
    return context_.judge->Fail("storage recovers",
                                ActorName(node_, shard_) +
                                    " cannot start: its data directory has data format " +
                                    std::to_string(data_format_) + ", and its binary reads up to " +
                                    std::to_string(reads_upto_));
  }
  ReplicaOptions options{context_.options->shard, context_.options->store,
                         context_.options->engines};
  options.store.salt = options.engines.bitcask.salt = options.engines.main_delta.salt = Salt();
  options.store.memory_lost = memory_lost_ && options.store.repair;
  options.store.format_to_write = [this] { return data_format_; };
  options.store.raise_format = [this](uint32_t format) { return RaiseDataFormat(format); };
  if (native() != nullptr && speaks_upto() < kOldestProtocolVersion)
    options.shard.bundle_items_max = 0;
  process_->replica->Start(options);
}

void ReplicaHost::ExchangeBuild() {
  may_be_guest_ = !may_be_guest_;
  reads_upto_ = FindReadsUpto();
}

uint32_t ReplicaHost::FindReadsUpto() {
  ReplicaMaker* const guests = context_.options->guests;
  if (!may_be_guest_) return storage::kDataFormat;
  if (guests == nullptr) {
    const uint32_t old_format = context_.options->old_data_format;
    return old_format != 0 && node_ == NodeId(1) ? old_format : storage::kDataFormat;
  }
  return guests->ReadsUpto(Seam()).value_or(storage::kDataFormat);
}

uint32_t ReplicaHost::speaks_upto() const {
  const WorldOptions& options = *context_.options;
  if (options.old_protocol != 0 && options.guests == nullptr && may_be_guest_ && node_ == NodeId(1))
    return options.old_protocol;
  return process_ == nullptr ? kProtocolVersion : process_->replica->speaks_upto();
}

absl::Status ReplicaHost::RaiseDataFormat(uint32_t format) {
  RETURN_IF_ERROR(storage::CheckMayFollow(reads_upto_, format));
  data_format_ = std::max(data_format_, format);
  return absl::OkStatus();
}

ReplicaSeam ReplicaHost::Seam() {
  Runtime* const process = runtime();
  return {node_,
          shard_,
          context_.placement,
          clock_,
          process == nullptr ? nullptr : &process->executor,
          process == nullptr ? nullptr : process->disk.get(),
          process == nullptr ? nullptr : process->network.get(),
          &random_,
          ZonesOf(*context_.options)};
}

std::unique_ptr<Replica> ReplicaHost::MakeReplica() {
  ReplicaSeam seam = Seam();
  ReplicaEvents* const events = this;
  std::unique_ptr<Replica> guest;
  const bool may = may_be_guest_ && context_.options->guests != nullptr;
  if (may) guest = context_.options->guests->Make(seam, events);
  if (guest != nullptr) shadow_.reset();
  seam.shadow = shadow_.get();
  return guest != nullptr ? std::move(guest) : std::make_unique<NativeReplica>(seam, events);
}

// The engine has promised to recover the object as of `entry` or later. A report about a batch that
// precedes a drop promises nothing, because the drop becomes durable after it.
void ReplicaHost::OnEngineTold(std::string_view object, EntryId entry) {
  EngineReport& report = engine_told_[std::string(object)];
  if (entry > report.dropped) report.durable = entry;
  claims().OnElements(node_, object, entry);
}

// DataLoss is allowed only after an injected disk fault.
void ReplicaHost::OnStopped(const absl::Status& status, bool refused) {
  if (absl::IsResourceExhausted(status)) {
    context_.judge->Fail("a full disk ends nobody",
                         ActorName(node_, shard_) + ": " + std::string(status.message()));
    return;
  }
  if (absl::IsAborted(status)) {
    memory_lost_ = true;
    // Without repair the node must stay down. Each start would make its log longer, until the log
    // is as long as the other replicas remember it.
    found_old_ = !context_.options->store.repair;
  }
  const bool had_reason = HasLostData() || disk_.errors_given() > errors_before_;
  if (absl::IsDataLoss(status) && !had_reason) {
    context_.judge->Fail("storage recovers", ActorName(node_, shard_) +
                                                 (refused ? " cannot start: " : " stops: ") +
                                                 std::string(status.message()));
    return;
  }
  simulation_->Exit(node_, std::string(status.message()), refused);
}

absl::Status ReplicaHost::OnOpened() {
  memory_lost_ = false;
  // Repair would hide this failure, because the other replicas restore everything. An initial
  // member that has not voted yet may restart as one that has lost its votes. A guest does not
  // report whether its store is new.
  if (native() != nullptr && IsUnharmed() && !generations().announced && generations().blank == 0 &&
      HasStoredVote(context_, node_, shard_)) {
    context_.judge->Fail("storage recovers", ActorName(node_, shard_) +
                                                 " has lost votes, although its disk lost nothing");
  }
  if (given_away_ && !generations().configuration.changed()) ForgetDeleted();
  // The simulator checks that a node with a wiped disk does not join as a new member. A crash can
  // hide a join from the simulator after the node has made it durable, so the check is repeated at
  // each start.
  if (generations().own != Generation()) CheckJoinAfterLoss(generations().configuration);
  if (!generations().announced) FollowNewLog();
  if (old_disk_ || native() == nullptr) claims().Exempt();
  claims().OnOpened(node_, generations());
  if (!disk_.damaged() && generations().knows_all && generations().configuration.id < counted_by_) {
    context_.judge->Fail(DurableBeforeVisible::kName,
                         ActorName(node_, shard_) + " has used configuration " +
                             ToString(counted_by_) + ", which its disk does not hold: it holds " +
                             ToString(generations().configuration.id));
  }
  counted_by_ = generations().configuration.id;
  return CheckRecovered();
}

void ReplicaHost::OnMembers(const Configuration& configuration) {
  CheckJoinAfterLoss(configuration);
  counted_by_ = configuration.id;
  newest_counted_by_ = std::max(newest_counted_by_, counted_by_);
  context_.on_members(node_, shard_, configuration);
  claims().OnMembers(node_, configuration);
}

void ReplicaHost::OnServing() {
  memory_lost_ = false;
  // A node that has deleted its replica must still know where the shard has gone.
  if (newest_counted_by_ != ConfigurationId() && IsUnharmed() &&
      process_->replica->standing().members.id < newest_counted_by_) {
    context_.judge->Fail(DurableBeforeVisible::kName,
                         ActorName(node_, shard_) + " has forgotten configuration " +
                             ToString(newest_counted_by_) + ": it knows only " +
                             ToString(process_->replica->standing().members.id));
  }
  context_.on_serving(node_);
}

bool ReplicaHost::IsUnharmed() const {
  return !disk_.damaged() && disk_.errors_given() == 0 &&
         context_.options->suspect_disk != node_.value();
}

// A power cut may still undo the deletion of the replica, and then all checks apply to it as
// before.
void ReplicaHost::OnClosed() {
  claims().OnClosed(node_);
  given_away_ = true;
  left_with_ = joined_with_;
  simulation_->Reach(node_, milestones::kClosesReplica);
  AddSinceStart(process_->replica->stats(), &ended_);
}

void ReplicaHost::ForgetDeleted() {
  given_away_ = false;
  counted_by_ = {};
  engine_told_.clear();
  for (ObjectTrack& object : context_.watch->ledger().objects()) {
    if (context_.placement->ShardOfObject(object.name) == shard_)
      context_.watch->OnDeleted(node_, object);
  }
}

EntryId ReplicaHost::FlushedElements(std::string_view object) const {
  return shadow_ == nullptr ? EntryId() : shadow_->DurableElements(object);
}

void ReplicaHost::StopProcess() {
  if (process_ != nullptr) AddSinceStart(process_->replica->stats(), &ended_);
  process_.reset();
  SettleStrayWrites();
}

void ReplicaHost::Crash() {
  Host::Crash();
  memory_lost_ = memory_lost_ || context_.options->suspect_disk == node_.value();
}

void ReplicaHost::OnResumed(Duration length) { process_->requests.Paused(length); }

bool ReplicaHost::serves() const {
  return process_ != nullptr && !stopping() && process_->replica->serves();
}
bool ReplicaHost::stopping() const { return process_ != nullptr && process_->stopping; }

const Replica& ReplicaHost::replica() const { return *process_->replica; }
Replica& ReplicaHost::replica() { return *process_->replica; }

NativeReplica* ReplicaHost::native() const {
  return process_ == nullptr ? nullptr : dynamic_cast<NativeReplica*>(process_->replica.get());
}

Router* ReplicaHost::router() const {
  return native() != nullptr && serves() ? &native()->router() : nullptr;
}
Shard* ReplicaHost::shard() const { return native() == nullptr ? nullptr : native()->shard(); }
StorageEngine& ReplicaHost::engine() const { return native()->engine(); }
Generations ReplicaHost::generations() const { return process_->replica->generations(); }

void ReplicaHost::Submit(Request request, ResultFn done, Duration extra) {
  Process* const process = process_.get();
  done = context_.commands->size_limit.Checked(request, std::move(done));
  if (shard() != nullptr && context_.options->initial_members == 0 && !HasZones(*context_.options))
    done = process->backlog.Checked(
        request, [this] { return context_.queue->now(); }, std::move(done));
  const uint64_t ticket =
      process->requests.Begin(context_.queue->now() + extra, request.object, request.id);
  const Answers::Asked asked = process->answers.Begin(request, context_.queue->now());
  for (Monitor* monitor : *context_.monitors) monitor->OnRequest(node_, ticket, request);
  done = [this, ticket, object = request.object, done = std::move(done)](Result result) mutable {
    for (Monitor* monitor : *context_.monitors) monitor->OnResult(node_, ticket, object, result);
    std::move(done)(std::move(result));
  };
  // The callback cannot outlive the process, because a destroyed shard drops it without calling it.
  simulation_->ActAs(node_, [&] {
    process_->replica->Submit(std::move(request), [this, process, ticket, asked,
                                                   done = std::move(done)](Result result) mutable {
      process->requests.End(ticket);
      process->answers.End(asked, result, context_.queue->now());
      std::move(done)(std::move(result));
    });
  });
}

void ReplicaHost::ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done) {
  const uint64_t ticket = process_->requests.Begin(context_.queue->now());
  simulation_->ActAs(node_, [&] {
    router()->ListObjects(
        from, limit,
        [process = process_.get(), ticket, done = std::move(done)](ObjectPage page) mutable {
          process->requests.End(ticket);
          std::move(done)(std::move(page));
        });
  });
}

uint64_t ReplicaHost::open_requests() const { return process_->requests.open(); }

void ReplicaHost::BeginStop() {
  simulation_->ActAs(node_, [&] { router()->BeginStop(); });
  process_->stopping = true;
}

void ReplicaHost::Drain(Work drained) {
  simulation_->ActAs(node_, [&] { native()->router().Drain(std::move(drained)); });
}

void ReplicaHost::CheckRequests() {
  if (process_ == nullptr || paused()) return;
  process_->requests.Check(context_.queue->now());
  process_->answers.Check(context_.queue->now());
}

void ReplicaHost::OnSend(const Message& message) {
  process_->requests.OnSend(message, context_.queue->now());
}

ShardStats ReplicaHost::stats() const {
  ShardStats sum = ended_;
  if (process_ != nullptr) AddSinceStart(process_->replica->stats(), &sum);
  return sum;
}

void ReplicaHost::OnState(std::string_view object, EntryId entry, const AcceptorState& state) {
  context_.watch->OnState(node_, object, entry, state);
  claims().OnState(node_, object, entry, state);
  if (disk_.stalled_until() > context_.queue->now() && native() != nullptr)
    process_->backlog.OnStalledWrite(object, entry, state, disk_.stalled_until());
}

void ReplicaHost::OnChosen(std::string_view object, EntryId entry, const Value& value) {
  context_.watch->OnChosen(node_, object, entry, value);
  claims().OnChosen(node_, object, entry, value);
  process_->backlog.OnChosen(object);
  for (Monitor* monitor : *context_.monitors) monitor->OnChosen(node_, object, entry, value);
  context_.commands->requests.OnChosen(object, entry, value);
  context_.commands->size_limit.OnChosen(object, entry, value);
}

void ReplicaHost::OnEvaluating(std::string_view object, const model::ObjectState& state) {
  context_.commands->requests.OnEvaluating(object, state, context_.queue->now());
  context_.commands->store_time.OnEvaluating(node_, object, state, context_.queue->now());
}

void ReplicaHost::OnProposing(const Value& value, const Request& request,
                              const std::vector<model::Reply>& replies) {
  if (context_.commands->requests.HasWatch(request.object, value)) {
    if (const auto wrong = FindWriteBehindWatch(request, replies))
      context_.judge->Fail(kWatchIsolatesName, *wrong);
  }
  context_.commands->requests.OnProposing(value, request, replies, context_.queue->now());
}

void ReplicaHost::OnRecovering(std::string_view object, EntryId chosen) {
  context_.watch->OnRecovering(node_, object, chosen);
  claims().OnRecovering(node_, object);
}

void ReplicaHost::OnAnnounced() {
  emptied_ = false;
  claims().OnAnnounced(node_);
  // An initial member may have to rejoin if disks are lost in the bootstrap. A node that was added
  // is recognised by the number of its disk, unless it has used that disk for an earlier membership
  // and deleted it since (see WasAddedTwiceWithOneDisk).
  const Generations now = generations();
  const Member* const own = now.configuration.Find(node_);
  if (IsUnharmed() && own != nullptr && own->blank != 0 && own->blank != left_with_) {
    context_.judge->Fail("storage recovers", ActorName(node_, shard_) +
                                                 " has rejoined, although its disk lost nothing");
  }
  const DiskModel::QuietReads quiet(&disk_);
  for (ObjectTrack& object : context_.watch->ledger().objects()) {
    if (context_.placement->ShardOfObject(object.name) != shard_) continue;
    object.nodes[IndexOf(node_)].fenced = false;
    const absl::StatusOr<LogState> state = process_->replica->Load(object.name);
    bool is_forgotten = state.ok() && state->recovering;
    // If the record has been damaged since, the store's directory still has its mark.
    if (!state.ok() && native() != nullptr) {
      const auto summary = entries().SummaryOf(object.name);
      is_forgotten = summary.has_value() && summary->recovering;
    }
    if (is_forgotten) context_.watch->OnForgotten(node_, object);
  }
}

// The store repairs such a difference, but it is a bug unless a test has injected it.
void ReplicaHost::OnElementsDiffer(std::string_view object, EntryId entry) {
  if (context_.options->engines_differ || falsified_ == object) return;
  context_.judge->Fail("elements agree", ActorName(node_, shard_) + " holds other elements of " +
                                             std::string(object) + " as of entry " +
                                             ToString(entry) + " than a majority");
}

void ReplicaHost::OnElementsDropped(std::string_view object) {
  claims().OnElements(node_, object, EntryId());
  EngineReport& report = engine_told_[std::string(object)];
  report = {EntryId(), std::max(report.dropped, replica().Applied(std::string(object)))};
}

void ReplicaHost::OnDurableBytes(std::string_view file, uint64_t offset, std::string_view bytes) {
  platter_.OnDurable(file, offset, bytes,
                     [this](const EntryRecord& record, const storage::GroupReader::Origin& origin) {
                       if (shadow_ != nullptr)
                         shadow_->OnLogDurable(record, origin.sequence.value());
                       context_.watch->OnDurable(node_, record);
                     });
  simulation_->Reach(node_, milestones::kSyncs);
  if (file.starts_with(ShardDirectory::kFile))
    simulation_->Reach(node_, milestones::kStoresMembers);
}

}  // namespace paxosstore::sim
