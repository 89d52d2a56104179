// Runs one shard on the interfaces of core/runtime. It owns the shard's Router. While the node
// holds a replica of the shard, it also owns the stores and the replica: it opens the stores,
// starts the replica on them, and closes both when the shard has moved away. The production node
// and the simulator both use it.
#ifndef PAXOSSTORE_NET_NODE_HOST_SHARD_HOST_H_
#define PAXOSSTORE_NET_NODE_HOST_SHARD_HOST_H_

#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "core/forward/router.h"
#include "storage/stores.h"

namespace paxosstore {

class ShardHost {
 public:
  struct StorageOptions {
    storage::StoreOptions store;
    storage::EngineOptions engines;
  };
  // Callbacks into the code that runs the shard. Whenever the replica is opened, on_opening,
  // on_opened and on_started are called in this order.
  struct Hooks {
    // Called before the stores are opened. Returns their options.
    std::function<StorageOptions()> on_opening;
    // Called when the stores are open, before the replica starts. The callback may change the
    // replica's context. If it returns an error, the replica is not started.
    std::function<absl::Status(ShardContext*)> on_opened;
    // Called once the shard's local replica has started.
    std::function<void()> on_started;
    // Called before the replica and its stores are destroyed, because the shard has moved away.
    std::function<void()> on_closing;
    // Called when the shard cannot continue. `refused` is false if the recovery of the stores or
    // the running replica has failed, and true for any other error before the replica runs.
    std::function<void(absl::Status, bool refused)> on_failure;
    // Called when a newer membership configuration of the shard is learned.
    std::function<void(const Configuration&)> on_members;
    // Returns the nodes to which messages can be sent now.
    std::function<std::vector<NodeId>()> audience;
    // Called when a storage engine has made `object` durable up to log entry `entry`, before the
    // replica is notified. May be null.
    std::function<void(std::string_view object, EntryId entry)> on_engine_durable = nullptr;
  };

  ShardHost() = default;
  ShardHost(const ShardHost&) = delete;
  ShardHost& operator=(const ShardHost&) = delete;

  // Creates the router. Nothing is opened before lifecycle().Start(). Call this once. `options` and
  // the interfaces in `runtime` must outlive the host.
  void Init(Route route, Router::Context runtime, const ShardOptions* options, Hooks hooks);
  // Takes ownership of any objects with which Hooks::on_opened has wrapped the replica's stores.
  // The wrappers are destroyed after the replica and before the stores.
  void OwnWrappers(std::shared_ptr<void> wrappers) { wrappers_ = std::move(wrappers); }

  // Returns the router, which passes each request to the local replica or to another node.
  // REQUIRES: Init has been called.
  Router& router() { return *router_; }
  ReplicaLifecycle& lifecycle() { return router_->lifecycle(); }
  const ReplicaLifecycle& lifecycle() const { return router_->lifecycle(); }
  // Returns the shard's log store and storage engine. Both are null while the node holds no
  // replica.
  const storage::Stores& stores() const { return stores_; }
  // Returns the replica, or null if none runs.
  Shard* shard() const { return shard_.get(); }

 private:
  void Open();
  void OnOpened(absl::Status status);
  void Close();

  Router::Context runtime_{};
  const ShardOptions* options_ = nullptr;
  Hooks hooks_;
  // Routes the shard's requests. This field and those below are declared in dependency order.
  std::optional<Router> router_;
  storage::Stores stores_;
  std::shared_ptr<void> wrappers_;
  std::unique_ptr<Shard> shard_;
};

// The interface through which the simulator observes the shards of a whole node.
class ShardTap {
 public:
  virtual ~ShardTap() = default;

  // Called before ShardHost::Init. The tap may wrap the members of `runtime` and `hooks`. The node
  // keeps the result until it has destroyed `host`.
  virtual std::shared_ptr<void> Attach(ShardId shard, ShardHost* host, Router::Context* runtime,
                                       ShardHost::Hooks* hooks) = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_HOST_SHARD_HOST_H_
