// Ordered byte streams between machines, like TCP connections. Part of the seam.
//
// tests/conformance checks this contract for every implementation:
// - The bytes that one end reads are a prefix of those that the other end has written. Reads may
//   split and join them anywhere. The end of the stream is reported only after all of them.
// - A successful write says nothing about what the peer has received.
// - Each completion runs at most once, on the event loop that owns the object, and never inside a
//   call. It may start the next operation, or destroy the object.
// - A connection fails with Unavailable if it is refused or reset, and with DeadlineExceeded if the
//   peer does not acknowledge what was sent. The failure is permanent. The message of the status is
//   the system's reason, such as "Connection refused".
// - An end that sends nothing may learn only after hours that its peer is gone (a half-open
//   connection). A protocol that must notice this needs heartbeats.
#ifndef PAXSIM_RUNTIME_STREAM_H_
#define PAXSIM_RUNTIME_STREAM_H_

#include <compare>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxsim {

class Executor;
class Streams;

struct Endpoint {
  std::string address;  // a numeric IPv4 or IPv6 address, such as "10.0.0.2"; never a name
  uint16_t port = 0;

  friend auto operator<=>(const Endpoint&, const Endpoint&) = default;
};
// Returns "10.0.0.2:7001" or "[::1]:7001".
std::string ToString(const Endpoint& endpoint);
// Returns true if `host` is a numeric IPv4 or IPv6 address, as opposed to a name.
bool IsNumericAddress(const std::string& host);
// Returns true if the numeric `address` is in 127.0.0.0/8, also if mapped to IPv6, or is ::1.
bool IsLoopbackAddress(const std::string& address);

// One end of a connection. One Read and one WaitWritable may be outstanding at the same time.
class Stream {
 public:
  using ReadDone = absl::AnyInvocable<void(absl::StatusOr<size_t>) &&>;
  using WaitDone = absl::AnyInvocable<void(absl::Status) &&>;

  // Closes the connection. Outstanding completions are destroyed without running, now or later, and
  // the buffer of a Read is no longer used. The bytes in the send buffer are still sent, followed
  // by the end of the stream. But if received bytes are unread, or more arrive, the connection is
  // reset.
  virtual ~Stream() = default;
  // Fills the start of `buffer` as soon as there are any bytes, and completes with their number, or
  // with 0 at the end of the stream. `buffer` must stay valid until then. REQUIRES: `buffer` is not
  // empty, and no other Read is outstanding.
  virtual void Read(std::span<char> buffer, ReadDone done) = 0;
  // Copies as many of `bytes` as fit into the send buffer, and returns their number, which is 0 if
  // the buffer is full. The buffer is bounded, so a peer that does not read stops the writer
  // (back-pressure). Fails after ShutdownWrite. REQUIRES: `bytes` is not empty.
  [[nodiscard]] virtual absl::StatusOr<size_t> TryWrite(std::string_view bytes) = 0;
  // Completes when the send buffer has room, or the connection has failed. In the second case the
  // error is reported here or by the next TryWrite. REQUIRES: no other WaitWritable is outstanding.
  virtual void WaitWritable(WaitDone done) = 0;
  // Sends the end of the stream after all written bytes. Reading remains possible.
  virtual void ShutdownWrite() = 0;
  // Aborts the connection and discards the buffered bytes of both directions. Outstanding and later
  // operations fail.
  virtual void Reset() = 0;
  // Asks that TryWrite accept nothing while about `bytes` bytes have not left the machine yet.
  virtual void LimitUnsent(size_t bytes) = 0;

  // Returns the number of bytes that have arrived and that no Read has taken yet. This count and
  // the next include the overhead of a layer such as TLS.
  virtual size_t unread_bytes() const = 0;
  // Returns the number of written bytes that the peer's machine has not acknowledged. The end of
  // the stream counts as one byte.
  virtual size_t unacknowledged_bytes() const = 0;
  // Returns true if the connection is known to have been reset or to have timed out.
  virtual bool broken() const = 0;
  virtual const Endpoint& local() const = 0;
  virtual const Endpoint& remote() const = 0;

  // Streams::Adopt calls this first. A stream that is a layer over another stream moves itself to
  // the loop of the arguments, and returns true.
  virtual bool MoveLayerTo(Streams&, Executor&) { return false; }
};

using StreamDone = absl::AnyInvocable<void(absl::StatusOr<std::unique_ptr<Stream>>) &&>;

// A port on which a process accepts connections.
class Listener {
 public:
  // Frees the port, and resets the connections that have not been accepted. An outstanding
  // completion is destroyed without running.
  virtual ~Listener() = default;
  // Completes with the next connection, or with an error that may pass, such as a lack of file
  // descriptors. REQUIRES: no other Accept is outstanding.
  virtual void Accept(StreamDone done) = 0;
  // Returns a connection that is waiting to be accepted, or null if there is none.
  virtual std::unique_ptr<Stream> TryAccept() = 0;
  virtual uint16_t port() const = 0;
};

// An operation that has begun. Destroying this object cancels the operation, and its completion is
// then destroyed without running. The completion itself may destroy the object.
class Pending {
 public:
  virtual ~Pending() = default;
};

// Opens the connections of one event loop. Use it and its objects only on that loop, or while the
// loop is not running.
class Streams {
 public:
  using LookUpDone = absl::AnyInvocable<void(absl::StatusOr<std::vector<std::string>>) &&>;

  virtual ~Streams() = default;
  // Listens at `host`, an address or a name of this machine, or "0.0.0.0" for all its addresses.
  // Port 0 selects a free port. May block if `host` is a name. Fails with AlreadyExists if the port
  // is in use, and otherwise with Unavailable.
  [[nodiscard]] virtual absl::StatusOr<std::unique_ptr<Listener>> Listen(const std::string& host,
                                                                         uint16_t port) = 0;
  // Connects to `to`, which may be on this machine. May succeed before the peer calls Accept.
  // Fails with Unavailable if nothing listens there, and with DeadlineExceeded if no machine
  // answers.
  [[nodiscard]] virtual std::unique_ptr<Pending> Connect(const Endpoint& to, StreamDone done) = 0;
  // Completes with the numeric addresses of the name `host`, at least one, or with an error. The
  // name servers may take seconds.
  [[nodiscard]] virtual std::unique_ptr<Pending> LookUp(const std::string& host,
                                                        LookUpDone done) = 0;
  // Moves `stream` from another event loop of this process to this one. Call it on the loop that
  // the stream leaves, and then post the result to this loop. If the move fails, the result is a
  // stream that has failed. REQUIRES: no operation of `stream` is outstanding.
  virtual std::unique_ptr<Stream> Adopt(std::unique_ptr<Stream> stream) = 0;
};

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_STREAM_H_
