// Messages between the shards with the same number on different nodes. Part of the seam.
//
// tests/conformance checks this contract for every implementation: the network is unreliable and
// unordered. The real network delivers each Send at most once; the simulated one may also duplicate
// it, and receivers must cope with this. The receiver gets an equal payload or nothing, never a
// damaged one. Send never blocks, and never calls the handler before it returns.
#ifndef PAXSIM_RUNTIME_NETWORK_H_
#define PAXSIM_RUNTIME_NETWORK_H_

#include <paxsim/runtime/ids.h>

#include <memory>

#include "absl/functional/any_invocable.h"

namespace paxsim {

// What a protocol sends. The network knows only that it is immutable and shared. Code that encodes
// it (net/) or prints it (sim/) knows the concrete type. The store's own type is in
// core/messages/message.h.
class Payload {
 public:
  virtual ~Payload() = default;
};
using Frame = std::shared_ptr<const Payload>;

class Network {
 public:
  using Handler = absl::AnyInvocable<void(NodeId from, Frame frame)>;
  using BreakHandler = absl::AnyInvocable<void(NodeId node)>;

  virtual ~Network() = default;
  // May drop the frame at any time and for any reason: unknown peer, no connection, full queue.
  // REQUIRES: `to` is not self.
  virtual void Send(NodeId to, Frame frame) = 0;
  // False: there is no connection to this node now, so a message would be dropped.
  virtual bool Connected(NodeId) const { return true; }
  // How many bytes of the messages to `to` have not left this node yet, as far as this is known.
  // While there are any, sending a message again only makes the queue longer.
  virtual uint64_t Underway(NodeId to) const = 0;
  // Frames that arrive before a handler is set are dropped. The handler runs on the shard's
  // executor.
  virtual void SetHandler(Handler handler) = 0;
  // Hears when the connection to a node has broken: what was sent may or may not have arrived. Only
  // a hint; messages are lost without it too. Runs on the shard's executor, never inside Send.
  virtual void SetBreakHandler(BreakHandler) {}
};

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_NETWORK_H_
