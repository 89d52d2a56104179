// The RESP server of a node. Its first event loop accepts connections, and assigns each to the loop
// that has the fewest. A connection stays on its loop.
#ifndef PAXOSSTORE_NET_SERVER_SERVER_H_
#define PAXOSSTORE_NET_SERVER_SERVER_H_

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "core/runtime/system.h"
#include "net/server/core.h"
#include "net/server/metrics.h"

namespace paxosstore::net {

class Server {
 public:
  // Creates a server that serves clients on the event loops `loops`. All pointers must outlive the
  // server. Use the server on the first loop, and create and destroy it while no other loop runs.
  Server(System* system, const std::vector<EventLoop*>& loops, std::shared_ptr<spdlog::logger> log,
         ServerOptions options, NodeFacts node);
  ~Server();
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  // Binds the client port; port 0 selects a free one. Call this first, so that a port that is in
  // use is reported early. Clients that connect wait until Start.
  [[nodiscard]] absl::Status Listen(const std::string& host, uint16_t port);
  uint16_t port() const { return first_.node.port; }
  // Binds the HTTP port for Prometheus metrics (metrics.h); port 0 selects a free one.
  [[nodiscard]] absl::Status ListenForMetrics(const std::string& host, uint16_t port) {
    return metrics_.Listen(host, port);
  }
  uint16_t metrics_port() const { return metrics_.port(); }
  // The pub/sub relay. Attach it to a network before the loops run.
  Relay& relay() { return *shared_.relay; }
  // Starts serving. `backends` has one backend for each loop; they must outlive the server.
  void Start(const std::vector<Backend*>& backends, Incarnation incarnation);
  // Updates the cluster topology that clients are shown: the nodes with data (`all`), those without
  // (`idle`), and which nodes hold which slots. Call this whenever any of them changes.
  void SetNodes(std::vector<NodeFacts::Peer> all, std::vector<NodeFacts::Peer> idle,
                Configuration holders);
  // Sets the nodes that are reported to clients as unreachable.
  void SetDown(std::set<NodeId> down);
  // Sets the reported node ids that two processes use at once, in the form of NodeFacts::twins.
  void SetTwins(std::vector<std::string> twins);
  void SetDataFormats(DataFormats formats);
  // Also ends the blocking commands that wait at an object to which their keys no longer belong.
  void SetDeclarations(const DeclarationStatus& status);
  Locked<KeyMoveRequest>& key_move() { return shared_.key_move; }

  // Stops accepting clients. If `keeps_serving` is true, open connections are served for a short
  // time, and otherwise their new commands are refused. Commands in flight are finished, and each
  // connection is closed when its client has received all replies. Then `drained` runs. The
  // backends have to end blocking commands, and the caller has to enforce a timeout.
  void Drain(bool keeps_serving, Work drained);
  // Sends the finished replies, as far as the sockets accept them, and closes all connections. The
  // other loops do so before they run any work that is posted to them after this call.
  void CloseAll();

 private:
  template <typename Tell>
  void OnEachLoop(Tell work);
  void Accept();
  void AcceptWaiting();
  Duration AcceptDelay();
  void OnAccept(std::unique_ptr<Stream> stream);
  // Closes the connection that `holder` identifies, unless its client has logged in by then.
  // Returns false if `holder` is nullopt.
  bool Evict(std::optional<LoginBudget::Holder> holder);
  void ScheduleTick();
  void CheckDrained(Work drained);

  SharedState shared_;
  ServerCore& first_;
  uint64_t next_client_id_ = 1;
  // The client port; null before Listen and after Drain.
  std::unique_ptr<Listener> listener_;
  MetricsServer metrics_;
  TimerId tick_;
  TimerId retry_;
  Instant accept_warned_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SERVER_H_
