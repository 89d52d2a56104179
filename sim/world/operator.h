// Adds and removes nodes and moves slots as `paxosctl cluster` does, but without its patience: the
// next change is asked for as soon as any node has made the last one.
#ifndef PAXOSSTORE_SIM_WORLD_OPERATOR_H_
#define PAXOSSTORE_SIM_WORLD_OPERATOR_H_

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>

#include "core/replica/membership/layout.h"
#include "sim/world/world.h"

namespace paxosstore::sim {

class Operator {
 public:
  static constexpr char kName[] = "changes of members end";

  // No event of the world may run after the operator is gone.
  explicit Operator(World* world) : world_(world) {}

  // Each is carried out after those before. One that is not possible then is dropped.
  void Add(NodeId node) { Take({Order::Kind::kAdd, node}); }
  void Remove(NodeId node) { Take({Order::Kind::kRemove, node}); }
  // `node` takes the place of the one of its zone for these slots (SlotsOfMovable, ReceiversWith).
  void Move(uint32_t movable, NodeId node) { Take({Order::Kind::kMove, node, movable}); }
  // A change that is not made yet, a member that has not taken over, or a replica that was given
  // away and is still there.
  std::optional<std::string> FindUnfinished() const;

 private:
  struct Order {
    enum class Kind : uint8_t { kAdd, kRemove, kMove };
    Kind kind;
    NodeId node;
    uint32_t movable = 0;
  };

  void Take(const Order& order);
  void WorkLater();
  void Work();
  std::optional<Layout> Plan(const Order& order) const;
  absl::Status Ask(ShardId shard, MemberChange change);
  std::optional<std::string> FindLeftover() const;
  // Null unless it serves and runs.
  Replica* Reach(NodeId node, ShardId shard) const;

  World* const world_;
  std::deque<Order> orders_;
  std::optional<Layout> target_;  // of the first of them
  std::set<NodeId> removed_;
  uint64_t rounds_ = 0;
  std::string last_answer_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_WORLD_OPERATOR_H_
