#include "net/server/server.h"

#include <spdlog/logger.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "net/server/connection.h"
#include "net/server/subscribers.h"
#include "net/transport/listen.h"

namespace paxosstore::net {

namespace {

using boost::system::error_code;

constexpr Duration kTickEvery = Seconds(1);
constexpr Duration kDrainTick = Milliseconds(10);
constexpr Duration kAcceptRetry = Milliseconds(100);
constexpr int kAcceptedAtOnce = 256;
constexpr Duration kWarnEvery = Seconds(60);

std::vector<Connection*> ConnectionsOf(const ServerCore& core) {
  std::vector<Connection*> all;
  for (const auto& [id, client] : core.clients) all.push_back(static_cast<Connection*>(client));
  return all;
}

void CloseConnections(ServerCore& core) {
  for (Connection* connection : ConnectionsOf(core)) connection->CloseFlushed();
}

// Moves a socket to `loop`, because a socket is polled by the loop that it was created for. Returns
// a closed socket on failure.
Socket MoveTo(AsioExecutor& loop, Socket socket) {
  error_code error;
  Socket moved(loop.context());
  const auto protocol = socket.local_endpoint(error).protocol();
  const int descriptor = socket.release(error);
  if (!error && moved.assign(protocol, descriptor, error)) ::close(descriptor);
  return moved;
}

}  // namespace

Server::Server(const std::vector<AsioExecutor*>& loops, Clock* clock,
               std::shared_ptr<spdlog::logger> log, ServerOptions options, NodeFacts node)
    : shared_(loops.size()),
      first_(shared_.cores.front()),
      acceptor_(loops.front()->context()),
      metrics_(loops.front(), &first_) {
  shared_.users = std::make_unique<Users>(options.users);
  shared_.clients_max = options.clients_max;
  shared_.idle_timeout = options.idle_timeout;
  const Instant now = clock->Now();
  for (size_t i = 0; i < loops.size(); ++i) {
    ServerCore& core = shared_.cores[i];
    core.options = options;
    core.node = node;
    core.clock = clock;
    core.log = log;
    core.started = now;
    core.admission = std::make_unique<Admission>(loops[i], &core.options, &shared_.busy_loops);
    core.shared = &shared_;
    core.thread = i;
    core.executor = loops[i];
  }
  shared_.relay = std::make_unique<Relay>(&first_);
}

Server::~Server() {
  *alive_ = false;
  first_.executor->Cancel(tick_);
  first_.executor->Cancel(retry_);
  for (ServerCore& core : shared_.cores) CloseConnections(core);
}

template <typename Tell>
void Server::OnEachLoop(Tell work) {
  work(first_);
  for (ServerCore& core : shared_.cores) {
    if (&core != &first_) core.executor->Post([&core, work] { work(core); });
  }
}

absl::Status Server::Listen(const std::string& host, uint16_t port) {
  absl::Status status = ListenOn(acceptor_, host, port);
  if (!status.ok()) return status;
  OnEachLoop(
      [port = acceptor_.local_endpoint().port()](ServerCore& core) { core.node.port = port; });
  return status;
}

void Server::Start(const std::vector<Backend*>& backends, Incarnation incarnation) {
  CHECK_EQ(backends.size(), shared_.cores.size());
  OnEachLoop([backends, incarnation](ServerCore& core) {
    core.backend = backends[core.thread];
    core.node.incarnation = incarnation;
  });
  Accept();
  metrics_.Start();
  ScheduleTick();
}

void Server::SetNodes(std::vector<NodeFacts::Peer> all, std::vector<NodeFacts::Peer> idle,
                      Configuration holders) {
  OnEachLoop([all, idle, holders](ServerCore& core) {
    core.node.idle = idle;
    core.node.holders = holders;
    core.node.all = all;
  });
  shared_.relay->FollowNodes();
}

void Server::SetDown(std::set<NodeId> down) {
  if (down == first_.node.down) return;
  OnEachLoop([down](ServerCore& core) {
    core.node.down = down;
    CheckSubscribers(core);
  });
}

void Server::SetTwins(std::vector<std::string> twins) {
  if (twins != first_.node.twins)
    OnEachLoop([twins](ServerCore& core) { core.node.twins = twins; });
}

void Server::SetDataFormats(DataFormats formats) {
  OnEachLoop([formats](ServerCore& core) { core.node.data_formats = formats; });
}

Duration Server::AcceptDelay() {
  return shared_.login_budget.Lock()->AcceptDelay(first_.clock->Now());
}

void Server::Accept() {
  if (!acceptor_.is_open()) return;
  if (const Duration delay = AcceptDelay(); delay > Duration()) {
    retry_ = first_.executor->After(delay, [this] { Accept(); });
    return;
  }
  acceptor_.async_accept([this, alive = alive_](error_code error, Socket socket) {
    if (!*alive || error == boost::asio::error::operation_aborted) return;
    if (!error) {
      OnAccept(std::move(socket));
      AcceptWaiting();
      return Accept();
    }
    // The warning is rate-limited, because a persistent error recurs ten times a second.
    if (const Instant now = first_.clock->Now();
        accept_warned_ == Instant() || now - accept_warned_ > kWarnEvery) {
      accept_warned_ = now;
      first_.log->warn("cannot accept clients: {}", error.message());
    }
    retry_ = first_.executor->After(kAcceptRetry, [this] { Accept(); });
  });
}

// Accepts a batch of waiting connections. On a busy node each iteration of the event loop is long,
// so with one accept per iteration new clients would wait for minutes.
void Server::AcceptWaiting() {
  error_code error;
  acceptor_.non_blocking(true, error);
  for (int i = 0; i < kAcceptedAtOnce && !error && AcceptDelay() == Duration(); ++i) {
    Socket socket = acceptor_.accept(error);
    if (!error) OnAccept(std::move(socket));
  }
}

void Server::OnAccept(Socket socket) {
  size_t sockets = 0;
  ServerCore* least = &first_;
  for (ServerCore& core : shared_.cores) {
    sockets += core.sockets;
    if (core.sockets < least->sockets) least = &core;
  }
  // Unauthenticated connections must not lock other clients out. An eviction on another loop is
  // asynchronous, so the node may briefly exceed the limit.
  bool has_room = sockets < shared_.clients_max;
  if (!has_room) {
    const auto oldest = shared_.login_budget.Lock()->EvictOldest();
    has_room = Evict(oldest);
  }
  if (has_room) {
    ++first_.counters.connections;
    ++least->sockets;
    if (shared_.users->needed()) {
      const LoginBudget::Holder holder{next_client_id_, least->thread};
      const auto displaced = shared_.login_budget.Lock()->Enter(holder, first_.clock->Now());
      Evict(displaced);
    }
    const auto start = [least, id = next_client_id_++](Socket own) {
      boost::intrusive_ptr<Connection>(new Connection(std::move(own), least, id))->Start();
    };
    if (least == &first_) return start(std::move(socket));
    return least->executor->Post(
        [start, moved = MoveTo(*least->executor, std::move(socket))]() mutable {
          start(std::move(moved));
        });
  }
  ++first_.counters.connections_rejected;
  error_code ignored;
  socket.non_blocking(true, ignored);
  socket.write_some(boost::asio::buffer("-ERR max number of clients reached\r\n", 36), ignored);
}

bool Server::Evict(std::optional<LoginBudget::Holder> holder) {
  if (!holder.has_value()) return false;
  ++first_.counters.connections_evicted;
  ServerCore& core = shared_.cores[holder->loop];
  const auto close = [&core, id = holder->client] {
    // The eviction runs on the client's event loop, possibly later. A client that has logged in by
    // then keeps its connection.
    const auto found = core.clients.find(id);
    if (found != core.clients.end() && found->second->session().user.empty()) found->second->Kill();
  };
  if (&core == &first_) {
    close();
  } else {
    core.executor->Post(close);
  }
  return true;
}

void Server::ScheduleTick() {
  tick_ = first_.executor->After(kTickEvery, [this] {
    OnEachLoop([](ServerCore& core) {
      for (Connection* connection : ConnectionsOf(core)) connection->CheckIdle();
      CheckSubscribers(core);
    });
    ScheduleTick();
  });
}

void Server::Drain(Work drained) {
  first_.executor->Cancel(retry_);
  first_.executor->Cancel(tick_);
  OnEachLoop([now = first_.clock->Now()](ServerCore& core) { core.draining_since = now; });
  // Clients in the listen queue get a refusal instead of a reset.
  if (first_.backend != nullptr) AcceptWaiting();
  error_code ignored;
  acceptor_.close(ignored);
  CheckDrained(std::move(drained));
}

void Server::CheckDrained(Work drained) {
  OnEachLoop([](ServerCore& core) {
    for (Connection* connection : ConnectionsOf(core)) connection->CheckDrained();
  });
  if (std::ranges::all_of(shared_.cores,
                          [](const ServerCore& core) { return core.sockets == 0; })) {
    // Every PUBLISH that was answered still has to reach the healthy peers.
    return first_.executor->Post([this, drained = std::move(drained)]() mutable {
      relay().AwaitLag(0, std::move(drained));
    });
  }
  tick_ = first_.executor->After(kDrainTick, [this, drained = std::move(drained)]() mutable {
    CheckDrained(std::move(drained));
  });
}

void Server::CloseAll() { OnEachLoop(&CloseConnections); }

}  // namespace paxosstore::net
