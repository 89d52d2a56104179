#include "net/asio/asio_streams.h"

#include <linux/sockios.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/basic_socket_acceptor.hpp>
#include <boost/asio/basic_stream_socket.hpp>
#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <climits>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>

#include "core/runtime/system.h"

namespace paxosstore::net {
namespace {

using boost::asio::ip::tcp;
using boost::system::error_code;

// This type uses io_context directly, because Asio's type-erased executor costs an indirect call
// for each completion.
using AsioSocket =
    boost::asio::basic_stream_socket<boost::asio::ip::tcp, boost::asio::io_context::executor_type>;

// A Stream over a TCP socket of Boost.Asio.
//
// The handler of an operation owns its completion. Asio reuses the memory of handlers, so a Read on
// the loop allocates nothing.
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

Endpoint EndpointOf(const tcp::endpoint& endpoint) {
  return {endpoint.address().to_string(), endpoint.port()};
}

// Returns DeadlineExceeded if `error` means that the peer does not answer, and otherwise
// Unavailable. The message is the system's text for `error`.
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

using Acceptor = boost::asio::basic_socket_acceptor<tcp, boost::asio::io_context::executor_type>;

class AsioListener final : public Listener {
 public:
  AsioListener(Acceptor acceptor, uint16_t port) : acceptor_(std::move(acceptor)), port_(port) {}
  ~AsioListener() override { *alive_ = false; }

  void Accept(StreamDone done) override {
    acceptor_.async_accept(
        [alive = alive_, done = std::move(done)](error_code error, AsioSocket socket) mutable {
          if (!*alive) return;
          if (error) return std::move(done)(SocketStatus(error));
          std::move(done)(std::make_unique<AsioStream>(std::move(socket)));
        });
  }

  std::unique_ptr<Stream> TryAccept() override {
    error_code error;
    AsioSocket socket = acceptor_.accept(error);
    if (error) return nullptr;
    return std::make_unique<AsioStream>(std::move(socket));
  }

  uint16_t port() const override { return port_; }

 private:
  Acceptor acceptor_;
  const uint16_t port_;
  // Tells a handler that Asio has already queued whether this object still exists.
  const std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

class PendingConnect final : public Pending {
 public:
  PendingConnect(boost::asio::io_context& context, const Endpoint& to, StreamDone done)
      : socket_(context) {
    auto finish = [this, alive = alive_, done = std::move(done)](error_code error) mutable {
      if (!*alive) return;
      if (error) return std::move(done)(SocketStatus(error));
      std::move(done)(std::make_unique<AsioStream>(std::move(socket_)));
    };
    error_code invalid;
    const auto address = boost::asio::ip::make_address(to.address, invalid);
    if (invalid) {
      boost::asio::post(context,
                        [finish = std::move(finish), invalid]() mutable { finish(invalid); });
    } else {
      socket_.async_connect({address, to.port}, std::move(finish));
    }
  }
  ~PendingConnect() override { *alive_ = false; }

 private:
  AsioSocket socket_;
  // Tells a handler that Asio has already queued whether this object still exists.
  const std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

// Returns the address at which to listen. Blocks if `host` is a name.
tcp::endpoint ListenAddress(boost::asio::io_context& context, const std::string& host,
                            uint16_t port, error_code& error) {
  const auto address = boost::asio::ip::make_address(host, error);
  if (!error) return {address, port};
  tcp::resolver resolver(context);
  const auto found = resolver.resolve(host, std::to_string(port), tcp::resolver::passive, error);
  return error || found.empty() ? tcp::endpoint() : found.begin()->endpoint();
}

}  // namespace

// State shared with the look-up thread, which may outlive everything else.
struct NameLookup::Shared {
  std::mutex mutex;
  Executor* executor;  // null once the NameLookup is destroyed
};

absl::StatusOr<std::vector<std::string>> SystemLookUp(const std::string& host) {
  boost::asio::io_context io;
  boost::system::error_code error;
  std::vector<std::string> found;
  for (const auto& entry : boost::asio::ip::tcp::resolver(io).resolve(host, "0", error)) {
    found.push_back(entry.endpoint().address().to_string());
  }
  if (!error && found.empty()) error = boost::asio::error::host_not_found;
  if (error) return absl::UnavailableError(error.message());
  return found;
}

NameLookup::NameLookup(Executor* executor, LookUpFn look_up, std::string host,
                       Streams::LookUpDone done)
    : shared_(std::make_shared<Shared>()), done_(std::move(done)) {
  shared_->executor = executor;
  std::thread([this, shared = shared_, look_up, host = std::move(host)] {
    auto found = look_up(host);
    const std::lock_guard lock(shared->mutex);
    if (shared->executor == nullptr) return;
    shared->executor->Post([this, shared, found = std::move(found)]() mutable {
      if (shared->executor == nullptr) return;  // the NameLookup was destroyed meanwhile
      // The completion may destroy this object, so it must not run as a member.
      std::exchange(done_, nullptr)(std::move(found));
    });
  }).detach();
}

NameLookup::~NameLookup() {
  const std::lock_guard lock(shared_->mutex);
  shared_->executor = nullptr;
}

absl::StatusOr<std::unique_ptr<Listener>> AsioStreams::Listen(const std::string& host,
                                                              uint16_t port) {
  error_code error;
  tcp::endpoint endpoint = ListenAddress(*context_, host, port, error);
  Acceptor acceptor(*context_);
  if (!error) acceptor.open(endpoint.protocol(), error);
  if (!error) acceptor.set_option(Acceptor::reuse_address(true), error);
  if (!error) acceptor.bind(endpoint, error);
  if (!error) acceptor.listen(Acceptor::max_listen_connections, error);
  if (!error) acceptor.non_blocking(true, error);
  if (!error) endpoint = acceptor.local_endpoint(error);
  if (!error) return std::make_unique<AsioListener>(std::move(acceptor), endpoint.port());
  const std::string text =
      "cannot listen on " + host + ":" + std::to_string(port) + ": " + error.message();
  if (error == boost::asio::error::address_in_use) return absl::AlreadyExistsError(text);
  return absl::UnavailableError(text);
}

std::unique_ptr<Pending> AsioStreams::Connect(const Endpoint& to, StreamDone done) {
  return std::make_unique<PendingConnect>(*context_, to, std::move(done));
}

std::unique_ptr<Pending> AsioStreams::LookUp(const std::string& host, LookUpDone done) {
  return std::make_unique<NameLookup>(executor_, look_up_, host, std::move(done));
}

std::unique_ptr<Stream> AsioStreams::Adopt(std::unique_ptr<Stream> stream) {
  if (stream->MoveLayerTo(*this, *executor_)) return stream;
  static_cast<AsioStream&>(*stream).MoveTo(*context_);
  return stream;
}

}  // namespace paxosstore::net
