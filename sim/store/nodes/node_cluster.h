// A simulated cluster of whole nodes. Each machine runs the program paxosstored from a
// configuration file on its disk. Clients and the operator know the programs only by their command
// lines, files, ports, logs and exit codes. The oracles also see the shards (node_replicas.h).
//
// Node N runs on machine N. Further machines, which faults do not hit, run the clients, the
// operator's commands, and second processes of a node.
#ifndef PAXOSSTORE_SIM_STORE_NODES_NODE_CLUSTER_H_
#define PAXOSSTORE_SIM_STORE_NODES_NODE_CLUSTER_H_

#include <paxsim/computer.h>
#include <paxsim/sim.h>

#include <deque>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/store/library.h"
#include "sim/store/model/history/history.h"
#include "sim/store/nodes/cluster_status.h"
#include "sim/store/nodes/node_certificates.h"
#include "sim/store/nodes/node_damage.h"
#include "sim/store/nodes/node_file.h"
#include "sim/store/nodes/node_options.h"
#include "sim/store/shards/world_options.h"

namespace paxosstore::sim {

class NodeReplicas;

class NodeCluster final : public paxsim::Sim {
 public:
  // Creates the machines, and writes the configuration file and the secret of each initial member.
  // The other nodes have neither, and no command, until an operator sets them up.
  NodeCluster(uint64_t seed, WorldOptions world, NodeOptions options, NodePrograms programs,
              paxsim::SimSetup setup = {});
  ~NodeCluster() override;

  const WorldOptions& world() const { return world_; }
  const NodeOptions& options() const { return options_; }
  const NodePrograms& programs() const { return programs_; }
  History& history() { return history_; }
  NodeDamage& damage() { return damage_; }
  ClusterStatus& status() { return status_; }
  NodeReplicas& replicas() { return *replicas_; }

  // --- Machines ---

  Computer& computer(NodeId machine);
  // Adds a machine that faults do not hit. It has no command, and is off.
  Computer& AddComputer(std::string name);
  // Returns the name or the address by which configuration files refer to `machine`.
  std::string HostOf(NodeId machine) const;
  // Returns the zone of `node`, or an empty string if the cluster has no zones.
  std::string ZoneOf(NodeId node) const;

  // --- Nodes ---

  // Returns the file with which the initial member `node` has started.
  NodeFile InitialFile(NodeId node) const;
  std::string TextOf(const NodeFile& file) const { return ConfigText(file, world_, options_); }
  // Makes `machine` run paxosstored with kConfigPath and these further `flags` from its next start
  // on. After the exit code 1 its supervisor starts it again, if `supervised` is true.
  void InstallNode(NodeId machine, std::vector<std::string> flags = {}, bool supervised = true);
  // Sends SIGTERM to the node on `machine`. The run fails unless the process then exits in time.
  void Terminate(NodeId machine);
  // Sets the password that clients, the operator and new configuration files use from now on.
  void SetPassword(std::string password) { options_.server.password = std::move(password); }
  // Sets the mode of TLS between nodes that new configuration files get.
  void SetPeerTls(std::string mode) { options_.peer_tls = std::move(mode); }
  // Returns all lines that processes on `machine` have logged.
  const std::vector<std::string>& LogOf(NodeId machine) const;
  // Declares whether `machine` is set up wrongly on purpose. Otherwise the run fails if its node
  // exits with an error that no disk fault explains, and the node must serve after the faults.
  void SetMisconfigured(NodeId machine, bool misconfigured);

  // Returns true, at most once in a run, if the cluster can lose the data of one node: it has at
  // least three settled members and has acknowledged an operation. The caller then destroys or
  // rolls back that data, and no fault of the run destroys any other.
  bool ClaimDataLoss();

  void SetDrift(NodeId node, PartsPerMillion drift) override;
  void JumpWall(NodeId node, Duration by) override;

 private:
  struct Station {
    std::unique_ptr<Computer> computer;
    std::vector<std::string> log = {};
    bool misconfigured = false;
    // The number of the machine's start that was last sent SIGTERM, or 0.
    uint64_t terminated = 0;
    // The number of faults that the disk had shown when the node last started.
    uint64_t disk_faults = 0;
  };
  Station& AddStation(NodeId machine, std::string name);
  void OnNodeChange(NodeId node, NodeChange change) override;
  void OnEventEnded() override;
  void OnLog(NodeId machine, std::string_view line);
  void OnEnd(NodeId machine, const ProcessEnd& end);

  const WorldOptions world_;
  NodeOptions options_;
  const NodePrograms programs_;
  History history_;
  ClusterStatus status_{this, &options_.server};
  NodeDamage damage_{this};
  bool has_lost_data_ = false;
  const std::unique_ptr<NodeReplicas> replicas_;
  std::deque<Station> stations_;  // indexed by machine id - 1
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_NODE_CLUSTER_H_
