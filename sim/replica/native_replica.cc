#include "sim/replica/native_replica.h"

#include <utility>

namespace paxosstore::sim {

void NativeReplica::Start(const ReplicaOptions& options) {
  options_ = options.shard;
  absl::StatusOr<storage::Stores> stores =
      storage::OpenStores(seam_.disk, seam_.executor, options.store, options.engines, MakeHooks(),
                          [this](const absl::Status& status) { OnOpened(status); });
  if (!stores.ok()) return events_->OnStopped(stores.status(), true);
  stores_ = *std::move(stores);
}

EngineHooks NativeReplica::MakeHooks() {
  EngineHooks hooks;
  hooks.on_durable = [this](std::string_view object, EntryId entry) {
    // Of one that has just been dropped it may tell what was.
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
  Shard::Context context{
      .self = seam_.self,
      .shard = seam_.shard,
      .placement = seam_.placement,
      .clock = seam_.clock,
      .executor = seam_.executor,
      .network = seam_.network,
      .random = seam_.random,
      .store = stores_.entries.get(),
      .engine = stores_.engine.get(),
      .observer = events_,
      .on_failure = [this](const absl::Status& why) { events_->OnStopped(why, false); },
      .on_members = [this](const Configuration& now) { events_->OnMembers(now); }};
  shard_ = std::make_unique<Shard>(std::move(context), options_);
  events_->OnServing();
}

void NativeReplica::Submit(Request request, ResultFn done) {
  shard_->Submit(std::move(request), std::move(done));
}

ShardStats NativeReplica::stats() const {
  return shard_ == nullptr ? ShardStats() : shard_->stats();
}

absl::StatusOr<LogState> NativeReplica::Load(const std::string& object) const {
  return stores_.entries->Load(object);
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
