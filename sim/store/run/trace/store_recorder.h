// Records a run in a Trace. It observes the world and everything in it, and the injector and the
// clients, if there are any. A recorded run has the same trace hash as one that is not recorded.
//
//   World world(seed, options);
//   Trace trace;
//   StoreRecorder recorder(&world, &trace);
//   world.oracles().set_tap([&](const Report& report) { recorder.Hear(report); });
//   ...
//   recorder.Finish();
//
// Things that began before the recorder was created are not in the trace.
#ifndef PAXOSSTORE_SIM_STORE_RUN_TRACE_STORE_RECORDER_H_
#define PAXOSSTORE_SIM_STORE_RUN_TRACE_STORE_RECORDER_H_

#include <paxsim/recorder.h>

#include "sim/store/library.h"
#include "sim/store/run/trace/failure_recorder.h"
#include "sim/store/run/trace/operation_recorder.h"
#include "sim/store/run/trace/state_recorder.h"
#include "sim/store/run/trace/trace_book.h"

namespace paxosstore::sim {

class StoreRecorder final : public Recorder {
 public:
  // Starts recording `world` into `trace`, which must be empty. Both must outlive the recorder. The
  // recorder installs observers in the world, and removes them when it is destroyed.
  StoreRecorder(World* world, Trace* trace);

  // Returns the observer to pass to ClientContext::observer.
  ClientObserver* clients() { return &operations_; }
  // Records the change of replica state that `report` describes. The caller must pass every report
  // that the oracles receive, from a callback set with Oracles::set_tap.
  void Hear(const Report& report);
  // Completes the trace with the run's end time and its failure, if any. Call this at the end of
  // the run. The caller must fill Trace::scenario, Trace::clients and Trace::replay.
  void Finish();

 private:
  void Describe(const Frame& frame, TracedMessage* traced) override;
  std::vector<Frame> PartsOf(const Frame& frame) override;
  void OnProcessEnded(NodeId node) override { states_.Forget(node); }

  const World* const world_;
  TraceBook book_;
  StateRecorder states_;
  OperationRecorder operations_;
  FailureRecorder failure_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_TRACE_STORE_RECORDER_H_
