// Records a run in a Trace. It observes the world and everything in it, and the injector and the
// clients, if there are any. A recorded run has the same trace hash as one that is not recorded.
//
//   World world(seed, options);
//   Trace trace;
//   Recorder recorder(&world, &trace);
//   world.watch().set_tap([&](const Report& report) { recorder.Hear(report); });
//   ...
//   recorder.Finish();
//
// Things that began before the recorder was created are not in the trace.
#ifndef PAXOSSTORE_SIM_TRACE_RECORDER_H_
#define PAXOSSTORE_SIM_TRACE_RECORDER_H_

#include <string_view>

#include "sim/trace/failure_recorder.h"
#include "sim/trace/fault_recorder.h"
#include "sim/trace/message_recorder.h"
#include "sim/trace/node_recorder.h"
#include "sim/trace/operation_recorder.h"
#include "sim/trace/state_recorder.h"
#include "sim/trace/sync_recorder.h"
#include "sim/trace/trace_book.h"

namespace paxosstore::sim {

class Recorder : private NodeObserver {
 public:
  // Starts recording `world` into `trace`, which must be empty. Both must outlive the recorder. The
  // recorder installs observers in the world, and removes them when it is destroyed.
  Recorder(World* world, Trace* trace);
  ~Recorder() override;
  Recorder(const Recorder&) = delete;
  Recorder& operator=(const Recorder&) = delete;

  // The observers to pass to Injector::set_observer and ClientContext::observer.
  FaultObserver* faults() { return &faults_; }
  ClientObserver* clients() { return &operations_; }
  // Records the change of replica state that `report` describes. The caller must pass every report
  // that the oracles receive, from a callback set with Watch::set_tap.
  void Hear(const Report& report);
  // Completes the trace with the run's end time and its failure, if any. Call this at the end of
  // the run. The caller must fill Trace::scenario, Trace::clients and Trace::replay.
  void Finish();

 private:
  void OnNode(NodeId node, NodeChange change, std::string_view why) override;

  TraceBook book_;
  MessageRecorder messages_;
  SyncRecorder syncs_;
  NodeRecorder nodes_;
  StateRecorder states_;
  FaultRecorder faults_;
  OperationRecorder operations_;
  FailureRecorder failure_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_TRACE_RECORDER_H_
