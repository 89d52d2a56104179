// Records in the trace which node, object and log entry the failure of a run concerns.
#ifndef PAXOSSTORE_SIM_STORE_RUN_TRACE_FAILURE_RECORDER_H_
#define PAXOSSTORE_SIM_STORE_RUN_TRACE_FAILURE_RECORDER_H_

#include <optional>

#include "sim/store/oracles/report.h"
#include "sim/store/run/trace/operation_recorder.h"
#include "sim/store/run/trace/trace_book.h"

namespace paxosstore::sim {

class FailureRecorder {
 public:
  FailureRecorder(TraceBook* book, OperationRecorder* operations)
      : book_(book), operations_(operations) {}

  // Remembers `report` as the possible cause of a failure. Call this before the oracles check the
  // report.
  void Hear(const Report& report);
  // Fills Trace::failure from `failure`, and marks the client operations that show the violation.
  // Call this at the end of a failed run.
  void Finish(const Failure& failure);

 private:
  // Fills in the node, object and entry of `*traced` by parsing the failure's message. Failures
  // that no single report caused name them only there.
  void ReadWords(TracedFailure* traced);
  void MarkNamedOperations(TracedFailure* traced);
  void ExplainHistory(TracedFailure* traced);

  TraceBook* const book_;
  OperationRecorder* const operations_;
  std::optional<Report> last_;
  Moment heard_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_TRACE_FAILURE_RECORDER_H_
