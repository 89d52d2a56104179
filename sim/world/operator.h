// Adds and removes nodes and moves slots as `paxosctl cluster` does, but without its patience: the
// next change is asked for as soon as any node has made the last one.
#ifndef PAXOSSTORE_SIM_WORLD_OPERATOR_H_
#define PAXOSSTORE_SIM_WORLD_OPERATOR_H_

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "core/replica/membership/layout.h"
#include "sim/oracles/layout_rules.h"
#include "sim/world/world.h"

namespace paxosstore::sim {

class Operator {
 public:
  static constexpr char kName[] = "changes of members end";

  // No event of the world may run after the operator is gone.
  explicit Operator(World* world);

  // An order without `patience` is carried out after those before it. An order with it begins at
  // once, competes with all others, and is given up after that time. An order that is not possible
  // when it begins is dropped.
  void Add(NodeId node, Duration patience = {});
  void Remove(NodeId node, Duration patience = {});
  // `node` and `others` take the places of the nodes of their zones for these slots
  // (SlotsOfMovable, ReceiversWith).
  void Move(int64_t movable, NodeId node, std::vector<NodeId> others = {}, Duration patience = {});
  // Asks for a single step at once and without a plan, until it is made or refused or `patience` is
  // over. The store has to refuse an illegal step.
  void AskFor(MemberChange::Kind step, int64_t movable, NodeId node, Duration patience);
  // A change that is not made yet, a member that has not taken over, or a replica that was given
  // away and is still there.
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
    uint64_t rounds = 0;  // It selects the keeper that is asked next.
  };

  void Take(Order order, Duration patience);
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
  // Null unless it serves and runs.
  Replica* Reach(NodeId node, ShardId shard) const;

  World* const world_;
  LayoutRules rules_;
  std::deque<Order> orders_;       // carried out one after the other
  std::vector<Order> rivals_;      // carried out at the same time
  std::vector<SlotGroup> before_;  // when the first of `orders_` began
  // Since an order has competed, groups may be left half way through a move or in any zones.
  bool has_competed_ = false;
  bool has_only_grown_;  // All orders so far have added nodes.
  uint64_t rounds_ = 0;
  std::string last_answer_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_WORLD_OPERATOR_H_
