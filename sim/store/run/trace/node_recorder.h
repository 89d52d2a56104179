// Records a run with whole nodes in a Trace: TCP segments, the lines that nodes log, and the
// operations of clients. A recorded run has the same trace hash as one that is not recorded.
#ifndef PAXOSSTORE_SIM_STORE_RUN_TRACE_NODE_RECORDER_H_
#define PAXOSSTORE_SIM_STORE_RUN_TRACE_NODE_RECORDER_H_

#include <paxsim/recorder.h>

#include "sim/store/library.h"
#include "sim/store/nodes/node_cluster.h"
#include "sim/store/run/trace/failure_recorder.h"
#include "sim/store/run/trace/operation_recorder.h"
#include "sim/store/run/trace/trace_book.h"

namespace paxosstore::sim {

class NodeRecorder final : public Recorder {
 public:
  // Starts recording `cluster` into `trace`, which must be empty. Both must outlive the recorder.
  NodeRecorder(NodeCluster* cluster, Trace* trace);

  ClientObserver* clients() { return &operations_; }
  // Completes the trace with the run's end time and its failure, if any.
  void Finish();

 private:
  void Describe(const Frame& frame, TracedMessage* traced) override;

  TraceBook book_;
  OperationRecorder operations_{&book_};
  FailureRecorder failure_{&book_, &operations_};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_TRACE_NODE_RECORDER_H_
