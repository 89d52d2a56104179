// Tells the other nodes what clients publish here, for the clients that listen there. It speaks to
// their RESP ports, as a client does. Nothing is repeated: while a node cannot be reached, its
// clients miss what is published elsewhere.
#ifndef PAXOSSTORE_NET_SERVER_RELAY_H_
#define PAXOSSTORE_NET_SERVER_RELAY_H_

#include <map>
#include <memory>
#include <string>

#include "net/asio_executor.h"
#include "net/server/node_facts.h"
#include "net/server/users.h"

namespace paxosstore::net {

class Relay {
 public:
  // `loop` must outlive this.
  Relay(AsioExecutor* loop, const NodeFacts& node, const Users& users);
  ~Relay();
  Relay(const Relay&) = delete;
  Relay& operator=(const Relay&) = delete;

  // Nodes have moved, or were added or removed.
  void Follow(const NodeFacts& node);
  void Send(const std::string& channel, const std::string& message);

 private:
  class Wire;
  AsioExecutor* loop_;
  std::string greeting_;
  std::map<NodeFacts::Peer, std::shared_ptr<Wire>> wires_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_RELAY_H_
