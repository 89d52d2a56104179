// The byte streams of one simulated machine: the part of its kernel that implements TCP.
//
// The stack outlives the machine's processes. It never calls or destroys an object of a process
// that has died, and does not depend on the destructors of such objects. They may be leaked, or
// destroyed at any time.
#ifndef PAXOSSTORE_SIM_LIB_STREAMS_STREAM_STACK_H_
#define PAXOSSTORE_SIM_LIB_STREAMS_STREAM_STACK_H_

#include <paxsim/runtime/stream.h>
#include <paxsim/simulation.h>
#include <paxsim/stream_options.h>

#include <cstddef>
#include <memory>

#include "sim/lib/streams/process_streams.h"
#include "sim/lib/streams/socket_table.h"

namespace paxsim {

class StreamStack {
 public:
  // Creates the only stack of the machine `node`, which may be a client machine. It refuses
  // connections until a process listens. `simulation` must outlive the stack.
  StreamStack(Simulation* simulation, NodeId node, StreamOptions options = {});
  ~StreamStack() { EndProcess(); }

  // Turns the machine on, and begins a process that lasts for the current life of the actor
  // `process`. REQUIRES: the previous process has ended.
  void Open(ActorId process);
  // Returns the Streams of one event loop of the latest process. Completions run on `executor`.
  std::unique_ptr<ProcessStreams> NewStreams(Executor* executor);
  // Ends the process, if there is one, and closes its sockets as ~Stream and ~Listener do.
  void OnProcessKilled();
  // Ends the process, if there is one, and forgets all connections without telling the peers. The
  // machine answers nothing until the next Open. To simulate a power cut, call this before any
  // stream of the process is destroyed.
  void OnPowerCut();

  // Return the number of connections that the kernel keeps, and the bytes in their buffers.
  size_t connections() const { return sockets_.connections(); }
  size_t buffered_bytes() const { return sockets_.buffered_bytes(); }

 private:
  void EndProcess();

  Simulation* const simulation_;
  SocketTable sockets_;
  Moments choices_;
  std::shared_ptr<StreamProcess> process_;  // the latest process
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_STREAMS_STREAM_STACK_H_
