// One shard as the clients of a node see it, wherever it is: requests go to the node's replica
// if that holds their object, and are passed on otherwise. When this changes, what a connection
// asks about an object keeps its way until all of it is answered, and so its order.
#ifndef PAXOSSTORE_CORE_FORWARD_ROUTER_H_
#define PAXOSSTORE_CORE_FORWARD_ROUTER_H_

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "core/forward/forwarder.h"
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
  void ListObjects(const std::string& after, uint32_t limit, ObjectPageFn done) override;

  // A replica that gives slots away cannot tell what becomes of its open writes. So call this
  // first, until it returns true: none is open there, and for the time of a request new ones are
  // passed on. The replica still votes. `slots`: as MemberChange::slots.
  bool StepBack(const SlotSet& slots);
  // As Shard::Drain.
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
  Forwarder& forwarder();
  void Receive(NodeId from, Frame frame);
  Tenancy::Hooks Following(Tenancy::Hooks hooks);

  const Context context_;
  const Duration request_timeout_;
  Branch of_replica_{context_.network}, of_forwarder_{context_.network};
  Tenancy tenancy_;
  std::optional<Forwarder> forwarder_;  // once it was needed
  std::multiset<uint64_t> waiters_;     // at the replica, and not stopped
  SlotSet stepped_back_;
  TimerId step_forward_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_ROUTER_H_
