// Records the state of the nodes at each change.
#ifndef PAXOSSTORE_SIM_TRACE_NODE_RECORDER_H_
#define PAXOSSTORE_SIM_TRACE_NODE_RECORDER_H_

#include <string>
#include <string_view>
#include <vector>

#include "sim/store/world/node_observer.h"
#include "sim/trace/trace_book.h"

namespace paxosstore::sim {

class NodeRecorder {
 public:
  // Records the current state of nodes that are not down.
  explicit NodeRecorder(TraceBook* book);

  // Records the change. Returns true if it ends a process that was running until now.
  bool OnNode(NodeId node, NodeChange change, std::string_view why);

 private:
  // The state of a running node, according to the world.
  TracedNode::State StateOf(NodeId node);
  void Add(NodeId node, TracedNode::State state, std::string why);

  TraceBook* const book_;
  std::vector<TracedNode::State> states_;  // by node
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_TRACE_NODE_RECORDER_H_
