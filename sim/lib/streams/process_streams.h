// The Streams of one event loop of a simulated process. It turns the sockets of a SocketTable into
// asynchronous operations.
//
// A read takes its bytes from the socket only when the event loop runs it. So a paused process
// reads nothing, its receive buffer fills up, and TCP flow control stops the sender.
#ifndef PAXOSSTORE_SIM_LIB_STREAMS_PROCESS_STREAMS_H_
#define PAXOSSTORE_SIM_LIB_STREAMS_PROCESS_STREAMS_H_

#include <paxsim/decisions.h>
#include <paxsim/runtime/executor.h>
#include <paxsim/runtime/stream.h>
#include <paxsim/simulation.h>

#include <cstdint>
#include <memory>
#include <string>

#include "sim/lib/streams/socket_table.h"

namespace paxsim {

// In these choices, Occasion::stream is the actor id of the process.
namespace purposes {
inline constexpr Purpose kStreamSplit("stream split");  // decides where a Read ends
inline constexpr Purpose kLookUpTime("look-up time");
}  // namespace purposes

// The state that all streams and listeners of one process share.
struct StreamProcess {
  Simulation* simulation;
  SocketTable* sockets;  // null once the process has ended; the other pointers are invalid then
  Moments* choices;      // numbers the random choices
  ActorId actor;
  Life life;
  IoErrors* io_errors;
};

class ProcessStreams : public Streams {
 public:
  // Creates streams whose completions run on `executor`, which must stay valid until Close or the
  // end of the process. The streams, listeners and operations may outlive this object.
  ProcessStreams(std::shared_ptr<const StreamProcess> process, Executor* executor);
  ~ProcessStreams() override { Close(); }

  absl::StatusOr<std::unique_ptr<Listener>> Listen(const std::string& host, uint16_t port) override;
  std::unique_ptr<Pending> Connect(const Endpoint& to, StreamDone done) override;
  std::unique_ptr<Pending> LookUp(const std::string& host, LookUpDone done) override;
  std::unique_ptr<Stream> Adopt(std::unique_ptr<Stream> stream) override;

  // Destroys all outstanding and later completions without running them. This also frees an object
  // that only its own completion keeps alive.
  void Close();

 private:
  struct Loop;
  class Waiter;
  class SimStream;
  class SimListener;
  class Attempt;
  class Query;

  const std::shared_ptr<Loop> loop_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_STREAMS_PROCESS_STREAMS_H_
