// A small HTTP server on a separate port. It serves /metrics for Prometheus, and /healthz,
// /readyz and /stopz for service managers and load balancers.
#ifndef PAXOSSTORE_NET_SERVER_METRICS_H_
#define PAXOSSTORE_NET_SERVER_METRICS_H_

#include <cstdint>
#include <deque>
#include <memory>
#include <string>

#include "absl/status/status.h"
#include "core/runtime/system.h"
#include "net/server/core.h"

namespace paxosstore::net {

class MetricsServer {
 public:
  // The maximum number of open connections. Accepting one more closes the oldest.
  static constexpr size_t kExchangesMax = 16;

  // Creates a server that runs on `loop` and reports the counters of `core`; both must outlive it.
  // Destroy it on the loop, or while the loop is not running.
  MetricsServer(EventLoop* loop, ServerCore* core);
  ~MetricsServer();
  MetricsServer(const MetricsServer&) = delete;
  MetricsServer& operator=(const MetricsServer&) = delete;

  // Binds the HTTP port and serves it, even while the node is still starting. Port 0 selects a free
  // port.
  [[nodiscard]] absl::Status Listen(const std::string& host, uint16_t port);
  // Returns the HTTP port, or 0 if Listen has not opened one.
  uint16_t port() const { return listener_ == nullptr ? 0 : listener_->port(); }

 private:
  class Exchange;
  void Accept();

  EventLoop* loop_;
  ServerCore* core_;
  std::unique_ptr<Listener> listener_;
  TimerId retry_;
  // The HTTP connections, oldest first.
  std::deque<std::shared_ptr<Exchange>> exchanges_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_METRICS_H_
