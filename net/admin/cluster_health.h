// Judges from the reports of its nodes whether a cluster serves, and whether a node may be stopped.
// `paxosctl health` collects the reports at the client ports, and /stopz over the peer connections.
#ifndef PAXOSSTORE_NET_ADMIN_CLUSTER_HEALTH_H_
#define PAXOSSTORE_NET_ADMIN_CLUSTER_HEALTH_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "net/admin/cluster_view.h"

namespace paxosstore::admin {

struct NodeHealth {
  uint32_t id = 0;
  // The node's reply to INFO, or why there is none.
  absl::StatusOr<NodeInfo> info;
  // JudgeCluster sets this to the reason why the node is not healthy, if there is one.
  std::string trouble = {};

  uint64_t ToRestore() const {
    return info->Number("objects_recovering") + info->Number("objects_behind");
  }
};

struct ClusterHealth {
  // The values are the exit codes of `paxosctl health`.
  enum Verdict { kMayStopOne = 0, kServes = 1, kDoesNotServe = 2 };

  Verdict verdict = kDoesNotServe;
  std::vector<NodeHealth> nodes;
  // The problems that are not the trouble of a single node, one on each line. They may name keys.
  std::string findings;
};

// Judges the cluster whose members are `nodes`. `survey` is nullopt if no node has reported the
// members. `non_members` are the reports of running nodes without slots. They may be the only nodes
// that a second process with a member's id has contacted.
ClusterHealth JudgeCluster(const std::string& cluster_name, std::vector<NodeHealth> nodes,
                           const std::optional<Survey>& survey,
                           const std::vector<NodeInfo>& non_members = {});

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_CLUSTER_HEALTH_H_
