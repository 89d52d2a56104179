// The node processes of a run, with a supervisor that restarts them when they exit on their own.
#ifndef PAXOSSTORE_SIM_STORE_REAL_CLUSTER_H_
#define PAXOSSTORE_SIM_STORE_REAL_CLUSTER_H_

#include <paxsim/simulation.h>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "sim/store/library.h"
#include "sim/store/real/node_plan.h"
#include "sim/store/real/process.h"

namespace paxosstore::sim::real {

class Cluster {
 public:
  // Creates a cluster with one node for each plan, without starting any. `networks` has the file
  // descriptor of each node's network namespace; if it is empty, all nodes share that of paxsim.
  // The thread that calls Start and Supervise must outlive the nodes.
  Cluster(std::vector<NodePlan> plans, std::vector<int> networks);

  // Starts the node, unless it is already running.
  void Start(NodeId node);
  void Kill(NodeId node);
  void Pause(NodeId node);
  void Resume(NodeId node);
  bool running(NodeId node) const { return At(node).process != nullptr; }
  // Returns true if the node was started and its process has exited.
  bool HasEnded(NodeId node) { return running(node) && At(node).process->HowItEnded().has_value(); }
  bool paused(NodeId node) const { return At(node).paused; }

  // Restarts the nodes that have exited on their own, with increasing backoff. Call it often. `now`
  // counts from the start of the run.
  void Supervise(Instant now);
  // Resets the restart backoff of all nodes.
  void Forgive();
  // Adds the flag --disk-restored to the node's next start, to declare that its disk was rolled
  // back.
  void TellRestored(NodeId node) { At(node).restored = true; }

  const NodePlan& plan(NodeId node) const { return At(node).plan; }
  // Returns the process id of the node, or 0 if the node is not running.
  pid_t pid(NodeId node) const { return running(node) ? At(node).process->pid() : 0; }
  std::vector<NodeId> nodes() const;
  uint64_t starts() const { return starts_; }
  // How often the node has exited on its own, and the last exit status, such as "exit code 1".
  struct Ends {
    uint64_t times = 0;
    std::string last;
  };
  const Ends& ends(NodeId node) const { return At(node).ends; }

 private:
  struct Node {
    NodePlan plan;
    int network = -1;
    std::unique_ptr<Process> process = nullptr;
    bool paused = false;
    bool restored = false;
    uint64_t starts = 0;
    bool waits = false;  // true if the node has exited and will be restarted at `start_at`
    Instant start_at = {};
    sim::Supervisor supervisor = {};
    Ends ends = {};
  };

  Node& At(NodeId node) { return nodes_[node.value() - 1]; }
  const Node& At(NodeId node) const { return nodes_[node.value() - 1]; }
  void OnEnded(NodeId node, const std::string& how, Instant now);

  std::vector<Node> nodes_;
  uint64_t starts_ = 0;
};

// Sends the node a read. Returns why the read failed, or "" if it succeeded.
std::string WhyNotServing(const Address& node);
// Returns the last `lines` lines of the file `log`, indented.
std::string LastLines(const std::string& log, size_t lines);

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_CLUSTER_H_
