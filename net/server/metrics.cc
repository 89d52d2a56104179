#include "net/server/metrics.h"

#include <boost/beast/core/basic_stream.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http.hpp>
#include <chrono>
#include <utility>

#include "absl/strings/str_format.h"
#include "net/transport/listen.h"

namespace paxosstore::net {
namespace {

namespace http = boost::beast::http;
using boost::system::error_code;
using Stream =
    boost::beast::basic_stream<boost::asio::ip::tcp, boost::asio::io_context::executor_type>;

constexpr std::chrono::seconds kExchangeMax{10};
constexpr Duration kListenAgainAfter = Milliseconds(100);
// This port needs no password, so each request is charged to the LoginBudget as this many bytes.
constexpr size_t kBytesOfExchange = 16 << 10;

class Text {
 public:
  // Adds one metric: a counter if it accumulates since the start of the node, otherwise a gauge.
  void Add(const std::string& name, bool since_start, const std::string& help, uint64_t value) {
    Head(name, since_start ? "counter" : "gauge", help);
    absl::StrAppendFormat(&text_, "paxosstore_%s %u\n", name, value);
  }
  // Adds one metric with a sample for each storage engine.
  void Add(const Counter<EngineStats>& counter, const BackendSnapshot& snapshot) {
    const std::string name = absl::StrFormat("engine_%s", counter.name);
    Head(name, "untyped", "see INFO engines");
    for (size_t i = 0; i < snapshot.engines.size(); ++i) {
      absl::StrAppendFormat(&text_, "paxosstore_%s{engine=\"%s\"} %u\n", name,
                            std::string(ToString(static_cast<storage::EngineKind>(i))),
                            snapshot.engines[i].*counter.value);
    }
  }
  std::string Take() { return std::move(text_); }

 private:
  void Head(const std::string& name, const char* type, const std::string& help) {
    absl::StrAppendFormat(&text_, "# HELP paxosstore_%s %s\n# TYPE paxosstore_%s %s\n", name, help,
                          name, type);
  }
  std::string text_;
};

}  // namespace

std::string MetricsText(const ServerCore& core, const ServerFigures& figures,
                        const BackendSnapshot& snapshot) {
  Text text;
  const auto now = [&](const char* name, const char* help, uint64_t value) {
    text.Add(name, /*since_start=*/false, help, value);
  };
  const auto counted = [&](const char* name, const char* help, uint64_t value) {
    text.Add(name, /*since_start=*/true, help, value);
  };
  now("quorum_reachable", "1 if a quorum is reachable for every key",
      core.backend->QuorumReachable() ? 1 : 0);
  now("voters", "lowest number of voting replicas for any key", snapshot.shards.voters);
  now("peers_up", "lowest number of connected peers for any key", snapshot.peers_up_min);
  now("disk_full", "1 if the disk is full and commands that add data are refused",
      snapshot.shards.disk_full ? 1 : 0);
  now("keys", "keys that this node holds", snapshot.live_keys);
  now("expiring_keys", "keys on this node that have an expiry time", snapshot.expiring_keys);
  now("clients", "connected clients", figures.clients);
  const ServerCounters& server = figures.counters;
  counted("connections_total", "accepted client connections", server.connections);
  counted("rejected_connections_total",
          "client connections refused because of the connection limit",
          server.connections_rejected);
  counted("evicted_unauthenticated_clients_total",
          "unauthenticated connections closed to make room for a new one",
          server.connections_evicted);
  counted("failed_logins_total", "logins with a wrong password, or refused without a check",
          server.failed_logins);
  counted("commands_total", "commands received from clients", server.commands);
  counted("refused_commands_total", "commands refused because too many clients were waiting",
          server.commands_refused);
  counted("errors_total", "error replies", server.errors);
  counted("client_bytes_in_total", "bytes from clients", server.bytes_in);
  counted("client_bytes_out_total", "bytes to clients", server.bytes_out);
  counted("pubsub_gaps_total", "losses of pub/sub messages between nodes that affected subscribers",
          server.pubsub_gaps);
  counted("disconnected_subscribers_total",
          "subscribers disconnected after lost messages or the loss of the quorum",
          server.subscribers_disconnected);
  for (const ShardCounter& counter : kShardCounters) {
    const bool since_start = counter.group != CounterGroup::kNow;
    text.Add(std::string(counter.name) + (since_start ? "_total" : ""), since_start, counter.what,
             snapshot.shards.*counter.value);
  }
  for (const auto& counter : kTransportCounters) {
    text.Add(std::string(counter.name) + "_total", true, "traffic between the nodes",
             snapshot.transport.*counter.value);
  }
  for (const auto& counter : kEngineCounters) text.Add(counter, snapshot);
  return text.Take();
}

// Serves one HTTP request and then closes the connection.
class MetricsServer::Exchange : public std::enable_shared_from_this<Exchange> {
 public:
  Exchange(Socket socket, ServerCore* core) : stream_(std::move(socket)), core_(core) {}

