// A Stream over a TCP socket of Boost.Asio.
//
// The handler of an operation owns its completion. Asio reuses the memory of handlers, so a Read on
// the loop allocates nothing.
#ifndef PAXOSSTORE_NET_ASIO_ASIO_STREAM_H_
#define PAXOSSTORE_NET_ASIO_ASIO_STREAM_H_

#include <boost/asio/basic_stream_socket.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <memory>

#include "core/runtime/stream.h"

namespace paxosstore::net {

// This type uses io_context directly, because Asio's type-erased executor costs an indirect call
// for each completion.
using AsioSocket =
    boost::asio::basic_stream_socket<boost::asio::ip::tcp, boost::asio::io_context::executor_type>;

// Returns DeadlineExceeded if `error` means that the peer does not answer, and otherwise
// Unavailable. The message is the system's text for `error`.
absl::Status SocketStatus(const boost::system::error_code& error);

class AsioStream final : public Stream {
 public:
  // Makes the connected `socket` non-blocking, and sets TCP_NODELAY and SO_KEEPALIVE.
  explicit AsioStream(AsioSocket socket);
  ~AsioStream() override;

  void Read(std::span<char> buffer, ReadDone done) override;
  absl::StatusOr<size_t> TryWrite(std::string_view bytes) override;
  void WaitWritable(WaitDone done) override;
  void ShutdownWrite() override;
  void Reset() override;
  void LimitUnsent(size_t bytes) override;
  size_t unread_bytes() const override;
  size_t unacknowledged_bytes() const override;
  bool broken() const override;
  const Endpoint& local() const override { return local_; }
  const Endpoint& remote() const override { return remote_; }

  // Registers the socket with `context`, which another thread may be running. The stream fails if
  // that is impossible. REQUIRES: no operation is outstanding.
  void MoveTo(boost::asio::io_context& context);

 private:
  absl::StatusOr<size_t> ReadResult(const boost::system::error_code& error, size_t bytes);
  // Records `error` unless the connection has failed before. Returns the first failure.
  const absl::Status& Fail(const boost::system::error_code& error);

  mutable AsioSocket socket_;  // Asio's native_handle is not const
  Endpoint local_, remote_;
  // The first failure of the connection. It is kept here because the kernel reports it only once.
  absl::Status failure_;
  bool input_ended_ = false, output_ended_ = false;
  // Tells a handler that Asio has already queued whether this object still exists.
  const std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_ASIO_ASIO_STREAM_H_
