// Oracle "layout rules": the groups of replicas are where docs/OPERATIONS.md promises. It looks
// only at configurations that nodes have adopted, and shares no code with the planner of the moves.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_LAYOUT_RULES_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_LAYOUT_RULES_H_

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/paxoslog/configuration.h"
#include "sim/store/oracles/judge.h"

namespace paxosstore::sim {

class LayoutRules {
 public:
  static constexpr char kName[] = "layout rules";
  using Groups = std::vector<SlotGroup>;

  // `zones` has the zone of every node. The zone "east/a" lies in the region "east".
  LayoutRules(Judge* judge, std::map<NodeId, std::string> zones)
      : judge_(judge), zones_(std::move(zones)) {}

  // Whatever operators ask for, a group has three to five nodes, and a removed node never returns.
  void CheckLegal(ShardId shard, const Configuration& now);
  // At every step of a planned change, each group has replicas in three zones at least.
  void CheckZones(const Configuration& now);
  // While slots move within a zone, the two nodes of that zone count as one, so that the group
  // survives the loss of the zone. Older versions and groups of five do not promise this.
  void CheckJointQuorums(const Configuration& now);
  // Adding or removing a node moves no slot to another region.
  void CheckRegionsKept(const Groups& before, const Groups& after);
  // After a node was added or removed, the nodes of a zone hold about equally many slots.
  void CheckEven(const Groups& groups);
  // In a cluster that has only grown, any two nodes of different zones share slots, so that they
  // all take a part of the load of a node that fails.
  void CheckPartners(const Groups& groups);

 private:
  std::set<std::string> RegionsOf(const SlotGroup& group) const;

  Judge* const judge_;
  const std::map<NodeId, std::string> zones_;
  std::map<ShardId, std::set<NodeId>> removed_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_LAYOUT_RULES_H_
