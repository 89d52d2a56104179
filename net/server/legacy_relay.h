// Relays publications during a rolling upgrade to a node whose protocol version is older than
// kProtocolOfRelay. Such a node accepts them only as CLUSTER DELIVER at its client port.
//
// This class stands in for that node's Inbox: it takes segments, writes their publications to the
// client port, and acknowledges what the socket has accepted. The older version cannot detect
// duplicates, so nothing is retransmitted, and every possible loss is reported instead.
#ifndef PAXOSSTORE_NET_SERVER_LEGACY_RELAY_H_
#define PAXOSSTORE_NET_SERVER_LEGACY_RELAY_H_

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "net/asio/asio_executor.h"
#include "net/server/inbox.h"
#include "net/server/node_facts.h"
#include "net/server/users.h"
#include "net/transport/name_lookup.h"
#include "net/transport/socket.h"

namespace paxosstore::net {

class LegacyRelay : public std::enable_shared_from_this<LegacyRelay> {
 public:
  // Callbacks that report the progress of the relayed messages. Both may run inside Send.
  struct Hooks {
    std::function<void(const RelayAck& ack)> acked;
    // Called when the receiving node may have missed messages.
    std::function<void(const std::string& reason)> lost;
  };

  // Creates a pub/sub relay to one node of an older version. `users` supplies the password for that
  // node's client port. `loop` must outlive this object.
  LegacyRelay(AsioExecutor* loop, const Users& users, Hooks hooks);

  // Sends the published messages in `segment` to the client port of `peer`, and connects first if
  // necessary.
  void Send(const NodeFacts::Peer& peer, const RelaySegment& segment);
  // Closes the connection permanently. No hook runs after this call.
  void Stop();

 private:
  enum class State : uint8_t { kIdle, kDialling, kUp, kResting, kStopped };

  void Proceed();
  void Dial();
  void Connect(const Endpoints& found);
  void Write();
  void Read();
  void Fail(const std::string& reason);

  AsioExecutor* const loop_;
  const Hooks hooks_;
  // The encoded AUTH command that is sent first on each connection; empty if no login is required.
  std::string login_;
  NodeFacts::Peer peer_;
  NameLookup lookup_;
  Socket socket_;
  State state_ = State::kIdle;
  Inbox inbox_;
  RelayAck received_;  // the acknowledgement to report when `waiting_` has been written
  // The number of sent commands whose replies have not arrived.
  int64_t unanswered_ = 0;
  std::string waiting_;
  std::string writing_;
  std::array<char, 4096> replies_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_LEGACY_RELAY_H_
