// The Streams of one simulated process. It turns the sockets of a SocketTable into asynchronous
// operations.
//
// An operation is carried out in an event of the process once its socket is ready. So while the
// process is paused, received bytes stay in the kernel's buffer and the window closes.
#ifndef PAXOSSTORE_SIM_STREAMS_PROCESS_STREAMS_H_
#define PAXOSSTORE_SIM_STREAMS_PROCESS_STREAMS_H_

#include <cstdint>
#include <map>
#include <memory>

#include "core/runtime/stream.h"
#include "sim/kernel/decisions.h"
#include "sim/machines/simulation.h"
#include "sim/streams/socket_table.h"

namespace paxosstore::sim {

namespace purposes {
// Decides where a Read ends. Occasion::stream is the actor id of the process.
inline constexpr Purpose kStreamSplit("stream split");
}  // namespace purposes

// The dependencies of a process's streams and listeners. The pointers must outlive them.
struct StreamProcess {
  Simulation* simulation;
  SocketTable* sockets;
  Moments* splits;  // numbers the choices of purposes::kStreamSplit
  ActorId actor;
};

class ProcessStreams : public Streams {
 public:
  explicit ProcessStreams(const StreamProcess& process);
  ~ProcessStreams() override;

  absl::StatusOr<std::unique_ptr<Listener>> Listen(uint16_t port) override;
  void Connect(NodeId node, uint16_t port, StreamDone done) override;
  // Leaks the completions of outstanding Connect calls, since their destructors are code of the
  // process. Call this when the process has died.
  void Abandon();

 private:
  struct Attempt;
  // Completes the Connect of a socket whose handshake has succeeded or failed.
  void FinishConnect(SocketId id);

  const StreamProcess process_;
  std::map<SocketId, std::unique_ptr<Attempt>> attempts_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STREAMS_PROCESS_STREAMS_H_
