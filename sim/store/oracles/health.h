// Records which faults each node has, and since when it has been healthy.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_HEALTH_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_HEALTH_H_

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/ids.h"
#include "sim/store/oracles/node_fault.h"

namespace paxosstore::sim {

class Health {
 public:
  static constexpr Instant kForEver{INT64_MAX / 2};

  // Creates a record for the nodes 1 to `nodes`, all of which start healthy.
  explicit Health(size_t nodes) : spells_(nodes + 1), full_since_(nodes + 1, kForEver) {}

  // Records a fault that lasts until `until`. `cause` distinguishes faults of the same kind that
  // begin and end independently.
  void BeginFault(NodeId node, NodeFault node_fault, Instant until = kForEver, uint64_t cause = 0);
  // Sets the end of the node's open-ended faults of this kind to `at`. If `cause` is given, only
  // the fault with that cause ends.
  void EndFault(NodeId node, NodeFault node_fault, Instant at, std::optional<uint64_t> cause = {});

  // Returns the time from which the node is healthy, which may lie in the future. Returns nullopt
  // if the node has never been faulty.
  std::optional<Instant> HealthyFrom(NodeId node) const;
  // Like HealthyFrom, but ignores wrong clocks and damaged data, with which a node keeps working.
  // Returns zero if the node has had no other fault.
  Instant UpFrom(NodeId node) const;
  // Records that the node's disk is completely full from `at` until its fault kFullDisk ends.
  void NoteFull(NodeId node, Instant at);
  // Returns the time since which the disk has been completely full while the node had no other
  // fault. Returns kForEver if that is not the case now.
  Instant FullSince(NodeId node) const;
  // Returns the kind of fault that any of `nodes` has had at `since` or later: kNone if there was
  // no fault, and kSeveral if there were different kinds.
  NodeFault Among(const std::vector<NodeId>& nodes, Instant since) const;

 private:
  struct Spell {
    NodeFault node_fault;
    uint64_t cause;
    Instant until;
  };
  // For each node id, the end time of the node's latest fault of each kind and cause.
  std::vector<std::vector<Spell>> spells_;
  // For each node id, the time since which the node's disk is completely full, or kForEver.
  std::vector<Instant> full_since_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_HEALTH_H_
