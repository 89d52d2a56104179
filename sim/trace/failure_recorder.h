// Records what the failure of a run is about: node, object and entry.
#ifndef PAXOSSTORE_SIM_TRACE_FAILURE_RECORDER_H_
#define PAXOSSTORE_SIM_TRACE_FAILURE_RECORDER_H_

#include <optional>

#include "sim/store/oracles/report.h"
#include "sim/trace/operation_recorder.h"
#include "sim/trace/trace_book.h"

namespace paxosstore::sim {

class FailureRecorder {
 public:
  FailureRecorder(TraceBook* book, OperationRecorder* operations)
      : book_(book), operations_(operations) {}

  // Called before the report is judged.
  void Hear(const Report& report);
  // Called at the end of the run. Fills the trace's failure, and marks the operations that show it.
  void Finish(const Failure& failure);

 private:
  // Parses node, object and entry from the text of the failure. Failures that do not come from the
  // Watch name their subject only there.
  void ReadWords(TracedFailure* traced);
  void MarkNamedOperations(TracedFailure* traced);
  void ExplainHistory(TracedFailure* traced);

  TraceBook* const book_;
  OperationRecorder* const operations_;
  std::optional<Report> last_;
  Moment heard_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_TRACE_FAILURE_RECORDER_H_
