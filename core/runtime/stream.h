// Ordered byte streams between nodes, like TCP connections. Part of the seam.
//
// The contract for every implementation:
// - The bytes that one end reads are a prefix of those that the other end has written. Reads may
//   split and join them anywhere. The end of the stream is reported only after all of them.
// - A successful Write says nothing about what the peer has received.
// - Each completion runs at most once, on the caller's executor, and never inside a call. It may
//   start the next operation, or destroy the object.
// - A connection fails with Unavailable if it is refused or reset, and with DeadlineExceeded if the
//   peer does not acknowledge what was sent. The failure is permanent.
// - An end that sends nothing may never learn that its peer is gone (a half-open connection). A
//   protocol that must notice this needs heartbeats.
#ifndef PAXOSSTORE_CORE_RUNTIME_STREAM_H_
#define PAXOSSTORE_CORE_RUNTIME_STREAM_H_

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/base/ids.h"

namespace paxosstore {

// One end of a connection. One Read and one Write may be outstanding at the same time.
class Stream {
 public:
  using ReadDone = absl::AnyInvocable<void(absl::StatusOr<std::string>) &&>;
  using WriteDone = absl::AnyInvocable<void(absl::Status) &&>;

  // Closes the connection. Outstanding completions are dropped without running. The bytes in the
  // send buffer are still sent, followed by the end of the stream. But if received bytes are
  // unread, or more arrive, the connection is reset.
  virtual ~Stream() = default;
  // Completes with 1 to `max_bytes` bytes as soon as there are any, or with an empty string at the
  // end of the stream. REQUIRES: max_bytes > 0, and no other Read is outstanding.
  virtual void Read(size_t max_bytes, ReadDone done) = 0;
  // Completes when the last of `bytes` is in the send buffer. The buffer is bounded, so a peer that
  // does not read delays the completion (back-pressure). After an error, any prefix of `bytes` may
  // have been sent. Fails with FailedPrecondition after ShutdownWrite. REQUIRES: no other Write is
  // outstanding.
  virtual void Write(std::string bytes, WriteDone done) = 0;
  // Sends the end of the stream after all bytes, including those of an outstanding Write. Reading
  // remains possible.
  virtual void ShutdownWrite() = 0;
  // Aborts the connection and discards the buffered bytes of both directions. Outstanding and later
  // operations fail with Cancelled, unless the connection had already failed.
  virtual void Reset() = 0;
  // Returns the node at the other end.
  virtual NodeId peer() const = 0;
};

using StreamDone = absl::AnyInvocable<void(absl::StatusOr<std::unique_ptr<Stream>>) &&>;

// A port on which a node accepts connections.
class Listener {
 public:
  // Frees the port, and resets the connections that have not been accepted. An outstanding
  // completion is dropped without running.
  virtual ~Listener() = default;
  // Completes with the next connection. REQUIRES: no other Accept is outstanding.
  virtual void Accept(StreamDone done) = 0;
};

// Opens the connections of one process.
class Streams {
 public:
  virtual ~Streams() = default;
  // Fails with AlreadyExists if the port is in use, and with InvalidArgument if it is 0.
  [[nodiscard]] virtual absl::StatusOr<std::unique_ptr<Listener>> Listen(uint16_t port) = 0;
  // Connects to a port of `node`, which may be this node. May succeed before the peer calls Accept.
  // Fails with Unavailable if nothing listens there, with DeadlineExceeded if the node does not
  // answer, and with InvalidArgument if `node` is not a valid id.
  virtual void Connect(NodeId node, uint16_t port, StreamDone done) = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_RUNTIME_STREAM_H_
