#include "net/server/server.h"

#include <spdlog/logger.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "net/server/connection.h"
#include "net/server/permissions.h"
#include "net/server/subscribers.h"
#include "net/tls/node_tls.h"

namespace paxosstore::net {

namespace {

constexpr Duration kTickEvery = Seconds(1);
constexpr Duration kDrainTick = Milliseconds(10);
constexpr Duration kAcceptRetry = Milliseconds(100);
constexpr auto kAcceptedAtOnce = THRESHOLD(kAcceptedClients, 256);
constexpr Duration kWarnEvery = Seconds(60);

// The references keep each connection alive even if it is closed while its loop drops posted work.
std::vector<Connection::Ptr> ConnectionsOf(const ServerCore& core) {
  std::vector<Connection::Ptr> all;
  for (const auto& [id, client] : core.clients) all.emplace_back(static_cast<Connection*>(client));
  return all;
}

void CloseConnections(ServerCore& core) {
  for (const auto& connection : ConnectionsOf(core)) connection->CloseFlushed();
}

// Puts TLS over a client's connection, if the node offers it. The handshake counts as part of the
// login, so the limits on clients and on unauthenticated connections apply to it.
std::unique_ptr<Stream> WithClientTls(ServerCore& core, std::unique_ptr<Stream> stream) {
  NodeTls* const tls = core.options.tls.get();
  if (tls == nullptr || tls->settings().clients == TlsMode::kOff) return stream;
  const auto report = [&core, client = stream->remote()](const std::string& reason) {
    if (const uint64_t count = core.shared->refused_tls_log.Count(core.clock->Now())) {
      core.log->warn("client {}: no TLS session: {} ({} since the last such message)",
                     ToString(client), reason, count);
    }
  };
  const auto schedule = [&core, address = stream->remote().address](bool is_first, Work step) {
    core.handshakes->Add(address, is_first, std::move(step));
  };
  return tls->AcceptClient(std::move(stream), core.executor, report, schedule);
}

void StartConnection(ServerCore& core, uint64_t id, std::unique_ptr<Stream> stream) {
  Connection::Ptr(new Connection(WithClientTls(core, std::move(stream)), &core, id))->Start();
}

// Moves an accepted connection from the calling loop to the loop of `core`, and starts it there.
void HandOverConnection(ServerCore& core, uint64_t id, std::unique_ptr<Stream> stream) {
  stream = core.executor->streams().Adopt(std::move(stream));
  core.arriving.Lock()->emplace(id, std::move(stream));
  core.executor->Post([&core, id] {
    auto arrived = core.arriving.Lock()->extract(id);
    StartConnection(core, id, std::move(arrived.mapped()));
  });
}

}  // namespace

Server::Server(System* system, const std::vector<EventLoop*>& loops,
               std::shared_ptr<spdlog::logger> log, ServerOptions options, NodeFacts node)
    : shared_(loops.size(), options.memory_max),
      first_(shared_.cores.front()),
      metrics_(loops.front(), &first_) {
  shared_.users = std::make_unique<Users>(system, options.users);
  shared_.clients_max = options.clients_max;
  shared_.idle_timeout = options.idle_timeout;
  const Instant now = system->clock().Now();
  for (size_t i = 0; i < loops.size(); ++i) {
    ServerCore& core = shared_.cores[i];
    core.options = options;
    core.node = node;
    core.system = system;
    core.clock = &system->clock();
    core.random = system->NewRandom();
    core.log = log;
    core.started = now;
    core.command_stats.SampleRate(0, now);
    core.admission = std::make_unique<Admission>(loops[i], &core.options, &shared_.busy_loops);
    core.handshakes = std::make_unique<HandshakeQueue>(loops[i], core.clock);
    core.shared = &shared_;
    core.thread = i;
    core.executor = loops[i];
  }
  shared_.relay = std::make_unique<Relay>(&first_);
}

Server::~Server() {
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
  auto listener = first_.executor->streams().Listen(host, port);
  if (!listener.ok()) return listener.status();
  listener_ = *std::move(listener);
  WarnIfWithoutPassword(first_, host);
  OnEachLoop([bound = listener_->port()](ServerCore& core) { core.node.port = bound; });
  return absl::OkStatus();
}

void Server::Start(const std::vector<Backend*>& backends, Incarnation incarnation) {
  CHECK_EQ(backends.size(), shared_.cores.size());
  OnEachLoop([backends, incarnation](ServerCore& core) {
    core.backend = backends[core.thread];
    core.node.incarnation = incarnation;
  });
  Accept();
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
  DECISION(kWholeNode, "takes the nodes {} for down", down);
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

void Server::SetDeclarations(const DeclarationStatus& status) {
  OnEachLoop([status](ServerCore& core) {
    const DeclarationStatus before = std::exchange(core.node.declarations, status);
    if (before.agreed == status.agreed) return;
    for (const auto& [id, client] : core.clients) {
      const std::optional<Session::Waits>& waits = client->session().waits;
      if (!waits.has_value() || status.agreed.Uses(waits->object)) continue;
      if (DatabaseOfObject(waits->object) == 0 ||
          core.node.data_formats.now < kDataFormatOfAllDatabases)
        core.backend->StopWaiting(waits->object, waits->number, /*with_error=*/true);
    }
  });
}

Duration Server::AcceptDelay() {
  // A connection must not be evicted for a delay that the queue of handshakes has caused.
  if (!first_.handshakes->empty() && shared_.login_budget.Lock()->WouldEvict()) return kAcceptRetry;
  return shared_.login_budget.Lock()->AcceptDelay(first_.clock->Now());
}

void Server::Accept() {
  if (listener_ == nullptr) return;
  if (const Duration delay = AcceptDelay(); delay > Duration()) {
    retry_ = first_.executor->After(delay, [this] { Accept(); });
    return;
  }
  listener_->Accept([this](absl::StatusOr<std::unique_ptr<Stream>> stream) {
    if (stream.ok()) {
      OnAccept(*std::move(stream));
      AcceptWaiting();
      return Accept();
    }
    // The warning is rate-limited, because a persistent error recurs ten times a second.
    if (const Instant now = first_.clock->Now();
        accept_warned_ == Instant() || now - accept_warned_ > kWarnEvery) {
      accept_warned_ = now;
      first_.log->warn("cannot accept clients: {}", std::string(stream.status().message()));
    }
    retry_ = first_.executor->After(kAcceptRetry, [this] { Accept(); });
  });
}

// Accepts a batch of waiting connections. On a busy node each iteration of the event loop is long,
// so with one accept per iteration new clients would wait for minutes.
void Server::AcceptWaiting() {
  for (int i = 0; i < kAcceptedAtOnce && AcceptDelay() == Duration(); ++i) {
    std::unique_ptr<Stream> stream = listener_->TryAccept();
    if (stream == nullptr) return;
    OnAccept(std::move(stream));
  }
}

void Server::OnAccept(std::unique_ptr<Stream> stream) {
  size_t sockets = 0;
  ServerCore* least = &first_;
  for (ServerCore& core : shared_.cores) {
    sockets += core.sockets;
    if (core.sockets < least->sockets) least = &core;
  }
  // Unauthenticated connections must not lock other clients out. An eviction on another loop is
  // asynchronous, so the node may briefly exceed the limit.
  bool has_room = !CROSSES(kClients, sockets >= shared_.clients_max);
  if (!has_room && !PLANTED_BUG(kFloodLocksOut)) {
    const auto oldest = shared_.login_budget.Lock()->EvictOldest();
    has_room = Evict(oldest);
  }
  if (has_room) {
    ++first_.counters.connections;
    ++least->sockets;
    if (!IsTrusted(first_.options, stream->remote().address)) {
      const LoginBudget::Holder holder{next_client_id_, least->thread};
      const auto displaced = shared_.login_budget.Lock()->Enter(holder, first_.clock->Now());
      Evict(displaced);
    }
    const uint64_t id = next_client_id_++;
    if (least == &first_) return StartConnection(first_, id, std::move(stream));
    return HandOverConnection(*least, id, std::move(stream));
  }
  DECISION(kWholeNode, "rejects a client: it has {} connections", sockets);
  ++first_.counters.connections_rejected;
  stream->TryWrite("-ERR max number of clients reached\r\n").IgnoreError();
}

bool Server::Evict(std::optional<LoginBudget::Holder> holder) {
  if (!holder.has_value()) return false;
  DECISION(kWholeNode, "evicts connection {}, which has not logged in", holder->client);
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
      for (const auto& connection : ConnectionsOf(core)) connection->CheckIdle();
      core.command_stats.SampleRate(core.counters.commands, core.clock->Now());
      CheckSubscribers(core);
    });
    EnforceClientMemory(first_);
    ScheduleTick();
  });
}

void Server::Drain(bool keeps_serving, Work drained) {
  DECISION(kWholeNode, "stops accepting clients, and drains its connections");
  first_.executor->Cancel(retry_);
  first_.executor->Cancel(tick_);
  OnEachLoop([now = first_.clock->Now(), keeps_serving](ServerCore& core) {
    core.draining_since = now;
    core.serves_while_draining = keeps_serving;
  });
  // Clients in the listen queue get replies instead of a reset.
  if (first_.backend != nullptr && listener_ != nullptr) AcceptWaiting();
  listener_.reset();
  CheckDrained(std::move(drained));
}

void Server::CheckDrained(Work drained) {
  OnEachLoop([](ServerCore& core) {
    for (const auto& connection : ConnectionsOf(core)) connection->CheckDrained();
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
