// One shard as the clients of a node see it, wherever it is: requests go to the node's replica
// if that holds their object, and are passed on otherwise. When this changes, the requests of a
// connection for one object keep their order: none overtakes an earlier one that took the other
// way.
#ifndef PAXOSSTORE_CORE_FORWARD_ROUTER_H_
#define PAXOSSTORE_CORE_FORWARD_ROUTER_H_

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "core/forward/forwarder.h"
#include "core/forward/replay_guard.h"
#include "core/forward/stop_notices.h"
#include "core/forward/tenancy.h"

namespace paxosstore {

class Router final : public ShardService {
 public:
  // All pointers must outlive the router. It sets the network's handlers.
  struct Context {
    Clock* clock;
    Executor* executor;
    Network* network;
    Random* random;
    Disk* disk;
  };
  Router(Route route, Context context, const ShardOptions& options, Tenancy::Hooks hooks);
  ~Router() override;

  Tenancy& tenancy() { return tenancy_; }
  const Tenancy& tenancy() const { return tenancy_; }
  // For Shard::Context.
  Network* network_of_replica() { return &of_replica_; }

  void Submit(Request request, ResultFn done) override;
  bool StopWaiting(const std::string& object, uint64_t waiter, bool with_error) override;
  void ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done) override;

  // A replica that gives slots away cannot tell what becomes of its open writes. So call this
  // first, until it returns true: none is open there, and for the time of a request new ones are
  // passed on. The replica still votes. `slots`: as MemberChange::slots.
  bool StepBack(const SlotSet& slots);
  // The first step of a clean shutdown; call it once. From now on blocked requests are dismissed,
  // and the requests of other nodes are refused. This node's other requests are still served.
  void BeginStop();
  // The second step, when this node's clients have their answers. Runs `drained` when the process
  // may exit: Shard::Drain has finished, and no forwarded request is in transit.
  void Drain(Work drained);

 private:
  // The network as the replica or the forwarder sees it.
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
  void PassOn(Request request, ResultFn done);
  void AwaitReplica(Request position, Work then);
  Forwarder& forwarder();
  void Receive(NodeId from, Frame frame);
  bool Admits(NodeId from, const ForwardQuery& query);
  Tenancy::Hooks Following(Tenancy::Hooks hooks);

  const Context context_;
  const Duration request_timeout_;
  Branch of_replica_{context_.network}, of_forwarder_{context_.network};
  StopNotices stop_;
  Tenancy tenancy_;
  std::optional<Forwarder> forwarder_;  // once it was needed
  std::multiset<uint64_t> waiters_;     // at the replica, and not stopped
  ReplayGuard replays_{context_.random};
  SlotSet stepped_back_;
  TimerId step_forward_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_ROUTER_H_
