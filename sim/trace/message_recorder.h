// Records in the trace every network frame, and each time that a link is blocked or unblocked.
#ifndef PAXOSSTORE_SIM_TRACE_MESSAGE_RECORDER_H_
#define PAXOSSTORE_SIM_TRACE_MESSAGE_RECORDER_H_

#include "sim/network/network_observer.h"
#include "sim/trace/trace_book.h"

namespace paxosstore::sim {

class MessageRecorder : public NetworkObserver {
 public:
  // Starts recording the network of the book's world. Links that are already blocked are recorded
  // as becoming blocked now.
  explicit MessageRecorder(TraceBook* book);
  ~MessageRecorder() override;

 private:
  void OnFrame(FrameNumber number, NodeId from, NodeId to, const Frame& frame,
               bool duplicate) override;
  void OnFrameEnd(FrameNumber number, FrameEnd end, bool travelled) override;
  void OnBlocked(NodeId from, NodeId to, bool blocked) override;

  TraceBook* const book_;
  FrameNumber first_;  // the number of the first recorded frame, trace.messages[0]; 0: none yet
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_TRACE_MESSAGE_RECORDER_H_
