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

#include "core/runtime/event_loop.h"
#include "net/server/inbox.h"
#include "net/server/node_facts.h"
#include "net/server/users.h"

namespace paxosstore::net {

class LegacyRelay {
 public:
  // Callbacks that report the progress of the relayed messages. Both may run inside Send.
  struct Hooks {
    std::function<void(const RelayAck& ack)> acked;
    // Called when the receiving node may have missed messages.
    std::function<void(const std::string& reason)> lost;
  };

  // Creates a pub/sub relay to one node of an older version. `users` supplies the password for that
  // node's client port. `loop` must outlive this object.
  LegacyRelay(EventLoop* loop, const Users& users, Hooks hooks);
  // Closes the connection without running a hook. REQUIRES: the caller is not a hook.
  ~LegacyRelay();
  LegacyRelay(const LegacyRelay&) = delete;
  LegacyRelay& operator=(const LegacyRelay&) = delete;

  // Sends the published messages in `segment` to the client port of `peer`, and connects first if
  // necessary.
  void Send(const NodeFacts::Peer& peer, const RelaySegment& segment);

 private:
  enum class State : uint8_t { kIdle, kDialling, kUp, kResting };

  void Proceed();
  void Dial();
  void Connect(const std::string& address);
  void Write();
  void Read();
  void Fail(const std::string& reason);

  EventLoop* const loop_;
  const Hooks hooks_;
  // The encoded AUTH command that is sent first on each connection; empty if no login is required.
  std::string login_;
  NodeFacts::Peer peer_;
  State state_ = State::kIdle;
  Inbox inbox_;
  RelayAck received_;  // the acknowledgement to report when `waiting_` has been written
  // The number of sent commands whose replies have not arrived.
  int64_t unanswered_ = 0;
  // The encoded commands that the connection has not accepted yet.
  std::string waiting_;
  bool waiting_writable_ = false;
  std::array<char, 4096> replies_;
  TimerId rest_;
  // The name look-up or the connection attempt that is in progress.
  std::unique_ptr<Pending> dialling_;
  std::unique_ptr<Stream> stream_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_LEGACY_RELAY_H_
