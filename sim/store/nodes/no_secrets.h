// The oracle "no secret is logged".
#ifndef PAXOSSTORE_SIM_STORE_NODES_NO_SECRETS_H_
#define PAXOSSTORE_SIM_STORE_NODES_NO_SECRETS_H_

#include <string>
#include <string_view>

#include "sim/store/nodes/node_cluster.h"

namespace paxosstore::sim {

// Fails the run if `text`, which `program` has printed, contains a secret of the cluster.
void CheckNoSecret(NodeCluster& cluster, const std::string& program, std::string_view text);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_NO_SECRETS_H_
