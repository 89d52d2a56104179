#include "sim/store/shards/replica_host.h"

#include <algorithm>
#include <utility>

#include "core/base/cost.h"
#include "core/base/status_macros.h"
#include "core/elements/double_buffered_engine.h"
#include "core/forward/shard_directory.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/shards/counters.h"
#include "sim/store/shards/data_formats.h"
#include "sim/store/shards/world.h"
#include "storage/entries/memory_file.h"
#include "storage/log/format_negotiation.h"

namespace paxosstore::sim {

// Adds the milestones and the life cycle of the machine to the events of its replica.
class ReplicaHost::Observer final : public ObservedReplica {
 public:
  explicit Observer(ReplicaHost* host)
      : ObservedReplica(&host->world_, host->node_, host->shard_, &host->disk_, "", host->Salt()),
        host_(*host),
        world_(host->world_) {}

  absl::Status OnOpened() override {
    host_.memory_lost_ = false;
    return ObservedReplica::OnOpened();
  }

  void OnServing() override {
    host_.memory_lost_ = false;
    ObservedReplica::OnServing();
    if (world_.serving(node())) world_.Notify(node(), NodeChange::kServes);
    NegotiateDataFormat(world_, node());
  }

  void OnStopped(const absl::Status& status, bool refused) override {
    ObservedReplica::OnStopped(status, refused);
    if (!world_.judge().failed()) host_.OnStopped(status, refused);
  }

  void OnMembers(const Configuration& configuration) override {
    if (world_.observed())
      world_.Remark(node(), "uses " + ToString(configuration), Topic::kConfiguration);
    if (configuration.id > claims().newest_known)
      world_.Reach(node(), milestones::kSwitchesMembers);
    ObservedReplica::OnMembers(configuration);
  }

  void OnClosed() override {
    ObservedReplica::OnClosed();
    world_.Reach(node(), milestones::kClosesReplica);
    AddSinceStart(process().stats(), host_.ended_.get());
  }

 private:
  ReplicaHost& host_;
  World& world_;
};

ReplicaHost::ReplicaHost(World* world, NodeId node, ShardId shard)
    : Host(world, node, "n" + ToString(node) + "/s" + ToString(shard)),
      world_(*world),
      observed_(std::make_unique<Observer>(this)),
      ended_(std::make_unique<ShardStats>()) {
  disk_.set_on_durable([this](std::string_view file, uint64_t offset, std::string_view bytes) {
    observed_->OnDurableBytes(file, offset, bytes);
    simulation_->Reach(node_, milestones::kSyncs);
    if (file.starts_with(ShardDirectory::kFile))
      simulation_->Reach(node_, milestones::kStoresMembers);
  });
  disk_.set_on_directory_sync_asked([this] {
    simulation_->Reach(node_, milestones::kChangesFiles);
    // A replica is deleted file by file, and a fault may wait for any of these steps.
    if (observed_->given_away() && serves() && !holds())
      simulation_->Reach(node_, milestones::kClosesReplica);
  });
  disk_.set_stray_targets([this] {
    std::vector<DiskPlace> targets = WhatIsAttested().Runs();
    if (world_.options().store.repair)
      std::ranges::copy(FilesBesideLog(disk_), std::back_inserter(targets));
    return targets;
  });
}

ReplicaHost::~ReplicaHost() = default;

// --- The process

// The salt is the same each time that the store on this disk is opened.
uint64_t ReplicaHost::Salt() const {
  return SubSeed(simulation_->seed(), "salt", node_.value() * 1000 + shard_.value());
}

void ReplicaHost::StartProcess() {
  process_ = MakeReplica();
  observed_->OnProcessStart(process_.get());
  if (found_old_) return OnStopped(absl::AbortedError("the data directory is outdated"), true);
  if (data_format_ > reads_upto_) {
    return world_.judge().Fail("storage recovers",
                               observed_->name() +
                                   " cannot start: its data directory has data format " +
                                   std::to_string(data_format_) + ", and its binary reads up to " +
                                   std::to_string(reads_upto_));
  }
  ReplicaOptions options{world_.options().shard, world_.options().store, world_.options().engines};
  options.store.salt = options.engines.bitcask.salt = options.engines.main_delta.salt = Salt();
  options.store.memory_lost = memory_lost_ && options.store.repair;
  options.store.format_to_write = [this] { return data_format_; };
  options.store.raise_format = [this](uint32_t format) { return RaiseDataFormat(format); };
  if (world_.options().old_protocol != 0 && world_.options().guests == nullptr && may_be_guest_ &&
      node_ == NodeId(1))
    options.shard->bundle_items_max = 0;
  process_->Start(options);
}

void ReplicaHost::ExchangeBuild() {
  may_be_guest_ = !may_be_guest_;
  reads_upto_ = FindReadsUpto();
}

uint32_t ReplicaHost::FindReadsUpto() {
  ReplicaMaker* const guests = world_.options().guests;
  if (!may_be_guest_) return storage::kDataFormat;
  if (guests == nullptr) {
    const uint32_t old_format = world_.options().old_data_format;
    return old_format != 0 && node_ == NodeId(1) ? old_format : storage::kDataFormat;
  }
  return guests->ReadsUpto(Seam()).value_or(storage::kDataFormat);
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
          &world_.placement(),
          clock_,
          process == nullptr ? nullptr : &process->executor,
          process == nullptr ? nullptr : process->disk.get(),
          process == nullptr ? nullptr : process->network.get(),
          &random_,
          ZonesOf(world_.options())};
}

