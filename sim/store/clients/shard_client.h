// A client whose connection is the interface of a shard. It uses all of that interface
// (OperationKind), over links that lose, delay and duplicate messages.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_SHARD_CLIENT_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_SHARD_CLIENT_H_

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/clients/store_client.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

class ShardClient final : public StoreClient {
 public:
  ShardClient(World* world, ClientGroup* group, uint32_t number, ActorId actor);

  Instant now() const override { return world_->now(); }
  std::optional<WallTime> LatestWallAt(Instant time) const override {
    if (world_->clocks_were_wrong()) return std::nullopt;
    return WallTime{SimClock::kWallStart.ms + time.ns / Milliseconds(1).ns};
  }
  TimerId After(Duration delay, Work work) override {
    return world_->queue().Schedule(now() + delay, actor_, EventKind::kClient, std::move(work));
  }
  void Cancel(TimerId timer) override { world_->queue().Cancel(timer); }
  // Runs `work` at a node after `delay`. The event waits while the node is paused, and is dropped
  // if the node crashes, unless `on_kill` keeps it.
  TimerId AfterAt(const ReplicaHost& host, Duration delay, Work work,
                  OnKill on_kill = OnKill::kDrop) const {
    return world_->queue().Schedule(now() + delay, host.actor(), EventKind::kClient,
                                    std::move(work), on_kill);
  }
  World& world() const { return *world_; }
  const std::string& NameOf(uint32_t object) const { return world_->options().objects[object]; }

 private:
  friend class ClientPool;
  friend class ShardCall;

  Plan DrawPlan(uint64_t operation) override;
  NodeId PreferredNode(uint32_t object) const override {
    return draws().Preferred(object, last_good_);
  }
  bool JoinsPipeline(const ScriptedOperation& next) const override;
  bool RunNext() override;
  std::unique_ptr<Call> NewCall(Call::Terms terms) override;
  // Lists the shard of `operation.object`, and returns the objects that it has found.
  std::vector<uint32_t> List(const ScriptedOperation& operation);

  World* const world_;
  const ActorId actor_;
  uint32_t open_ = 0;      // the number of open calls and listings
  uint64_t progress_ = 0;  // the number of answered calls since ClientPool::ResetProgress
  NodeId last_good_;
  // For each object, the newest version that the client has seen in an answer.
  std::vector<EntryId> known_;
  // For each object, true if the client must read it before writing, because the store has rejected
  // the version in known_ as too old.
  std::vector<bool> must_read_;
  // The newest token that the client has received in an answer, or 0. A token is a timestamp from
  // the store that a request carries so that retries are recognized (WorkloadSpec::once).
  uint64_t known_token_ = 0;
  // The number of consecutive operations that ended with an unknown outcome after
  // ClientPool::ExpectAnswers was called. It is counted only with WorkloadSpec::patient.
  uint32_t unknown_in_a_row_ = 0;
};

// Returns a call of a shard that `client` has not sent yet (shard_call.cc).
std::unique_ptr<Call> NewShardCall(ShardClient* client, Call::Terms terms);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_SHARD_CLIENT_H_
