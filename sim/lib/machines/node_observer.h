// Observes the processes of a simulation. Observing changes nothing.
#ifndef PAXOSSTORE_SIM_LIB_MACHINES_NODE_OBSERVER_H_
#define PAXOSSTORE_SIM_LIB_MACHINES_NODE_OBSERVER_H_

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/ids.h"

namespace paxosstore::sim {

enum class NodeChange : uint8_t {
  kStarts,
  // All hosts of the node have begun to accept requests.
  kServes,
  kLosesPower,
  kIsKilled,
  kStops,           // The process exits by itself.
  kRefusesToStart,  // The process exits during its start-up.
  kPauses,
  kResumes,
};

// What a remark about a machine is about.
enum class Topic : uint8_t {
  kGeneral,
  kFile,           // an operation on a file
  kPowerCut,       // what a power cut has done to a file
  kConfiguration,  // the members of the cluster, as the node knows them
  kClient,         // what a client sends or receives
};

class NodeObserver {
 public:
  virtual ~NodeObserver() = default;

  // Called when the process of `node` changes its state. For kStops and kRefusesToStart, `why` is
  // the process's error message; otherwise it is empty.
  virtual void OnNode(NodeId node, NodeChange change, std::string_view why) = 0;
  // Called for each Simulation::Remark.
  virtual void OnRemark(NodeId /*machine*/, Topic, std::string /*text*/) {}
  // Called for each Simulation::Decide. `source` has the form "file:line".
  virtual void OnDecision(NodeId /*machine*/, std::string_view /*object*/, std::string /*text*/,
                          std::string /*source*/) {}
};

// Describes `change` and its reason for a trace, such as "refuses to start: segment 3: ...".
std::string InWords(NodeChange change, std::string_view why);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_MACHINES_NODE_OBSERVER_H_