std::unique_ptr<Replica> ReplicaHost::MakeReplica() {
  ReplicaSeam seam = Seam();
  ReplicaEvents* const events = observed_.get();
  std::unique_ptr<Replica> guest;
  const bool may = may_be_guest_ && world_.options().guests != nullptr;
  if (may) guest = world_.options().guests->Make(seam, events);
  seam.shadow = observed_->shadow();
  return guest != nullptr ? std::move(guest) : std::make_unique<NativeReplica>(seam, events);
}

void ReplicaHost::OnStopped(const absl::Status& status, bool refused) {
  if (absl::IsAborted(status)) {
    memory_lost_ = true;
    // Without repair the node must stay down. Each start would make its log longer, until the log
    // is as long as the other replicas remember it.
    found_old_ = !world_.options().store.repair;
  }
  simulation_->Exit(node_, std::string(status.message()), refused);
}

void ReplicaHost::StopProcess() {
  if (process_ != nullptr) AddSinceStart(process_->stats(), ended_.get());
  process_.reset();
  observed_->OnProcessEnd();
  SettleStrayWrites();
}

void ReplicaHost::Crash() {
  Host::Crash();
  memory_lost_ = memory_lost_ || world_.options().suspect_disk == node_.value();
}

void ReplicaHost::OnResumed(Duration length) {
  world_.oracles().Notify<&Oracle::OnPauseEnd>(*observed_, length);
}

bool ReplicaHost::serves() const {
  return process_ != nullptr && !stopping() && process_->serves();
}

NativeReplica* ReplicaHost::native() const {
  return process_ == nullptr ? nullptr : dynamic_cast<NativeReplica*>(process_.get());
}

Router* ReplicaHost::router() const {
  return native() != nullptr && serves() ? &native()->router() : nullptr;
}

ShardStats ReplicaHost::stats() const {
  ShardStats sum = *ended_;
  if (process_ != nullptr) AddSinceStart(process_->stats(), &sum);
  return sum;
}

// --- Requests

Duration ReplicaHost::request_bound() const { return RequestBoundOf(world_.options()); }

void ReplicaHost::Submit(Request request, ResultFn done, Duration extra) {
  Spend(kRequestCost);
  done = observed_->OnRequest(request, std::move(done), extra);
  simulation_->ActAs(node_, [&] { process_->Submit(std::move(request), std::move(done)); });
}

void ReplicaHost::ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done) {
  done = observed_->OnListing(std::move(done));
  simulation_->ActAs(node_, [&] { router()->ListObjects(from, limit, std::move(done)); });
}

void ReplicaHost::BeginStop() {
  simulation_->ActAs(node_, [&] { router()->BeginStop(); });
  observed_->OnStopBegun();
}

void ReplicaHost::Drain(Work drained) {
  simulation_->ActAs(node_, [&] { native()->router().Drain(std::move(drained)); });
}

// --- The faults that damage, empty or replace the disk

Attested ReplicaHost::WhatIsAttested() const {
  return Attested(disk_, storage::MarkFromSalt(Salt()));
}

// Limits the effects of stray writes to damage that a store can detect.
void ReplicaHost::SettleStrayWrites() {
  std::optional<Attested> attested;
  disk_.SettleStrayWrites([&](uint64_t offset, std::string_view bytes) {
    if (!attested.has_value()) attested.emplace(disk_, storage::MarkFromSalt(Salt()));
    return attested->Covers(offset, bytes);
  });
}

bool ReplicaHost::RotAttested(uint32_t bits) { return Rot(WhatIsAttested().groups(), bits, 0); }

bool ReplicaHost::RotBesideLog(uint32_t bits) {
  const std::vector<DiskPlace> files = FilesBesideLog(disk_);
  for (uint32_t i = 1; i <= disk_.options().other_files_per_rot; ++i) Rot(files, bits, i);
  return !files.empty();
}

void ReplicaHost::FalsifyElements(const std::string& object, const ElementBatch& elements) {
  DoubleBufferedEngine copies(&engine());
  const EntryId applied = copies.Applied(object);
  observed_->OnFalsified(object);
  CHECK(copies.Drop(object).ok());
  CHECK(copies.Apply(object, applied, elements).ok());
}

void ReplicaHost::WipeDisk() {
  found_old_ = false;
  disk_.Wipe();
  data_format_ = storage::kOldestDataFormat;
  observed_->OnWiped();
}

void ReplicaHost::RollBackDisk() {
  if (!disk_.RollBack()) return;
  found_old_ = false;
  memory_lost_ = true;
  observed_->FollowNewLog();
}

void ReplicaHost::ReturnOldDisk() {
  if (!disk_.RollBack()) return;
  found_old_ = false;
  observed_->OnOldDisk();
  observed_->FollowNewLog();
}

void ReplicaHost::ReplaceMachine() {
  old_machine_ = OldMachine{data_format_, memory_lost_, observed_->disk_number()};
  disk_.SetAside();
  WipeDisk();
}

void ReplicaHost::ReturnOldMachine() {
  if (!old_machine_.has_value()) return;
  data_format_ = old_machine_->data_format;
  memory_lost_ = old_machine_->memory_lost;
  observed_->OnFencedDisk(old_machine_->disk_number);
  old_machine_.reset();
  disk_.PutBack();
  found_old_ = false;
  observed_->FollowNewLog();
}

void ReplicaHost::LoseFile(uint32_t which, bool old) {
  const Attested before = WhatIsAttested();
  const auto lost =
      LoseFileDetectably(disk_, before.mark(), "", which, old, world_.options().store.repair);
  if (!lost.has_value()) return;
  if (before.MayEndIn(*lost)) observed_->FollowNewLog();
  const bool has_memory = std::ranges::count(disk_.DurableNames(), storage::MemoryFile::kName) > 0;
  if (!has_memory && WhatIsAttested().last() == storage::Sequence()) observed_->OnOldDisk();
}

}  // namespace paxosstore::sim
