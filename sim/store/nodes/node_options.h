// The options that only runs with whole nodes have.
#ifndef PAXOSSTORE_SIM_STORE_NODES_NODE_OPTIONS_H_
#define PAXOSSTORE_SIM_STORE_NODES_NODE_OPTIONS_H_

#include <cstdint>
#include <functional>
#include <vector>

#include "core/runtime/system.h"
#include "sim/store/clients/cluster_facts.h"

namespace paxosstore {
class ShardTap;
}

namespace paxosstore::sim {

struct NodeOptions {
  // The number of event loops of each node. A node uses at most one for each shard.
  uint32_t threads = 2;
  // If true, configuration files name the machines, and nodes have to look up their addresses.
  bool host_names = false;
  // If false, the nodes start without a key, and accept peers that prove none.
  bool has_secret = true;
  std::string peer_tls = "off";  // the setting `tls { peers }`
  // The size of each send and receive buffer of the simulated TCP.
  uint64_t socket_buffer_bytes = 64 << 10;
  ServerSettings server;
};

// The programs that simulated machines run. The binary supplies them, so the simulator shares no
// code with them.
struct NodePrograms {
  std::function<int(System&, const std::vector<std::string>& arguments, ShardTap*)> paxosstored;
  Program paxosctl;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_NODE_OPTIONS_H_
