#include "sim/store/replica/native_replica.h"

#include <utility>
#include <vector>

#include "core/paxoslog/default_object.h"
#include "sim/store/shadow/store_shadow.h"
#include "storage/log/store_files.h"

namespace paxosstore::sim {

StorageEngine& NativeReplica::engine() const {
  return checked_ != nullptr ? *checked_->engine : *stores_.engine;
}

void NativeReplica::Start(const ReplicaOptions& options) {
  options_ = options;
  const auto all_nodes = [this] {
    std::vector<NodeId> nodes;
    for (const auto& [node, zone] : seam_.zones) nodes.push_back(node);
    return nodes;
  };
  router_.emplace(
      Route{seam_.self, seam_.shard, seam_.placement, seam_.zones},
      Router::Context{seam_.clock, seam_.executor, seam_.network, seam_.random, seam_.disk},
      options.shard,
      ReplicaLifecycle::Hooks{[this] { Open(); }, [this] { Close(); }, [](const Configuration&) {},
                              all_nodes, storage::IsStoreFile});
  router_->lifecycle().Start();
  options_.store.memory_lost = false;  // A store that is opened later is a new one.
  if (!router_->lifecycle().opening()) BeginToServe();
}

void NativeReplica::Open() {
  absl::StatusOr<storage::Stores> stores =
      storage::OpenStores(seam_.disk, seam_.executor, options_.store, options_.engines, MakeHooks(),
                          [this](const absl::Status& status) { OnOpened(status); });
  if (!stores.ok()) return events_->OnStopped(stores.status(), true);
  stores_ = *std::move(stores);
}

EngineHooks NativeReplica::MakeHooks() {
  EngineHooks hooks;
  hooks.on_durable = [this](std::string_view object, EntryId entry) {
    if (seam_.shadow != nullptr) seam_.shadow->OnEngineDurable(object, entry);
    // The engine may still report an earlier state of an object that has just been dropped.
    if (stores_.engine->Applied(object) != EntryId()) events_->OnEngineTold(object, entry);
    if (shard_ != nullptr) shard_->OnEngineDurable(object, entry);
  };
  hooks.on_failure = [this](absl::Status status) {
    if (shard_ != nullptr) return shard_->OnEngineFailure(std::move(status));
    events_->OnStopped(status, true);
  };
  return hooks;
}

void NativeReplica::OnOpened(const absl::Status& status) {
  if (!status.ok()) return events_->OnStopped(status, false);
  const absl::Status opened = events_->OnOpened();
  if (!opened.ok()) return events_->OnStopped(opened, true);
  if (seam_.shadow != nullptr) {
    checked_ = seam_.shadow->Wrap(stores_.entries.get(), stores_.engine.get(), seam_.executor);
  }
  ShardContext context{
      .self = seam_.self,
      .shard = seam_.shard,
      .placement = seam_.placement,
      .clock = seam_.clock,
      .executor = seam_.executor,
      .network = router_->network_of_replica(),
      .random = seam_.random,
      .store = checked_ != nullptr ? checked_->entries.get() : stores_.entries.get(),
      .engine = &engine(),
      .observer = events_,
      .on_failure = [this](const absl::Status& why) { events_->OnStopped(why, false); },
      .on_members = [this](const Configuration& now) { events_->OnMembers(now); }};
  shard_ =
      std::make_unique<Shard>(router_->lifecycle().Complete(std::move(context)), options_.shard);
  router_->lifecycle().Attach(shard_.get());
  BeginToServe();
}

void NativeReplica::Close() {
  events_->OnClosed();
  if (seam_.shadow != nullptr) seam_.shadow->OnDeleted();
  shard_.reset();
  checked_.reset();
  stores_.engine.reset();
  stores_.entries.reset();
}

void NativeReplica::BeginToServe() {
  if (!std::exchange(serves_, true)) events_->OnServing();
}

void NativeReplica::Submit(Request request, ResultFn done) {
  router_->Submit(std::move(request), std::move(done));
}

ShardStats NativeReplica::stats() const {
  return shard_ == nullptr ? ShardStats() : shard_->stats();
}

Replica::Standing NativeReplica::standing() const {
  Membership seen = router_->lifecycle().membership();
  return {std::move(seen.configuration), std::move(seen.taken_over),
          shard_ != nullptr && shard_->membership().configuration.changed()};
}

absl::StatusOr<LogState> NativeReplica::Load(const std::string& object) const {
  return LoadOrInherit(*stores_.entries, object);
}

EntryId NativeReplica::Applied(const std::string& object) const {
  return stores_.engine->Applied(object);
}

bool NativeReplica::MayBeMadeAnew(const std::string& object, EntryId after) const {
  const EntryStore& entries = *stores_.entries;
  for (const EntryId entry : entries.HeldEntries(object)) {
    if (entry <= after) continue;
    const absl::StatusOr<ValuePtr> value = entries.LoadEntry(object, entry);
    if (!value.ok() || *value == nullptr) return true;
    if ((*value)->elements != Value::Elements::kChanged) return true;
  }
  const absl::StatusOr<LogState> log = entries.Load(object);
  return !log.ok() || log->chosen_value == nullptr ||
         log->chosen_value->elements != Value::Elements::kChanged;
}

}  // namespace paxosstore::sim
