#include "net/asio/asio_stream.h"

#include <linux/sockios.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <boost/asio/post.hpp>
#include <climits>
#include <utility>

namespace paxosstore::net {
namespace {

using boost::asio::ip::tcp;
using boost::system::error_code;

Endpoint EndpointOf(const tcp::endpoint& endpoint) {
  return {endpoint.address().to_string(), endpoint.port()};
}

}  // namespace

absl::Status SocketStatus(const error_code& error) {
  if (error == boost::asio::error::timed_out || error == boost::asio::error::host_unreachable)
    return absl::DeadlineExceededError(error.message());
  return absl::UnavailableError(error.message());
}

// These calls fail only if the connection is already broken, which the first operation reports.
AsioStream::AsioStream(AsioSocket socket) : socket_(std::move(socket)) {
  error_code ignored;
  socket_.set_option(tcp::no_delay(true), ignored);
  socket_.set_option(AsioSocket::keep_alive(true), ignored);
  socket_.non_blocking(true, ignored);
  local_ = EndpointOf(socket_.local_endpoint(ignored));
  remote_ = EndpointOf(socket_.remote_endpoint(ignored));
}

// Closing the socket takes its operations out of the reactor, so Asio no longer uses their buffers.
AsioStream::~AsioStream() {
  *alive_ = false;
  error_code ignored;
  socket_.shutdown(AsioSocket::shutdown_both, ignored);
  socket_.close(ignored);
}

void AsioStream::Read(std::span<char> buffer, ReadDone done) {
  auto finish = [this, alive = alive_, done = std::move(done)](const error_code& error,
                                                               size_t bytes) mutable {
    if (*alive) std::move(done)(ReadResult(error, bytes));
  };
  // After the end of the input, Asio would wait for another event of the socket, and none comes.
  if (input_ended_) {
    boost::asio::post(socket_.get_executor(), [finish = std::move(finish)]() mutable {
      finish(boost::asio::error::eof, 0);
    });
  } else {
    socket_.async_read_some(boost::asio::buffer(buffer.data(), buffer.size()), std::move(finish));
  }
}

absl::StatusOr<size_t> AsioStream::ReadResult(const error_code& error, size_t bytes) {
  if (!socket_.is_open()) return failure_;
  if (!error) return bytes;
  input_ended_ = true;
  if (error != boost::asio::error::eof) return Fail(error);
  if (!failure_.ok()) return failure_;
  return size_t{0};
}

absl::StatusOr<size_t> AsioStream::TryWrite(std::string_view bytes) {
  if (!failure_.ok()) return failure_;
  if (output_ended_) return SocketStatus(boost::asio::error::broken_pipe);
  error_code error;
  const size_t written = socket_.write_some(boost::asio::buffer(bytes.data(), bytes.size()), error);
  if (!error) return written;
  if (error == boost::asio::error::would_block) return size_t{0};
  return Fail(error);
}

void AsioStream::WaitWritable(WaitDone done) {
  socket_.async_wait(AsioSocket::wait_write, [this, alive = alive_, done = std::move(done)](
                                                 const error_code& error) mutable {
    if (*alive) std::move(done)(error ? Fail(error) : failure_);
  });
}

void AsioStream::ShutdownWrite() {
  output_ended_ = true;
  error_code ignored;
  socket_.shutdown(AsioSocket::shutdown_send, ignored);
}

void AsioStream::Reset() {
  Fail(boost::asio::error::connection_reset);
  error_code ignored;
  socket_.set_option(AsioSocket::linger(true, 0), ignored);
  socket_.close(ignored);
}

void AsioStream::LimitUnsent(size_t bytes) {
  const int limit = static_cast<int>(std::min<size_t>(bytes, INT_MAX));
  setsockopt(socket_.native_handle(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &limit, sizeof(limit));
}

size_t AsioStream::unread_bytes() const {
  error_code ignored;
  return socket_.available(ignored);
}

size_t AsioStream::unacknowledged_bytes() const {
  int bytes = 0;
  return ioctl(socket_.native_handle(), SIOCOUTQ, &bytes) == 0 ? static_cast<size_t>(bytes) : 0;
}

bool AsioStream::broken() const {
  if (!failure_.ok()) return true;
  pollfd polled{socket_.native_handle(), 0, 0};
  return poll(&polled, 1, 0) > 0 && (polled.revents & POLLERR) != 0;
}

void AsioStream::MoveTo(boost::asio::io_context& context) {
  error_code error;
  const tcp protocol = socket_.local_endpoint(error).protocol();
  const int descriptor = socket_.release(error);
  socket_ = AsioSocket(context);
  if (!error) socket_.assign(protocol, descriptor, error);
  if (!error) socket_.non_blocking(true, error);
  if (!error) return;
  Fail(error);
  if (descriptor >= 0 && !socket_.is_open()) close(descriptor);
}

const absl::Status& AsioStream::Fail(const error_code& error) {
  if (failure_.ok()) failure_ = SocketStatus(error);
  return failure_;
}

}  // namespace paxosstore::net