  void Start() {
    stream_.expires_after(kExchangeMax);
    http::async_read(stream_, buffer_, request_,
                     [self = shared_from_this()](error_code error, size_t) {
                       if (error) return self->stream_.close();
                       self->Answer();
                     });
  }
  void Close() { stream_.close(); }

 private:
  void Answer() {
    if (request_.method() != http::verb::get || request_.target() != "/metrics") {
      return Send(http::status::not_found, "GET /metrics has the counters of this node\n");
    }
    CollectFigures(*core_, [self = shared_from_this()](const ServerFigures& figures,
                                                       const BackendSnapshot& snapshot) {
      self->Send(http::status::ok, MetricsText(*self->core_, figures, snapshot));
    });
  }

  void Send(http::status status, std::string text) {
    response_.result(status);
    response_.version(request_.version());
    response_.keep_alive(false);
    response_.set(http::field::content_type, "text/plain; version=0.0.4; charset=utf-8");
    response_.body() = std::move(text);
    response_.prepare_payload();
    http::async_write(stream_, response_, [self = shared_from_this()](error_code, size_t) {
      error_code ignored;
      self->stream_.socket().shutdown(Socket::shutdown_both, ignored);
    });
  }

  Stream stream_;
  ServerCore* core_;
  boost::beast::flat_buffer buffer_{16 << 10};
  http::request<http::empty_body> request_;
  http::response<http::string_body> response_;
};

MetricsServer::MetricsServer(AsioExecutor* loop, ServerCore* core)
    : loop_(loop), core_(core), acceptor_(loop->context()) {}

MetricsServer::~MetricsServer() {
  *alive_ = false;
  loop_->Cancel(retry_);
}

absl::Status MetricsServer::Listen(const std::string& host, uint16_t port) {
  return ListenOn(acceptor_, host, port);
}

void MetricsServer::Accept() {
  acceptor_.async_accept([this, alive = alive_](error_code error, Socket socket) {
    if (!*alive || error == boost::asio::error::operation_aborted) return;
    if (error) {
      retry_ = loop_->After(kListenAgainAfter, [this] { Accept(); });
      return;
    }
    // Idle connections must not use up the store's file descriptors, nor block new connections.
    std::erase_if(exchanges_, [](const std::weak_ptr<Exchange>& one) { return one.expired(); });
    if (exchanges_.size() == kExchangesMax) {
      exchanges_.front().lock()->Close();
      exchanges_.pop_front();
    }
    const auto exchange = std::make_shared<Exchange>(std::move(socket), core_);
    exchanges_.push_back(exchange);
    exchange->Start();
    const Duration pause =
        core_->shared->login_budget.Lock()->Charge(kBytesOfExchange, core_->clock->Now());
    // A flood at the client port must not make scrapes time out.
    retry_ = loop_->After(std::min(pause, Milliseconds(20)), [this] { Accept(); });
  });
}

}  // namespace paxosstore::net
