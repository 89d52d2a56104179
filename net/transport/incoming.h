// The receiving side of a shard's transport. It accepts connections from the other nodes, checks
// their identity, and delivers their messages. It sends only hellos and heartbeats back.
#ifndef PAXOSSTORE_NET_TRANSPORT_INCOMING_H_
#define PAXOSSTORE_NET_TRANSPORT_INCOMING_H_

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/base/ids.h"
#include "core/runtime/system.h"
#include "core/wire/codec.h"
#include "net/transport/handshake.h"
#include "net/transport/link.h"

namespace spdlog {
class logger;
}

namespace paxosstore::net {

// Decides which refused connections are worth a warning. Neither a node that retries every second
// nor an unknown client that sends varying garbage may flood the log.
class FaultLog {
 public:
  // This many warnings may be logged in a burst. After that, one is allowed per heartbeat interval.
  static constexpr int kBurst = 16;

  // Returns whether a warning about `fault` may be logged now, and if so counts it. Returns false
  // if `fault` repeats the last warning, or if the rate limit is reached.
  bool MayWarn(std::string_view fault) {
    if (fault == last_ || warnings_left_ == 0) return false;
    last_ = fault;
    --warnings_left_;
    return true;
  }
  // Allows one more warning, up to kBurst. Call this at every heartbeat interval.
  void Tick() { warnings_left_ = std::min(warnings_left_ + 1, kBurst); }

 private:
  std::string last_;
  int warnings_left_ = kBurst;
};

// Tracks which processes have claimed the id of each other node. Two processes that claim one id at
// the same time are twins, for example a replaced machine that has booted again and its
// replacement.
class Twins {
 public:
  struct Pair {
    Place connected, other;
    int age_ticks = 0;
  };

  // Returns whether `process` is the most recently admitted process of `node`. A process is
  // identified by the random number in its handshake (Hello::process).
  bool IsNewest(NodeId node, uint64_t process) const {
    const auto known = processes_.find(node);
    return known != processes_.end() && known->second.back() == process;
  }
  bool WasAdmitted(NodeId node, uint64_t process) const {
    const auto known = processes_.find(node);
    return known != processes_.end() && std::ranges::count(known->second, process) > 0;
  }
  // Makes `process` the current process of `node`, superseding the earlier ones.
  void Admit(NodeId node, uint64_t process) {
    std::vector<uint64_t>& known = processes_[node];
    std::erase(known, process);
    if (known.size() >= kProcessesKept) known.erase(known.begin());
    known.push_back(process);
    seen_.erase(node);
  }

  // Records that a process at `other` has claimed the id of `node`, which is connected from
  // `connected`.
  void Note(NodeId node, const Place& connected, const Place& other) {
    seen_[node] = {connected, other};
  }
  // Ages the recorded conflicts (two processes with one node id), and forgets those that Note has
  // not renewed during `ticks_max` calls.
  void Tick(int ticks_max) {
    for (auto& [node, pair] : seen_) ++pair.age_ticks;
    std::erase_if(seen_, [=](const auto& one) { return one.second.age_ticks > ticks_max; });
  }
  const std::map<NodeId, Pair>& seen() const { return seen_; }

 private:
  static constexpr size_t kProcessesKept = 8;

  // The ids of the processes that were accepted as each node, with the current one last. No vector
  // is empty.
  std::map<NodeId, std::vector<uint64_t>> processes_;
  std::map<NodeId, Pair> seen_;
};

class Incoming : public Link::Owner {
 public:
  using OnContent = absl::AnyInvocable<void(NodeId from, DecodedPacket& packet)>;
  using OnHello = absl::AnyInvocable<void(const Hello& hello)>;

  Incoming(System* system, EventLoop* loop, TransportStats* stats, spdlog::logger* log);
  ~Incoming() override;

  // Binds and listens. Connections wait until Start. Port 0 selects a free port.
  [[nodiscard]] absl::Status Listen(const std::string& host, uint16_t port);
  // Returns the port, or 0 before Listen has succeeded.
  uint16_t port() const { return listener_ == nullptr ? 0 : listener_->port(); }

  // Starts to accept connections. `on_hello` is called when a node has identified itself, which
  // shows that it is alive. `on_content` gets the packets that it sends afterwards. Both run on the
  // loop. REQUIRES: Listen has succeeded.
  void Start(const Identity& me, std::vector<NodeId> peers, OnContent on_content, OnHello on_hello);
  // Sends heartbeats, and closes the connections that have been silent for `silent_ticks_max`
  // calls. Call this at every heartbeat interval.
  void Tick(int silent_ticks_max);
  // Returns whether there is a connection from `node`.
  bool Has(NodeId node) const;
  // Detects two processes that use one node id. If the node that sent `hello` is already connected
  // from another address, records the conflict and returns the reason to refuse the sender.
  // Otherwise returns an empty string.
  std::string ElsewhereFault(const Hello& hello);
  // Handles a third node's report of a node's address. If that node is connected here from a
  // different address, records that two processes use its id.
  void Compare(const Sighting& sighting);
  const Twins& twins() const { return twins_; }

 private:
  struct Connection {
    std::shared_ptr<Link> link;
    // The node at the other end; 0 until the handshake is done.
    NodeId peer;
    int ticks_without_hello = 0;
    // The first hellos of both ends; set once the peer has been asked to prove that it knows the
    // secret.
    std::optional<Greetings> challenged = {};
    Place place = {};  // the peer's address, according to its hello
  };

  void Accept();
  void OnAccept(std::unique_ptr<Stream> stream);
  void OnPacket(Link& link, DecodedPacket& packet) override;
  void OnClosed(Link& link, std::string_view reason) override;
  void Shake(Connection& connection, const Hello& hello);
  void Welcome(Connection& connection, Hello hello);
  std::string TwinFault(const Hello& hello);
  void NoteTwin(NodeId node, const Place& connected, const Place& other);
  void Refuse(Connection& connection, const std::string& fault, const std::string& answer);
  Connection* Find(const Link& link);
  void Remove(const Link& link);

  System* system_;
  EventLoop* loop_;
  TransportStats* stats_;
  spdlog::logger* log_;
  std::unique_ptr<Listener> listener_;
  Identity me_;
  std::vector<NodeId> peers_;
  OnContent on_content_;
  OnHello on_hello_;
  std::vector<Connection> connections_;
  Twins twins_;
  FaultLog faults_;
  TimerId retry_timer_;
  TimerId quiet_timer_;  // suppresses repeated warnings about failed accepts
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_INCOMING_H_
