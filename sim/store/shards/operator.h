// Adds and removes nodes and moves slots as `paxosctl cluster` does, but without its waits: the
// next change is requested as soon as any node has made the previous one.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_OPERATOR_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_OPERATOR_H_

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "core/cluster/layout.h"
#include "sim/store/oracles/layout_rules.h"
#include "sim/store/oracles/promise.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kChangesEndName, "changes of members end",
               "Once the faults are over, each requested change of members is made or refused, and "
               "every member completes its state transfer.");

class Operator {
 public:
  // Creates a simulated operator that changes the members of `world`. No event of the world may run
  // after the operator is destroyed.
  explicit Operator(World* world);

  // Add and Remove order that `node` joins or leaves the cluster. With a zero `timeout`, the order
  // runs after the earlier ones. Otherwise it begins at once, competes with all others, and is
  // abandoned after `timeout`. An order that is impossible when it begins is dropped.
  void Add(NodeId node, Duration timeout = {});
  void Remove(NodeId node, Duration timeout = {});
  // Orders that part number `movable` of the hash slots (SlotsOfMovable; kAllSlots for all) moves
  // to `node` and `others`, each of which replaces the replica in its zone. With regions, all nodes
  // of the region of `node` receive the slots. `timeout` is as for Add.
  void Move(int64_t movable, NodeId node, std::vector<NodeId> others = {}, Duration timeout = {});
  // Requests the single membership change `step` for `node` and part `movable` of the hash slots,
  // without checking that it is legal. Retries until the store makes or refuses the change, or
  // `timeout` expires.
  void AskFor(MemberChange::Kind step, int64_t movable, NodeId node, Duration timeout);
  // Describes unfinished work: an open order, a member that has not finished its state transfer, or
  // a replica that was given away and still exists. Returns nullopt if there is none.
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
    // A counter of attempts. It selects the member to which the next request for a change is sent.
    uint64_t rounds = 0;
  };

  void Take(Order order, Duration timeout);
  void WorkLater();
  // Requests the next membership change of `order` in each shard. Returns true if the order has
  // ended.
  bool Work(Order& order);
  std::optional<Layout> Plan(const Order& order) const;
  std::optional<MemberChange> NextChange(const Order& order, ShardId shard) const;
  absl::Status Ask(const Order& order, ShardId shard, MemberChange change);
  SlotSet SlotsOf(int64_t movable) const;
  // Returns the replica groups of the newest configuration of shard 0.
  std::vector<SlotGroup> Groups() const;
  std::optional<std::string> FindLeftover() const;
  // Returns the node's replica of the shard, or null if it does not serve or is paused.
  Replica* Reach(NodeId node, ShardId shard) const;

  World* const world_;
  LayoutRules rules_;
  // The open orders without a timeout, which are carried out one after the other.
  std::deque<Order> orders_;
  // The open orders with a timeout, which are carried out concurrently.
  std::vector<Order> rivals_;
  // The replica groups at the time when the most recently planned order began.
  std::vector<SlotGroup> before_;
  // Whether any order has competed with others. If so, groups may be left halfway through a move,
  // or in any zones.
  bool has_competed_ = false;
  // True if all membership changes so far have only added nodes.
  bool has_only_grown_;
  uint64_t rounds_ = 0;
  std::string last_answer_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_OPERATOR_H_
