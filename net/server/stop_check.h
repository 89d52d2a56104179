// Answers /stopz: may this node be stopped now? It asks all nodes for what `paxosctl health` would
// ask them, and judges the replies with the same code. The queries use the peer connections,
// because a node has no password for the client ports.
//
// Use it only on the first loop of the server.
#ifndef PAXOSSTORE_NET_SERVER_STOP_CHECK_H_
#define PAXOSSTORE_NET_SERVER_STOP_CHECK_H_

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/wire/relay_message.h"
#include "net/server/core.h"

namespace paxosstore::net {

class StopCheck {
 public:
  using SendFn = std::function<void(NodeId to, const RelayMessage& message)>;
  // Receives the reason why no node may be stopped now, or nullopt if any one may.
  using VerdictFn = std::function<void(const std::optional<std::string>& why_not)>;

  // `first` is the state of the server's first loop, and must outlive this object.
  StopCheck(ServerCore* first, SendFn send) : core_(*first), send_(std::move(send)) {}
  ~StopCheck() { core_.executor->Cancel(timer_); }

  // Runs `done` within four seconds. The verdict rests only on queries that are sent after this
  // call, because the caller may just have stopped another node.
  void Ask(VerdictFn done);

  void OnConnected(NodeId node, uint16_t protocol) { protocols_[node] = protocol; }
  void OnDisconnected(NodeId node) { protocols_.erase(node); }
  void OnQuery(NodeId from, const HealthQuery& query);
  void OnReply(NodeId from, const HealthReply& reply);

 private:
  void BeginRound();
  void EndRound();
  absl::StatusOr<std::string> ReplyOf(NodeId node) const;
  std::optional<std::string> WhyNot() const;

  ServerCore& core_;
  const SendFn send_;
  // The protocol version of each connected peer.
  std::map<NodeId, uint16_t> protocols_;
  // One round of queries runs at a time. These callers wait for it, and for the next one.
  std::vector<VerdictFn> current_, next_;
  uint64_t round_ = 0;
  std::set<NodeId> awaited_;
  std::map<NodeId, std::string> replies_;
  TimerId timer_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_STOP_CHECK_H_
