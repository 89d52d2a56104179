// The ports and connections of one machine, as its kernel keeps them. The table has its own actor,
// so it works while the process is paused or dead. It owns no object of the process.
#ifndef PAXOSSTORE_SIM_LIB_STREAMS_SOCKET_TABLE_H_
#define PAXOSSTORE_SIM_LIB_STREAMS_SOCKET_TABLE_H_

#include <paxsim/simulation.h>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/statusor.h"
#include "sim/lib/streams/connection.h"

namespace paxsim {

class SocketTable {
 public:
  // Creates the table of a machine that has power. `simulation` must outlive it.
  SocketTable(Simulation* simulation, NodeId node, const StreamOptions& options);
  ~SocketTable();
  SocketTable(const SocketTable&) = delete;
  SocketTable& operator=(const SocketTable&) = delete;

  // Returns the numeric addresses of `host`, which is a name or an address; none if it is unknown.
  std::vector<std::string> Resolve(const std::string& host) const;
  // Creates a socket that listens at `*at`, and replaces port 0 by the chosen port. The errors are
  // those of Streams::Listen. `on_ready` runs when a connection can be accepted, and may only
  // schedule events.
  absl::StatusOr<SocketId> Listen(Endpoint* at, absl::AnyInvocable<void()> on_ready);
  // Removes the oldest established connection from the listener's backlog, if there is one.
  std::optional<SocketId> Accept(SocketId listener);
  // Creates a socket and begins its handshake.
  SocketId Connect(const Endpoint& to);
  // Returns the connection of a socket, or null if the socket has been closed or forgotten.
  Connection* Find(SocketId id);
  // Closes a socket of either kind. Does nothing if it has been closed or forgotten.
  void Close(SocketId id);
  void CloseAll();
  // Forgets all sockets without sending anything, and ignores segments until PowerOn.
  void PowerOff();
  void PowerOn();

  NodeId node() const { return node_; }
  const StreamOptions& options() const { return context_.options; }
  // Return the number of connections, and the number of bytes in their buffers.
  size_t connections() const { return connections_.size(); }
  size_t buffered_bytes() const;

 private:
  struct ListeningSocket {
    Endpoint at;
    absl::AnyInvocable<void()> on_ready;
    std::vector<SocketId> backlog = {};  // includes the connections that are in their handshake
  };

  Connection& Add(Connection::Ends ends);
  // Returns the next ephemeral port on which no socket listens.
  uint16_t FreePort();
  // Runs `work` at `time`, unless the power is cut before.
  void At(Instant time, Work work);
  void Send(NodeId to, Segment segment);
  void Receive(NodeId from, const Segment& segment);
  void ReceiveSyn(NodeId from, const Segment& syn);
  // Answers a segment that belongs to no socket with RST.
  void Refuse(NodeId from, const Segment& segment);
  // Resets all connections to `peer`.
  void Break(NodeId peer);
  // Updates the backlog that holds the connection, if any, and forgets the connection if it is of
  // no more use.
  void Settle(SocketId id);

  Simulation* const simulation_;
  const NodeId node_;
  ConnectionContext context_;
  const std::unique_ptr<SimNetwork> endpoint_;
  SocketId last_id_;
  uint32_t ports_taken_ = 0;
  uint64_t power_cuts_ = 0;
  Instant breaks_end_;  // when the links work again after the last Break
  std::map<SocketId, ListeningSocket> listeners_;
  std::map<SocketId, Connection> connections_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_STREAMS_SOCKET_TABLE_H_
