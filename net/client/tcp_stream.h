// A blocking TCP byte stream. Every wait has a deadline.
#ifndef PAXOSSTORE_NET_CLIENT_TCP_STREAM_H_
#define PAXOSSTORE_NET_CLIENT_TCP_STREAM_H_

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "core/runtime/runtime.h"
#include "core/runtime/system.h"

namespace paxosstore::net {

// A blocking TCP connection with deadlines. After one operation has failed, all later ones fail
// too. The stream runs an event loop of its own, so its caller must not be running in a loop.
class TcpStream {
 public:
  // Connects to `host`, an address or a name, waiting at most `timeout`. ok() reports whether that
  // succeeded. `system` must outlive the stream. It also decides whether TLS is used
  // (tls_client_system.h).
  TcpStream(System& system, const std::string& host, uint16_t port, Duration timeout);

  // Sets one deadline, `timeout` from now, for all following operations.
  void ExpireAfter(Duration timeout);
  // Writes all of `bytes` to the connection. Returns false if the stream has failed.
  bool Send(std::string_view bytes);
  // Waits for at least one byte and appends the received bytes to `input`. Returns false if the
  // stream has failed.
  bool Receive(std::string* input);

  // Returns false if connecting has failed, the connection has ended or a deadline has passed.
  bool ok() const { return status_.ok(); }
  bool timed_out() const { return absl::IsDeadlineExceeded(status_); }
  // Returns the reason why the stream has failed.
  std::string error() const { return std::string(status_.message()); }

 private:
  void StartTls(const TlsContext& tls, const std::string& host);
  // Runs the loop until the outstanding operation calls Complete, or until the deadline. Returns
  // ok(). After a timeout the loop never runs again, so the operation cannot complete later.
  bool Await();
  void Complete(absl::Status status);

  const Clock* const clock_;
  Instant deadline_;
  absl::Status status_;
  std::string buffer_;  // the destination of each Read
  const std::unique_ptr<EventLoop> loop_;
  std::unique_ptr<Stream> stream_;  // null if connecting has failed
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_CLIENT_TCP_STREAM_H_
