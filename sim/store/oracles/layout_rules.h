// Oracle "layout rules": the groups of replicas are where docs/OPERATIONS.md promises. It looks
// only at configurations that nodes have adopted, and shares no code with the planner of the moves.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_LAYOUT_RULES_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_LAYOUT_RULES_H_

#include <paxsim/judge.h>

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/paxoslog/configuration.h"
#include "sim/store/library.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kLayoutRulesName, "layout rules",
               "Every group of replicas has three to five nodes. Planned changes keep it in three "
               "zones and in its region, and give the nodes of a zone equal shares.");

class LayoutRules {
 public:
  using Groups = std::vector<SlotGroup>;

  // Creates the oracle. `zones` maps every node to its zone (failure domain). A zone name such as
  // "east/a" begins with the name of its region, "east".
  LayoutRules(Judge* judge, std::map<NodeId, std::string> zones)
      : judge_(judge), zones_(std::move(zones)) {}

  // Checks the rules that hold whatever operators request: each replica group of `now` has three to
  // five nodes, and contains no node that was removed from `shard` earlier.
  void CheckLegal(ShardId shard, const Configuration& now);
  // Checks that each replica group of `now` spans at least three zones, as it must at every step of
  // a planned change.
  void CheckZones(const Configuration& now);
  // Checks that a group of four with two nodes in one zone uses a joint quorum for these two, so
  // that it survives the loss of that zone. Older versions and groups of five do not promise this.
  void CheckJointQuorums(const Configuration& now);
  // Checks that no hash slot has reached a new region between the layouts `before` and `after`.
  // Adding or removing a node must not cause that.
  void CheckRegionsKept(const Groups& before, const Groups& after);
  // Checks that the nodes of each zone hold about equally many hash slots, as they must after a
  // node was added or removed.
  void CheckEven(const Groups& groups);
  // Checks that any two nodes of different zones share a hash slot, so that the load of a failed
  // node is spread over all of them. This holds only in a cluster that has only grown.
  void CheckPartners(const Groups& groups);

 private:
  std::set<std::string> RegionsOf(const SlotGroup& group) const;

  Judge* const judge_;
  const std::map<NodeId, std::string> zones_;
  std::map<ShardId, std::set<NodeId>> removed_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_LAYOUT_RULES_H_
