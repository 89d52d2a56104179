#include "sim/store/shards/native_replica.h"

#include <utility>
#include <vector>

#include "core/base/status_macros.h"
#include "core/elements/double_buffered_engine.h"
#include "core/paxoslog/default_object.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/oracles/shadow/store_shadow.h"

namespace paxosstore::sim {

StorageEngine& NativeReplica::engine() const {
  return checked_ != nullptr ? *checked_->engine : *host_.stores().engine;
}

ShardHost::Hooks NativeReplica::MakeHooks() {
  ShardHost::Hooks hooks;
  hooks.on_opening = [this] { return ShardHost::StorageOptions{options_.store, options_.engines}; };
  hooks.on_opened = [this](ShardContext* context) { return OnOpened(context); };
  hooks.on_started = [this] { BeginToServe(); };
  hooks.on_closing = [this] {
    events_->OnClosed();
    if (seam_.shadow != nullptr) seam_.shadow->OnDeleted();
    checked_ = nullptr;
  };
  hooks.on_failure = [this](absl::Status why, bool refused) { events_->OnStopped(why, refused); };
  hooks.on_members = [](const Configuration&) {};
  hooks.audience = [this] {
    std::vector<NodeId> nodes;
    for (const auto& [node, zone] : seam_.zones) nodes.push_back(node);
    return nodes;
  };
  hooks.on_engine_durable = [this](std::string_view object, EntryId entry) {
    if (seam_.shadow != nullptr) seam_.shadow->OnEngineDurable(object, entry);
    // The engine may still report an earlier state of an object that has just been dropped.
    if (host_.stores().engine->Applied(object) != EntryId())
      events_->OnEngineTold(ObjectStoredAs(object), entry);
  };
  return hooks;
}

void NativeReplica::Start(const ReplicaOptions& options) {
  options_ = options;
  host_.Init(Route{seam_.self, seam_.shard, seam_.placement, seam_.zones},
             {seam_.clock, seam_.executor, seam_.network, seam_.random, seam_.disk},
             &*options_.shard, MakeHooks());
  host_.lifecycle().Start();
  options_.store.memory_lost = false;  // A store that is opened later is a new one.
  if (!host_.lifecycle().opening()) BeginToServe();
}

absl::Status NativeReplica::OnOpened(ShardContext* context) {
  RETURN_IF_ERROR(events_->OnOpened());
  context->observer = events_;
  context->on_members = [this](const Configuration& now) { events_->OnMembers(now); };
  if (seam_.shadow == nullptr) return absl::OkStatus();
  std::unique_ptr<CheckedStores> checked =
      seam_.shadow->Wrap(context->store, context->engine, seam_.executor);
  context->store = checked->entries.get();
  context->engine = checked->engine.get();
  checked_ = checked.get();
  host_.OwnWrappers(std::move(checked));
  return absl::OkStatus();
}

void NativeReplica::BeginToServe() {
  if (!std::exchange(serves_, true)) events_->OnServing();
}

void NativeReplica::Submit(Request request, ResultFn done) {
  host_.router().Submit(std::move(request), std::move(done));
}

ShardStats NativeReplica::stats() const {
  return shard() == nullptr ? ShardStats() : shard()->stats();
}

Replica::Standing NativeReplica::standing() const {
  Membership seen = host_.lifecycle().membership();
  return {std::move(seen.configuration), std::move(seen.taken_over),
          shard() != nullptr && shard()->membership().configuration.changed()};
}

absl::StatusOr<LogState> NativeReplica::Load(const std::string& object) const {
  return LoadOrInherit(*host_.stores().entries, object);
}

EntryId NativeReplica::Applied(const std::string& object) const {
  const StorageEngine& stored = *host_.stores().engine;
  return std::max(stored.Applied(object), stored.Applied(AlternateNameOf(object)));
}

bool NativeReplica::MayBeMadeAnew(const std::string& object, EntryId after) const {
  const EntryStore& entries = *host_.stores().entries;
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
