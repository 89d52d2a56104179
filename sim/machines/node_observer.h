// Observes the processes of a simulation. Observing changes nothing.
#ifndef PAXOSSTORE_SIM_MACHINES_NODE_OBSERVER_H_
#define PAXOSSTORE_SIM_MACHINES_NODE_OBSERVER_H_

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

class NodeObserver {
 public:
  virtual ~NodeObserver() = default;

  // Called when the process of `node` changes its state. For kStops and kRefusesToStart, `why` is
  // the process's error message; otherwise it is empty.
  virtual void OnNode(NodeId node, NodeChange change, std::string_view why) = 0;
};

// Describes `change` and its reason for a trace, such as "refuses to start: segment 3: ...".
std::string InWords(NodeChange change, std::string_view why);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_MACHINES_NODE_OBSERVER_H_
