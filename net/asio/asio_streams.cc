#include "net/asio/asio_streams.h"

#include <boost/asio/basic_socket_acceptor.hpp>
#include <boost/asio/post.hpp>
#include <utility>

#include "net/asio/asio_stream.h"

namespace paxosstore::net {
namespace {

using boost::asio::ip::tcp;
using boost::system::error_code;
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
