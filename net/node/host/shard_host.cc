#include "net/node/host/shard_host.h"

#include "core/base/check.h"
#include "storage/log/store_files.h"

namespace paxosstore {

void ShardHost::Init(Route route, Router::Context runtime, const ShardOptions* options,
                     Hooks hooks) {
  CHECK(!router_.has_value());
  runtime_ = runtime;
  options_ = options;
  hooks_ = std::move(hooks);
  router_.emplace(
      std::move(route), runtime, *options,
      ReplicaLifecycle::Hooks{[this] { Open(); }, [this] { Close(); }, hooks_.on_members,
                              hooks_.audience, storage::IsStoreFile});
}

void ShardHost::Open() {
  const StorageOptions options = hooks_.on_opening();
  EngineHooks engine;
  engine.on_durable = [this](std::string_view object, EntryId entry) {
    if (hooks_.on_engine_durable != nullptr) hooks_.on_engine_durable(object, entry);
    if (shard_ != nullptr) shard_->OnEngineDurable(object, entry);
  };
  engine.on_failure = [this](absl::Status status) {
    if (shard_ != nullptr) return shard_->OnEngineFailure(std::move(status));
    hooks_.on_failure(std::move(status), /*refused=*/true);
  };
  absl::StatusOr<storage::Stores> stores = storage::OpenStores(
      runtime_.disk, runtime_.executor, options.store, options.engines, std::move(engine),
      [this](absl::Status status) { OnOpened(std::move(status)); });
  if (!stores.ok()) return hooks_.on_failure(stores.status(), /*refused=*/true);
  stores_ = *std::move(stores);
}

void ShardHost::OnOpened(absl::Status status) {
  if (!status.ok()) return hooks_.on_failure(std::move(status), /*refused=*/false);
  const Route& route = lifecycle().route();
  ShardContext context{
      .self = route.self,
      .shard = route.shard,
      .placement = route.placement,
      .clock = runtime_.clock,
      .executor = runtime_.executor,
      .network = router_->network_of_replica(),
      .random = runtime_.random,
      .store = stores_.entries.get(),
      .engine = stores_.engine.get(),
      .on_failure = [this](absl::Status why) { hooks_.on_failure(std::move(why), false); }};
  context.waiting_order = router_->waiting_order();
  context.owner_link = &*router_;
  status = hooks_.on_opened(&context);
  if (!status.ok()) return hooks_.on_failure(std::move(status), /*refused=*/true);
  shard_ = std::make_unique<Shard>(lifecycle().Complete(std::move(context)), *options_);
  lifecycle().Attach(shard_.get());
  hooks_.on_started();
}

void ShardHost::Close() {
  hooks_.on_closing();
  shard_.reset();
  wrappers_.reset();
  stores_.engine.reset();
  stores_.entries.reset();
}

}  // namespace paxosstore
