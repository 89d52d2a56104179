// Records in the trace each change of a node's state: down, starting, serving or paused.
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
  // Starts the recording with the current state of each node that is running.
  explicit NodeRecorder(TraceBook* book);

  // Records that `node` starts, serves, pauses, resumes or stops, for the reason `why`. Returns
  // true if the change ends a process that was running until now.
  bool OnNode(NodeId node, NodeChange change, std::string_view why);

 private:
  // Returns whether a running node is currently starting, serving or paused.
  TracedNode::State StateOf(NodeId node);
  void Add(NodeId node, TracedNode::State state, std::string why);

  TraceBook* const book_;
  // The last recorded state of each node, indexed by IndexOf(node).
  std::vector<TracedNode::State> states_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_TRACE_NODE_RECORDER_H_
