// The directories, configurations and command lines that start the nodes of a scenario as
// processes.
#ifndef PAXOSSTORE_SIM_STORE_REAL_NODE_PLAN_H_
#define PAXOSSTORE_SIM_STORE_REAL_NODE_PLAN_H_

#include <set>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/run/scenario.h"
#include "sim/store/real/node_connection.h"

namespace paxosstore::paxsim::real {

struct NodePlan {
  std::string folder;  // holds the node's configuration and log
  std::string data;    // the data directory, inside `folder`
  std::string log;
  std::vector<std::string> argv;
  std::string other_binary;              // if not empty, used for every second start
  std::vector<std::string> environment;  // additional variables: "NAME=value"
  Address address;                       // for clients
  bool is_initial_member = true;         // an initial member; others wait to be added
  std::set<NodeId> receivers = {};       // sim::ReceiversWith
  std::vector<SlotSet> movables;         // sim::SlotsOfMovable
};

// Makes the folders `folder`/node-1 ... and writes the configurations. Node i has the address
// hosts[i - 1]. The nodes' settings are those of the scenario.
// `other_binary`: see NodePlan.
absl::StatusOr<std::vector<NodePlan>> PlanNodes(const sim::Scenario& scenario,
                                                const std::string& binary,
                                                const std::string& other_binary,
                                                const std::string& folder,
                                                const std::vector<std::string>& hosts);

inline constexpr char kEtcd[] = "etcd";

// Like PlanNodes, but for another system. `system` is kEtcd, or the command of any server that
// speaks RESP, in which {node}, {host}, {port} and {folder} stand for those of the node.
absl::StatusOr<std::vector<NodePlan>> PlanOtherSystem(const std::string& system,
                                                      const std::string& folder,
                                                      const std::vector<std::string>& hosts);

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_NODE_PLAN_H_
