// One shard of the cluster at this node: its directory, its network, and the ShardHost that runs
// on them.
#ifndef PAXOSSTORE_NET_NODE_NODE_SHARD_H_
#define PAXOSSTORE_NET_NODE_NODE_SHARD_H_

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/cluster/object_gate.h"
#include "core/paxoslog/entry_store.h"
#include "core/replica/context/shard_stats.h"
#include "core/runtime/system.h"
#include "net/node/config.h"
#include "net/node/host/shard_host.h"
#include "net/node/shard_owner.h"
#include "net/server/node_facts.h"
#include "net/server/shard_backend.h"
#include "net/transport/declaration_use.h"
#include "net/transport/tcp_network.h"

namespace spdlog {
class logger;
}

namespace paxosstore {

// Writes the events of one shard to the node's log. Clients learn of a problem from every reply;
// the log reports it only once.
class ShardLog {
 public:
  ShardLog(ShardId shard, std::string folder, std::shared_ptr<spdlog::logger> log)
      : shard_(shard.value()), folder_(std::move(folder)), log_(std::move(log)) {}

  const std::string& folder() const { return folder_; }

  void Warn(const std::string& line);
  void OnOpening(Instant now) { opening_since_ = now; }
  // Logs what was recovered from the shard's newly opened `store`. `is_member` says whether this
  // node is a member of the shard, as far as it knows.
  void OnOpened(const EntryStore& store, bool is_member, Instant now);
  void OnMembers(const Configuration& now);
  // Logs that the shard has moved to other nodes and that the local replica is being deleted.
  void OnGivenAway();
  // Logs notable changes in the shard's statistics since the last call, such as a full or slow
  // disk. Call this every second while the store is open.
  void Poll(const ShardStats& now);

 private:
  const uint32_t shard_;
  const std::string folder_;
  const std::shared_ptr<spdlog::logger> log_;
  Instant opening_since_;
  ShardStats before_;
  uint64_t copies_told_ = 0;
};

class NodeShard {
 public:
  // Callbacks that report the shard's state to the node. They run on the shard's event loop.
  struct Events {
    // Called when the shard has started, with its incarnation (count of starts), which is 0 if this
    // node holds no replica of the shard.
    absl::AnyInvocable<void(Incarnation) &&> ready;
    // Called when the shard cannot start or cannot continue, so either instead of `ready` or after
    // it.
    absl::AnyInvocable<void(absl::Status)> failed;
    // Called when a newer membership configuration of the shard is learned.
    absl::AnyInvocable<void(const Configuration&)> members;
  };
  // The nodes that the shard may connect to, and whether the shard may have moved to other nodes,
  // in which case it connects to non-members too (see PeersOf).
  struct Nodes {
    std::vector<net::NodeFacts::Peer> all;
    bool may_have_moved = false;
  };

  // Creates the shard `shard`, which will run on `loop`. All pointers must outlive this object.
  // Create and destroy it while the loop is not running.
  NodeShard(System* system, const NodeConfig* config, ShardId shard, EventLoop* loop,
            std::shared_ptr<spdlog::logger> log, ObjectGate* gate, DeclarationUse* declarations,
            Events events);
  NodeShard(const NodeShard&) = delete;
  NodeShard& operator=(const NodeShard&) = delete;

  // Locks the shard's directory, checks that its formats are known, and binds the port. Call this
  // before the loop runs. `first` describes the shard's initial members. `had_directory` says
  // whether the directory existed at an earlier start.
  [[nodiscard]] absl::Status Prepare(Route first, bool had_directory);

  // Recovers the shard's store, if there is one, connects to `nodes` and starts serving. May be
  // called from any thread.
  void Start(Nodes nodes);
  // Replaces the nodes that the shard may connect to. May be called from any thread.
  void SetNodes(Nodes nodes);
  // Begins a clean shutdown: from now on, blocking requests and requests forwarded by other nodes
  // are refused.
  void BeginStop();
  // Completes the shutdown that BeginStop began: runs `drained` on the shard's loop when the shard
  // has finished its requests.
  void Drain(Work drained);

  net::TcpNetwork& network() { return network_; }
  // Returns the pointers through which the RESP server uses this shard. REQUIRES: Prepare has
  // succeeded.
  net::ShardBackend::Slice slice() {
    return {&host_.router(),
            &network_,
            loop_,
            &host_.stores(),
            &reach_,
            disk_.get(),
            config_->store.free_bytes_min};
  }

 private:
  ShardHost::StorageOptions OnOpening();
  void OnStarted();
  void Connect(Incarnation incarnation);
  void FollowRoute();
  void AwaitOthers(Instant deadline);
  void WatchVoters(uint32_t connected, Instant since);
  void WatchShardLog();
  Instant Now() const { return system_->clock().Now(); }
  const Route& route() { return host_.lifecycle().route(); }
  EntryStore& entries() { return *host_.stores().entries; }

  System* const system_;
  const NodeConfig* const config_;
  EventLoop* const loop_;
  const struct {
    ObjectGate* gate;
    DeclarationUse* use;
  } declarations_;
  ShardLog shard_log_;
  Events events_;
  Nodes nodes_;
  bool is_connected_ = false;
  // Whether the stores were last opened during the node's start-up, as opposed to later, to receive
  // a replica.
  bool opens_at_start_ = false;

  // The shard's random generator. This field and those below are declared in dependency order.
  const std::unique_ptr<Random> random_;
  std::unique_ptr<Disk> disk_;
  ShardOwner owner_;
  net::TcpNetwork network_;
  net::Reach reach_{&network_};
  std::shared_ptr<void> tap_;  // the result of ShardTap::Attach, or null
  ShardHost host_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_NODE_SHARD_H_
