// The replicas of one object, as one of them sees them.
#ifndef PAXOSSTORE_CORE_PAXOS_GROUP_H_
#define PAXOSSTORE_CORE_PAXOS_GROUP_H_

#include <array>
#include <bitset>
#include <cstddef>
#include <span>
#include <vector>

#include "core/base/check.h"
#include "core/base/ids.h"

namespace paxosstore {

inline constexpr size_t kReplicasMax = 5;
// Only groups of so many use unanimous ballots. README.md says why.
inline constexpr size_t kUnanimousReplicas = 3;

// The index of a replica within its group, 0..size-1. Arrays of views use it.
using ReplicaIndex = size_t;
// A set of replicas of an object, by index.
using ReplicaSet = std::bitset<kReplicasMax>;

// A replica that has lost something begins a new generation, also while it runs. A store that was
// lost counts its openings anew.
constexpr Incarnation MakeIncarnation(uint64_t generation, uint64_t opening) {
  return Incarnation(generation << 32 | opening);
}
constexpr uint64_t OpeningOf(Incarnation incarnation) { return incarnation.value() & UINT32_MAX; }

// A node that is added may have been a member before, and remembers nothing of it. So it begins
// with a generation, and with rounds of ballots, beyond all that earlier configurations have seen.
inline constexpr ConfigurationId kLastConfiguration(UINT16_MAX);
constexpr Generation FirstGeneration(ConfigurationId added_in) {
  return Generation(added_in.value() << 16);
}
inline constexpr uint64_t kRoundsOfConfiguration = 1'000'000'000;
constexpr uint64_t RoundsBefore(Incarnation incarnation) {
  return (incarnation.value() >> 48) * kRoundsOfConfiguration;
}

struct Group {
  std::array<NodeId, kReplicasMax> nodes{};
  size_t size = 0;
  ReplicaIndex self = 0;
  Incarnation incarnation;  // of this replica
  // Its ballots have later rounds. It may have held the object before, and have removed it.
  uint64_t rounds_before = 0;
  ConfigurationId configuration = {};  // by which this replica counts
  // While one replica takes the place of another in a group of three: these two. Otherwise empty.
  ReplicaSet handover = {};

  // Whether these replicas may decide for the group: they are a majority, or during a handover a
  // majority of the old three and of the new three (a joint quorum). README.md has the argument.
  bool IsQuorum(ReplicaSet replicas) const;
  // So many replicas are a quorum, whichever they are. During a handover fewer may be one too.
  size_t Majority() const;
  // The replicas for whose index `holds` returns true.
  template <typename F>
  ReplicaSet Where(F holds) const {
    ReplicaSet replicas;
    for (ReplicaIndex i = 0; i < size; ++i) replicas[i] = holds(i);
    return replicas;
  }
  std::span<const NodeId> Nodes() const { return {nodes.data(), size}; }
  // Returns the ids of the nodes in `replicas`.
  std::vector<NodeId> NodesIn(ReplicaSet replicas) const;
  NodeId SelfId() const { return nodes[self]; }
  bool Contains(NodeId node) const { return Find(node) < size; }
  // REQUIRES: Contains(node).
  ReplicaIndex IndexOf(NodeId node) const {
    ReplicaIndex index = Find(node);
    CHECK(index < size);
    return index;
  }

 private:
  ReplicaIndex Find(NodeId node) const {
    ReplicaIndex index = 0;
    while (index < size && nodes[index] != node) ++index;
    return index;
  }
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOS_GROUP_H_
