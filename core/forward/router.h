// The entry point to one shard for the clients of a node. A request goes to the node's own replica
// if that replica holds the object, and is forwarded otherwise. When the route changes, the
// requests of a connection for one object keep their order: none overtakes an earlier one that took
// the other path.
#ifndef PAXOSSTORE_CORE_FORWARD_ROUTER_H_
#define PAXOSSTORE_CORE_FORWARD_ROUTER_H_

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "core/forward/forwarder.h"
#include "core/forward/replay_guard.h"
#include "core/forward/replica_lifecycle.h"
#include "core/forward/stop_notices.h"
#include "core/replica/context/owner_link.h"

namespace paxosstore {

class Router final : public ShardService, public OwnerLink {
 public:
  // The router's dependencies. All pointers must outlive the router, which installs its own
  // handlers on `network`.
  struct Context {
    Clock* clock;
    Executor* executor;
    Network* network;
    Random* random;
    Disk* disk;
    // This optional hook is called first for each client request, and may wrap its callback.
    std::function<void(const Request&, ResultFn*)> on_submit = nullptr;
  };
  Router(Route route, Context context, const ShardOptions& options, ReplicaLifecycle::Hooks hooks);
  ~Router() override;

  ReplicaLifecycle& lifecycle() { return lifecycle_; }
  const ReplicaLifecycle& lifecycle() const { return lifecycle_; }
  // Returns the network that the local replica must use (in its ShardContext). It sends directly,
  // but receives only the messages that the router lets through to the replica.
  Network* network_of_replica() { return &of_replica_; }
  // Returns the order of blocked requests, which the local replica shares with the forwarder.
  WaitingOrder* waiting_order() { return &waiting_order_; }

  void Submit(Request&& request, ResultFn&& done) override;
  bool StopWaiting(const std::string& object, uint64_t waiter, bool with_error) override;
  void ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done) override;

  uint64_t Delegate(NodeId owner, Request request, ResultFn done) override {
    return forwarder().Delegate(owner, std::move(request), std::move(done));
  }
  void Abandon(uint64_t call) override { forwarder_->Abandon(call); }
  bool IsFetching(uint64_t call) const override { return forwarder_->IsFetching(call); }

  // Drains the local replica's requests for the hash slots `slots` (empty means all), before these
  // move to another node. Returns true once no such request is open; call it until then. For one
  // request timeout after each call, new requests for the slots are forwarded to other nodes. The
  // replica still votes.
  bool DrainSlots(const SlotSet& slots);
  // The first step of a clean shutdown; call it once. From now on blocking requests (BLPOP) and
  // requests forwarded by other nodes are refused. Other requests of this node's clients are
  // served.
  void BeginStop();
  // The second step of a clean shutdown; call it after BeginStop, when this node's clients have
  // their answers. Runs `drained` when the process may exit: the local replica has finished its
  // requests, and forwarded traffic has ceased (or a bounded wait for that has passed).
  void Drain(Work drained);

  // Checks the invariants of the router, the forwarder and the local replica. The simulator calls
  // this after each event of the shard.
  void CheckInvariants() const;

 private:
  // Lets the replica and the forwarder share one Network, `trunk`. Each sends through its own
  // Branch, and the router dispatches incoming messages to the branch's `handler`.
  struct Branch final : Network {
    explicit Branch(Network* network) : trunk(network) {}
    void Send(NodeId to, Frame frame) override { trunk->Send(to, std::move(frame)); }
    bool Connected(NodeId to) const override { return trunk->Connected(to); }
    uint64_t Underway(NodeId to) const override { return trunk->Underway(to); }
    void SetHandler(Handler next) override { handler = std::move(next); }
    void SetBreakHandler(BreakHandler next) override { trunk->SetBreakHandler(std::move(next)); }
    Network* const trunk;
    Handler handler;
  };

  bool ServesHere(std::string_view object) const;
  bool StaysHere(const Request& request) const;
  bool ReplicaHasEarlier(const Request& request) const;
  void Forward(Request request, ResultFn done);
  void AwaitReplica(Request position, Work then);
  Forwarder& forwarder();
  void Receive(NodeId from, Frame frame);
  bool Admits(NodeId from, const ForwardQuery& query);
  ReplicaLifecycle::Hooks Following(ReplicaLifecycle::Hooks hooks);

  const Context context_;
  const Duration request_timeout_;
  Branch of_replica_{context_.network}, of_forwarder_{context_.network};
  StopNotices stop_;
  ReplicaLifecycle lifecycle_;
  WaitingOrder waiting_order_;
  // Sends requests to the replicas on other nodes. It is created on first use.
  std::optional<Forwarder> forwarder_;
  // The ids (Request::waiter) of the blocking requests that wait at the local replica and have not
  // been cancelled by StopWaiting.
  std::multiset<uint64_t> waiters_;
  ReplayGuard replays_{context_.random};
  SlotSet draining_slots_;
  TimerId step_forward_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_ROUTER_H_
