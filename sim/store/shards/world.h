// A cluster of PaxosStore nodes whose shards run in a Sim, with the oracles that check it.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_WORLD_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_WORLD_H_

#include <paxsim/sim.h>

#include <array>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/functional/function_ref.h"
#include "core/cluster/placement.h"
#include "core/wire/message_bytes.h"
#include "sim/store/library.h"
#include "sim/store/model/history/history.h"
#include "sim/store/oracles/observed_cluster.h"
#include "sim/store/oracles/oracles.h"
#include "sim/store/shards/replica_host.h"
#include "sim/store/shards/store_milestones.h"
#include "sim/store/shards/world_options.h"

namespace paxosstore::sim {

struct ReplicaAbility;

class World : public paxsim::Sim, public ObservedCluster {
 public:
  using Result = paxosstore::Result;  // Sim::Result would hide this type.

  World(uint64_t seed, WorldOptions options, paxsim::SimSetup setup = {});
  ~World() override;

  // Kills the node's process and restarts it with the other build, as in an upgrade or a downgrade:
  // the guest build (WorldOptions::guests) if it ran this one, and vice versa. A node that has a
  // guest build starts with it.
  void ExchangeBuild(NodeId node);
  void Resume(NodeId node) override;
  void SetDrift(NodeId node, PartsPerMillion drift) override;
  void JumpWall(NodeId node, Duration by) override;

  // Returns for each of `replicas` whether it is able to vote, or else why not.
  std::vector<ReplicaAbility> Abilities(const std::vector<NodeId>& replicas) const;

  // --- Observing ---
  //
  // A callback that runs for each message that a node sends. Like all oracles, it gets a RowMessage
  // as its single messages, unless there are none.
  using MessageHook = absl::AnyInvocable<void(const Hop&, const Message&)>;
  void set_on_message(MessageHook hook) { on_message_ = std::move(hook); }

  // Returns the host that runs `shard` on `node`. Every node has one for every shard, even if it
  // stores none of the shard's objects.
  ReplicaHost& host(NodeId node, ShardId shard) { return *HostsOf(node)[shard.value()]; }
  ReplicaHost& HostOf(NodeId node, const std::string& object) {
    return host(node, placement_.ShardOfObject(object));
  }
  ShardStats stats() const;

 private:
  std::span<const std::unique_ptr<ReplicaHost>> HostsOf(NodeId node) const {
    return std::span(hosts_).subspan(IndexOf(node) * placement_.shards(), placement_.shards());
  }
  Instant Now() const override { return now(); }
  bool Serves(NodeId node) const override { return serving(node); }
  uint64_t Underway(const Hop& hop) override { return network_.Underway(hop.from, hop.to); }
  Instant ConnectedFrom(NodeId node) override { return network_.ConnectedFrom(node); }
  void SeparateRegions();
  void OnEventEnded() override;
  void OnNodeChange(NodeId node, NodeChange change) override;
  void OnSend(NodeId from, ShardId shard, NodeId to, const Frame& frame) override;
  // Encodes the frame and returns what the receiver decodes. If `corrupt` is true, flips one bit
  // and checks that the decoder detects it.
  Frame CarryByWire(const Frame& frame, FrameNumber number, bool corrupt);
  void CheckRequestsLater();

  MessageBytes bytes_;
  MessageHook on_message_;
  std::map<ActorId, ReplicaHost*> by_actor_;
  std::vector<std::unique_ptr<ReplicaHost>> hosts_;  // ordered by node, then by shard
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_WORLD_H_
