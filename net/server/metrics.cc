#include "net/server/metrics.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "absl/strings/str_split.h"

namespace paxosstore::net {
namespace {

constexpr Duration kExchangeMax = Seconds(10);
constexpr size_t kHttpHeaderBytesMax = 8 << 10;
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

// Serves one HTTP request and then closes the connection. Only the request line is interpreted.
class MetricsServer::Exchange : public std::enable_shared_from_this<Exchange> {
 public:
  Exchange(std::unique_ptr<Stream> stream, ServerCore* core)
      : core_(core), stream_(std::move(stream)) {}
  ~Exchange() { Close(); }

  void Start() {
    deadline_ = core_->executor->After(kExchangeMax, [this] { Close(); });
    Read();
  }
  bool closed() const { return stream_ == nullptr; }

 private:
  void Close() {
    core_->executor->Cancel(deadline_);
    stream_.reset();
  }

  void Read() {
    stream_->Read(chunk_, [this](absl::StatusOr<size_t> bytes) {
      if (!bytes.ok() || *bytes == 0) return Close();
      request_.append(chunk_.data(), *bytes);
      if (request_.find("\r\n\r\n") != std::string::npos) return Answer();
      if (request_.size() > kHttpHeaderBytesMax) return Close();
      Read();
    });
  }

  void Answer() {
    const std::string line = request_.substr(0, request_.find("\r\n"));
    const std::vector<std::string> words = absl::StrSplit(line, ' ');
    if (words.size() != 3 || (words[2] != "HTTP/1.0" && words[2] != "HTTP/1.1")) return Close();
    version_ = words[2];
    if (words[0] != "GET" || words[1] != "/metrics")
      return Send("404 Not Found", "GET /metrics has the counters of this node\n");
    CollectFigures(*core_, [weak = weak_from_this()](const ServerFigures& figures,
                                                     const BackendSnapshot& snapshot) {
      const auto self = weak.lock();
      if (self == nullptr || self->closed()) return;
      self->Send("200 OK", MetricsText(*self->core_, figures, snapshot));
    });
  }

  void Send(const char* status, const std::string& body) {
    response_ = absl::StrFormat(
        "%s %s\r\nConnection: close\r\nContent-Type: text/plain; version=0.0.4; charset=utf-8\r\n"
        "Content-Length: %u\r\n\r\n%s",
        version_, status, body.size(), body);
    Write();
  }

  void Write() {
    const absl::StatusOr<size_t> written = stream_->TryWrite(response_);
    if (!written.ok()) return Close();
    response_.erase(0, *written);
    if (response_.empty()) {
      stream_->ShutdownWrite();
      return Close();
    }
    stream_->WaitWritable([this](absl::Status status) { status.ok() ? Write() : Close(); });
  }

  ServerCore* core_;
  TimerId deadline_;
  std::array<char, 1024> chunk_;
  std::string request_;
  std::string version_;
  // The part of the response that the connection has not accepted yet.
  std::string response_;
  std::unique_ptr<Stream> stream_;
};

MetricsServer::MetricsServer(EventLoop* loop, ServerCore* core) : loop_(loop), core_(core) {}

MetricsServer::~MetricsServer() { loop_->Cancel(retry_); }

absl::Status MetricsServer::Listen(const std::string& host, uint16_t port) {
  auto listener = loop_->streams().Listen(host, port);
  if (!listener.ok()) return listener.status();
  listener_ = *std::move(listener);
  return absl::OkStatus();
}

void MetricsServer::Accept() {
  listener_->Accept([this](absl::StatusOr<std::unique_ptr<Stream>> stream) {
    if (!stream.ok()) {
      retry_ = loop_->After(kListenAgainAfter, [this] { Accept(); });
      return;
    }
    // Idle connections must not use up the store's file descriptors, nor block new connections.
    std::erase_if(exchanges_, [](const std::shared_ptr<Exchange>& one) { return one->closed(); });
    if (exchanges_.size() == kExchangesMax) exchanges_.pop_front();
    exchanges_.push_back(std::make_shared<Exchange>(*std::move(stream), core_));
    exchanges_.back()->Start();
    const Duration pause =
        core_->shared->login_budget.Lock()->Charge(kBytesOfExchange, core_->clock->Now());
    // A flood at the client port must not make scrapes time out.
    retry_ = loop_->After(std::min(pause, Milliseconds(20)), [this] { Accept(); });
  });
}

}  // namespace paxosstore::net
