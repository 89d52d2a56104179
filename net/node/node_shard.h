// One shard of the cluster at this node: its directory, its network, and the ShardHost that runs
// on them.
#ifndef PAXOSSTORE_NET_NODE_NODE_SHARD_H_
#define PAXOSSTORE_NET_NODE_NODE_SHARD_H_

#include <memory>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "net/asio/asio_executor.h"
#include "net/asio/system_clock.h"
#include "net/asio/system_random.h"
#include "net/node/config.h"
#include "net/node/host/shard_host.h"
#include "net/node/shard_log.h"
#include "net/node/shard_owner.h"
#include "net/server/node_facts.h"
#include "net/server/shard_backend.h"
#include "net/transport/tcp_network.h"
#include "storage/posix/posix_disk.h"

namespace paxosstore {

class NodeShard {
 public:
  // These run on the shard's loop.
  struct Events {
    // Called when the shard has started. The incarnation is 0 if this node holds no replica of it.
    absl::AnyInvocable<void(Incarnation) &&> ready;
    absl::AnyInvocable<void(absl::Status)> failed;  // called instead of `ready`, or after it
    absl::AnyInvocable<void(const Configuration&)> members;  // ReplicaLifecycle::Hooks::on_members
  };
  // The arguments of PeersOf.
  struct Nodes {
    std::vector<net::NodeFacts::Peer> all;
    bool may_have_moved = false;
  };

  // All pointers must outlive this object. Create and destroy it while the loop is not running.
  NodeShard(const NodeConfig* config, ShardId shard, net::AsioExecutor* loop,
            std::shared_ptr<spdlog::logger> log, Events events);
  NodeShard(const NodeShard&) = delete;
  NodeShard& operator=(const NodeShard&) = delete;

  // Locks the shard's directory, checks that its formats are known, and binds the port. Call this
  // before the loop runs. `first` is the route at bootstrap. `had_folder` says whether the
  // directory existed at an earlier start.
  [[nodiscard]] absl::Status Prepare(Route first, bool had_folder);

  // These may be called from any thread. Start recovers the store, if there is one, and then
  // serves.
  void Start(Nodes nodes);
  void SetNodes(Nodes nodes);
  // These call the Router methods of the same names. `drained` runs on the shard's loop.
  void BeginStop();
  void Drain(Work drained);

  net::TcpNetwork& network() { return network_; }
  // REQUIRES: Prepare has succeeded.
  net::ShardBackend::Slice slice() {
    return {&host_.router(), &network_, loop_, &host_.stores(), &reach_};
  }

 private:
  ShardHost::StorageOptions OnOpening();
  void OnStarted();
  void Connect(Incarnation incarnation);
  void FollowRoute();
  void AwaitOthers(Instant deadline);
  void WatchVoters(uint32_t connected, Instant since);
  void WatchNews();
  const Route& route() { return host_.lifecycle().route(); }
  EntryStore& entries() { return *host_.stores().entries; }

  const NodeConfig* const config_;
  net::AsioExecutor* const loop_;
  ShardLog news_;
  Events events_;
  Nodes nodes_;
  bool is_connected_ = false;
  bool opens_at_start_ = false;  // the latest opening of the stores is part of the start

  // These are declared in dependency order.
  net::SystemClock clock_;
  net::SystemRandom random_;
  std::unique_ptr<storage::PosixDisk> disk_;
  ShardOwner owner_;
  net::TcpNetwork network_;
  net::Reach reach_{&network_};
  ShardHost host_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_NODE_SHARD_H_
