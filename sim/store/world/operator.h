// Adds and removes nodes and moves slots as `paxosctl cluster` does, but without its waits: the
// next change is requested as soon as any node has made the previous one.
#ifndef PAXOSSTORE_SIM_STORE_WORLD_OPERATOR_H_
#define PAXOSSTORE_SIM_STORE_WORLD_OPERATOR_H_

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "core/cluster/layout.h"
#include "sim/store/oracles/layout_rules.h"
#include "sim/store/world/world.h"

namespace paxosstore::sim {

class Operator {
 public:
  static constexpr char kName[] = "changes of members end";

  // No event of the world may run after the operator is destroyed.
  explicit Operator(World* world);

  // An order without `timeout` is carried out after the earlier orders. An order
  // with it begins at once, competes with all others, and is abandoned after that time. An order
  // that is not possible when it begins is dropped.
  void Add(NodeId node, Duration timeout = {});
  void Remove(NodeId node, Duration timeout = {});
  // `node` and `others` take the places of the nodes of their zones for these slots
  // (SlotsOfMovable, ReceiversWith).
  void Move(int64_t movable, NodeId node, std::vector<NodeId> others = {}, Duration timeout = {});
  // Requests a single step at once and without a plan, until the step is made or refused or the
  // `timeout` expires. The store has to refuse an illegal step.
  void AskFor(MemberChange::Kind step, int64_t movable, NodeId node, Duration timeout);
  // Describes a change that is not made yet, a member that has not taken over, or a replica that
  // was given away and still exists. Returns nullopt if there is none.
  std::optional<std::string> FindUnfinished() const;

 private:
  struct Order {
    enum class Kind : uint8_t { kAdd, kRemove, kMove, kStep };
    Kind kind;
    NodeId node;
    int64_t movable = 0;
    std::vector<NodeId> others = {};
    MemberChange::Kind step = MemberChange::Kind::kAdd;
    std::optional<Layout> target = {};
    Instant give_up_at = {};
    uint64_t rounds = 0;  // This counter selects the keeper that is asked next.
  };

  void Take(Order order, Duration timeout);
  void WorkLater();
  // Asks for the next step of each shard. Returns true if the order has ended.
  bool Work(Order& order);
  std::optional<Layout> Plan(const Order& order) const;
  std::optional<MemberChange> NextChange(const Order& order, ShardId shard) const;
  absl::Status Ask(const Order& order, ShardId shard, MemberChange change);
  SlotSet SlotsOf(int64_t movable) const;
  // Returns the groups of the newest configurations, from the first shard of each set.
  std::vector<SlotGroup> Groups() const;
  std::optional<std::string> FindLeftover() const;
  // Returns the node's replica of the shard, or null if it does not serve or is paused.
  Replica* Reach(NodeId node, ShardId shard) const;

  World* const world_;
  LayoutRules rules_;
  std::deque<Order> orders_;       // These orders are carried out one after the other.
  std::vector<Order> rivals_;      // These orders are carried out concurrently.
  std::vector<SlotGroup> before_;  // The groups when the first of `orders_` began.
  // Whether any order has competed with others. If so, groups may be left halfway through a move,
  // or in any zones.
  bool has_competed_ = false;
  bool has_only_grown_;  // All orders so far have added nodes.
  uint64_t rounds_ = 0;
  std::string last_answer_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORLD_OPERATOR_H_
