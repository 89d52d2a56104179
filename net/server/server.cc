#include "net/server/server.h"

#include <spdlog/logger.h>

#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <utility>
#include <vector>

#include "net/server/connection.h"
#include "net/transport/listen.h"

namespace paxosstore::net {

namespace {

using boost::system::error_code;

constexpr Duration kTickEvery = Seconds(1);
constexpr Duration kAcceptRetry = Milliseconds(100);
constexpr int kAcceptedAtOnce = 256;
constexpr Duration kWarnEvery = Seconds(60);

std::vector<Connection*> ConnectionsOf(const ServerCore& core) {
  std::vector<Connection*> all;
  for (const auto& [id, client] : core.clients) all.push_back(static_cast<Connection*>(client));
  return all;
}

}  // namespace

Server::Server(AsioExecutor* loop, Clock* clock, std::shared_ptr<spdlog::logger> log,
               ServerOptions options, NodeFacts node)
    : acceptor_(loop->context()), metrics_(loop, &core_) {
  core_.options = options;
  core_.node = std::move(node);
  core_.clock = clock;
  core_.executor = loop;
  core_.log = std::move(log);
  core_.started = clock->Now();
  core_.admission = std::make_unique<Admission>(loop, &core_.options);
  core_.users = std::make_unique<Users>(loop, core_.options.users);
}

Server::~Server() {
  *alive_ = false;
  core_.executor->Cancel(tick_);
  core_.executor->Cancel(retry_);
  CloseAll();
}

absl::Status Server::Listen(const std::string& host, uint16_t port) {
  absl::Status status = ListenOn(acceptor_, host, port);
  if (status.ok()) core_.node.port = acceptor_.local_endpoint().port();
  return status;
}

void Server::Start(Backend* backend, Incarnation incarnation) {
  core_.backend = backend;
  core_.relay =
      std::make_unique<Relay>(static_cast<AsioExecutor*>(core_.executor), core_.node, *core_.users);
  core_.node.incarnation = incarnation;
  Accept();
  metrics_.Start();
  ScheduleTick();
}

void Server::SetNodes(std::vector<NodeFacts::Peer> all, std::vector<NodeFacts::Peer> idle,
                      NodeFacts::Holders holders) {
  core_.node.idle = std::move(idle);
  core_.node.holders = std::move(holders);
  core_.node.all = std::move(all);
  if (core_.relay != nullptr) core_.relay->Follow(core_.node);
}

void Server::Accept() {
  acceptor_.async_accept([this, alive = alive_](error_code error, Socket socket) {
    if (!*alive || error == boost::asio::error::operation_aborted) return;
    if (!error) {
      OnAccept(std::move(socket));
      AcceptWaiting();
      return Accept();
    }
    // As long as it lasts, it would be said ten times a second.
    if (const Instant now = core_.clock->Now();
        accept_warned_ == Instant() || now - accept_warned_ > kWarnEvery) {
      accept_warned_ = now;
      core_.log->warn("cannot accept clients: {}", error.message());
    }
    retry_ = core_.executor->After(kAcceptRetry, [this] { Accept(); });
  });
}

// On a busy node a turn of the loop is long. With one in each, new clients would wait for minutes.
void Server::AcceptWaiting() {
  error_code error;
  acceptor_.non_blocking(true, error);
  for (int i = 0; i < kAcceptedAtOnce && !error; ++i) {
    Socket socket = acceptor_.accept(error);
    if (!error) OnAccept(std::move(socket));
  }
}

void Server::OnAccept(Socket socket) {
  if (core_.clients.size() < core_.options.clients_max) {
    ++core_.counters.connections;
    boost::intrusive_ptr<Connection>(new Connection(std::move(socket), &core_))->Start();
    return;
  }
  ++core_.counters.connections_rejected;
  error_code ignored;
  socket.non_blocking(true, ignored);
  socket.write_some(boost::asio::buffer("-ERR max number of clients reached\r\n", 36), ignored);
}

void Server::ScheduleTick() {
  tick_ = core_.executor->After(kTickEvery, [this] {
    for (Connection* connection : ConnectionsOf(core_)) connection->CheckIdle();
    ScheduleTick();
  });
}

void Server::StopAccepting() {
  core_.executor->Cancel(retry_);
  error_code ignored;
  acceptor_.close(ignored);
}

void Server::CloseAll() {
  for (Connection* connection : ConnectionsOf(core_)) connection->CloseFlushed();
}

}  // namespace paxosstore::net
