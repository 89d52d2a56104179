// Records the operations of clients and their attempts.
#ifndef PAXOSSTORE_SIM_TRACE_OPERATION_RECORDER_H_
#define PAXOSSTORE_SIM_TRACE_OPERATION_RECORDER_H_

#include <utility>
#include <vector>

#include "sim/store/workload/client_observer.h"
#include "sim/trace/trace_book.h"

namespace paxosstore::sim {

class OperationRecorder : public ClientObserver {
 public:
  explicit OperationRecorder(TraceBook* book) : book_(book) {}

  // Returns the traced operation, or null if it began before the recording. The pointer is valid
  // until the next operation begins.
  TracedOperation* Find(History::Handle operation);

 private:
  void OnBegin(uint32_t client, History::Handle operation) override;
  void OnEnd(uint32_t client, History::Handle operation) override;
  void OnAttempt(Attempt attempt, NodeId node) override;
  void OnArrival(Attempt attempt) override;
  void OnReply(Attempt attempt, const Result& result) override;
  void OnAnswer(Attempt attempt) override;
  // Returns null if the attempt was sent before the recording.
  TracedOperation::Attempt* Find(Attempt attempt);

  struct Lane {
    size_t operation = 0;  // the client's newest, in trace.operations
    uint32_t first = 0;    // the number of the first recorded attempt
    // For each attempt: the index of its operation, and its index among that operation's attempts.
    std::vector<std::pair<size_t, size_t>> attempts;
  };
  Lane& LaneOf(uint32_t client);

  TraceBook* const book_;
  std::vector<Lane> lanes_;                   // by client
  std::vector<std::vector<size_t>> by_name_;  // [object][index]: index in trace.operations + 1
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_TRACE_OPERATION_RECORDER_H_
