// One shard of the cluster at this node: its folder, its network, the Router that clients use, and,
// while the node holds the shard, its stores and its replica.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_HOST_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_HOST_H_

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/forward/router.h"
#include "net/asio_executor.h"
#include "net/server/shard_backend.h"
#include "net/system_clock.h"
#include "net/system_random.h"
#include "net/transport/tcp_network.h"
#include "storage/posix/posix_disk.h"
#include "storage/stores.h"
#include "tools/paxosstored/config.h"
#include "tools/paxosstored/shard_news.h"
#include "tools/paxosstored/shard_owner.h"

namespace paxosstore {

class ShardHost {
 public:
  // These run on the shard's loop.
  struct Events {
    absl::AnyInvocable<void(Incarnation) &&> ready;          // 0: it has no store
    absl::AnyInvocable<void(absl::Status)> failed;           // instead of that, or later
    absl::AnyInvocable<void(const Configuration&)> members;  // Tenancy::Hooks::on_members
  };
  // As PeersOf takes them.
  struct Nodes {
    std::vector<net::NodeFacts::Peer> all;
    bool may_have_moved = false;
  };

  // All pointers must outlive the host. Make and destroy it while the loop is not running.
  ShardHost(const NodeConfig* config, ShardId shard, net::AsioExecutor* loop,
            std::shared_ptr<spdlog::logger> log, Events events);
  ShardHost(const ShardHost&) = delete;
  ShardHost& operator=(const ShardHost&) = delete;

  // Locks the data folder, checks that its formats are known, and takes the port. Call this before
  // the loop runs. `first`: the route as it was founded. `had_folder`: at an earlier start.
  [[nodiscard]] absl::Status Prepare(Route first, bool had_folder);

  // These may be called from any thread. Start recovers the store, if there is one, and then
  // serves.
  void Start(Nodes nodes);
  void SetNodes(Nodes nodes);
  // As those of Router. `drained` runs on the shard's loop.
  void BeginStop();
  void Drain(Work drained);

  net::TcpNetwork& network() { return network_; }
  // REQUIRES: prepared.
  net::ShardBackend::Slice slice() { return {&*router_, &network_, loop_, &stores_, &reach_}; }

 private:
  void OpenStore();
  void OnStoreOpen(absl::Status status);
  void CloseStore();
  void Connect(Incarnation incarnation);
  void FollowRoute();
  void AwaitOthers(Instant deadline);
  void WatchVoters(uint32_t connected, Instant since);
  void WatchNews();
  const Route& route() { return router_->tenancy().route(); }

  const NodeConfig* const config_;
  net::AsioExecutor* const loop_;
  ShardNews news_;
  Events events_;
  Nodes nodes_;
  bool is_connected_ = false;

  // In the order of their dependencies.
  net::SystemClock clock_;
  net::SystemRandom random_;
  std::unique_ptr<storage::PosixDisk> disk_;
  ShardOwner owner_;
  net::TcpNetwork network_;
  net::Reach reach_{&network_};
  std::optional<Router> router_;
  storage::Stores stores_;
  std::unique_ptr<Shard> shard_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_HOST_H_
