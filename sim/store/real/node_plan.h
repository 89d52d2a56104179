// The directories, configurations and command lines that start the nodes of a scenario as
// processes.
#ifndef PAXOSSTORE_SIM_STORE_REAL_NODE_PLAN_H_
#define PAXOSSTORE_SIM_STORE_REAL_NODE_PLAN_H_

#include <set>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/store/real/node_connection.h"
#include "sim/store/run/faults/store_faults.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim::real {

struct NodePlan {
  std::string folder;  // the directory with the node's configuration file, log and `data`
  std::string data;    // the subdirectory of `folder` that holds the node's data directory
  std::string log;
  std::vector<std::string> argv;
  // If not empty, the path of a binary that replaces argv[0] at every second start of the node.
  std::string other_binary;
  std::vector<std::string> environment;  // additional environment variables, as "NAME=value"
  Address address;                       // the address at which the node serves clients
  // True if the node is a member from the start. Other nodes wait to be added to the cluster.
  bool is_initial_member = true;
  // The nodes that together receive slots which are moved to this node: all nodes of its region, or
  // only this node if there are no regions.
  std::set<NodeId> receivers = {};
  // The sets of slots that a fault of the kind kMoveSlots can move, indexed by the fault's amount.
  std::vector<SlotSet> movables;
};

// Returns the scenario's options for real nodes. These always forward requests, because each of
// them has to answer the final reads, and they always have a password.
sim::NodeOptions RealNodeOptions(const sim::Scenario& scenario);

// Creates the directories `folder`/node-1 ..., writes a configuration file with the scenario's
// settings into each, and returns how to start the nodes. Node i has the address hosts[i - 1]. If
// `other_binary` is not empty, it replaces `binary` at every second start of a node.
absl::StatusOr<std::vector<NodePlan>> PlanNodes(const sim::Scenario& scenario,
                                                const std::string& binary,
                                                const std::string& other_binary,
                                                const std::string& folder,
                                                const std::vector<std::string>& hosts);

inline constexpr char kEtcd[] = "etcd";

// Creates the directories and command lines for nodes of a system other than PaxosStore. `system`
// is kEtcd, or the command line of any RESP server, in which {node}, {host}, {port} and {folder}
// are replaced for each node.
absl::StatusOr<std::vector<NodePlan>> PlanOtherSystem(const std::string& system,
                                                      const std::string& folder,
                                                      const std::vector<std::string>& hosts);

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_NODE_PLAN_H_
