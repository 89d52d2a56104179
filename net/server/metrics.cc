#include "net/server/metrics.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "absl/strings/str_split.h"
#include "net/server/metrics_text.h"
#include "net/server/readiness.h"
#include "net/server/stop_check.h"

namespace paxosstore::net {
namespace {

constexpr Duration kExchangeMax = Seconds(10);
constexpr size_t kHttpHeaderBytesMax = 8 << 10;
constexpr Duration kListenAgainAfter = Milliseconds(100);
// This port needs no password, so each request is charged to the LoginBudget as this many bytes.
constexpr size_t kBytesOfExchange = 16 << 10;

constexpr std::string_view kHttpPaths[] = {"/metrics", "/healthz", "/readyz", "/stopz"};
constexpr char kHttpOk[] = "200 OK", kHttpUnavailable[] = "503 Service Unavailable";

}  // namespace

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
    is_head_ = words[0] == "HEAD";
    const std::string path = words[1].substr(0, words[1].find('?'));
    if ((words[0] != "GET" && !is_head_) || std::ranges::count(kHttpPaths, path) == 0)
      return Send("404 Not Found", "this port serves GET /metrics, /healthz, /readyz and /stopz\n");
    if (core_->backend == nullptr)
      return Send(path == "/healthz" ? kHttpOk : kHttpUnavailable, "the node is starting\n");
    if (path == "/stopz") {
      return core_->shared->relay->stop_check().Ask([weak = weak_from_this()](const auto& why_not) {
        const auto self = weak.lock();
        if (self != nullptr && !self->closed()) self->SendVerdict(why_not);
      });
    }
    // The figures come from all threads, so no page is served while one of them hangs.
    CollectFigures(*core_, [weak = weak_from_this(), path](const ServerFigures& figures,
                                                           const BackendSnapshot& snapshot) {
      const auto self = weak.lock();
      if (self == nullptr || self->closed()) return;
      if (path == "/metrics")
        return self->Send(kHttpOk, MetricsText(*self->core_, figures, snapshot));
      self->SendVerdict(path == "/readyz" ? WhyNotReady(*self->core_, snapshot) : std::nullopt);
    });
  }

  void SendVerdict(const std::optional<std::string>& why_not) {
    Send(why_not.has_value() ? kHttpUnavailable : kHttpOk, why_not.value_or("ok") + "\n");
  }

  void Send(const char* status, const std::string& body) {
    response_ = absl::StrFormat(
        "%s %s\r\nConnection: close\r\nContent-Type: text/plain; version=0.0.4; charset=utf-8\r\n"
        "Content-Length: %u\r\n\r\n%s",
        version_, status, body.size(), is_head_ ? "" : body);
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
  bool is_head_ = false;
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
  Accept();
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
