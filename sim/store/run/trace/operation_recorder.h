// Records the operations of clients and their attempts.
#ifndef PAXOSSTORE_SIM_STORE_RUN_TRACE_OPERATION_RECORDER_H_
#define PAXOSSTORE_SIM_STORE_RUN_TRACE_OPERATION_RECORDER_H_

#include <utility>
#include <vector>

#include "sim/store/clients/workload/client_observer.h"
#include "sim/store/run/trace/trace_book.h"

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
  // Returns the trace's record of `attempt` (one request sent to one node), or null if the attempt
  // was sent before the recording began.
  TracedOperation::Attempt* Find(Attempt attempt);

  // The recording state of one client.
  struct Lane {
    size_t operation = 0;  // the index in trace.operations of the client's newest operation
    uint32_t first = 0;    // the number of the client's first recorded attempt
    // Locates each of the client's recorded attempts: the index of its operation in
    // trace.operations, and its index among that operation's attempts.
    std::vector<std::pair<size_t, size_t>> attempts;
  };
  Lane& LaneOf(uint32_t client);

  TraceBook* const book_;
  // The recording state of each client, indexed by client number.
  std::vector<Lane> lanes_;
  // Maps a History::Handle, as [object][index], to the operation's index in trace.operations plus
  // 1. 0 means that the operation was not recorded.
  std::vector<std::vector<size_t>> by_name_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_TRACE_OPERATION_RECORDER_H_
