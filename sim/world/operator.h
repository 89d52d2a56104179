// Adds and removes members as `paxosctl cluster` does, but without its patience: the next change is
// asked for as soon as any node has made the last one.
#ifndef PAXOSSTORE_SIM_WORLD_OPERATOR_H_
#define PAXOSSTORE_SIM_WORLD_OPERATOR_H_

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "core/replica/membership/member_change.h"
#include "sim/world/world.h"

namespace paxosstore::sim {

class Operator {
 public:
  static constexpr char kName[] = "changes of members end";

  // No event of the world may run after the operator is gone.
  explicit Operator(World* world) : world_(world) {}

  // Asks for it after those before, at one node after the other, until it is made or refused for
  // good.
  void Order(MemberChange::Kind kind, NodeId node);
  // A change that is not made yet, or a member that has not taken over.
  std::optional<std::string> FindUnfinished() const;

 private:
  void AskLater();
  void Ask();
  // Null unless it serves and runs.
  Shard* Reach(NodeId node, ShardId shard) const;

  World* const world_;
  std::deque<MemberChange> orders_;
  ShardId shard_;  // for the first of them
  uint64_t asked_ = 0;
  std::string last_answer_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_WORLD_OPERATOR_H_
