// A connection of a client to a node, or to a server of another system. Every wait has a timeout.
#ifndef PAXOSSTORE_SIM_STORE_REAL_NODE_CONNECTION_H_
#define PAXOSSTORE_SIM_STORE_REAL_NODE_CONNECTION_H_

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/model/command.h"
#include "core/model/command_table.h"
#include "core/model/reply.h"
#include "core/runtime/runtime.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::sim::real {

enum class Protocol : uint8_t { kResp, kEtcd };

struct Address {
  std::string host;
  uint16_t port = 0;
  Protocol protocol = Protocol::kResp;
  std::string password = {};  // the password of the RESP user "default", or empty for none
};

struct Answer {
  enum class Kind : uint8_t {
    kReply,
    kNotSent,  // the command was certainly not executed; usually the connection was refused
    kLost,     // disconnected or timed out; the command may take effect, now or later
  };
  Kind kind = Kind::kNotSent;
  model::Reply reply = {};
};

class NodeConnection {
 public:
  virtual ~NodeConnection() = default;

  // Sends the Redis command `argv`, translated to the server's protocol, and waits up to `timeout`
  // for the reply. Connects first if necessary. After kLost the connection is closed, so a late
  // reply is not mistaken for that of another request.
  virtual Answer Ask(const std::vector<std::string>& argv, Duration timeout) = 0;
};

std::unique_ptr<NodeConnection> MakeRespConnection(const Address& address);
// Returns a connection to an etcd member (etcd_requests.h).
std::unique_ptr<NodeConnection> MakeEtcdConnection(const Address& address);

inline std::unique_ptr<NodeConnection> MakeConnection(const Address& address) {
  return address.protocol == Protocol::kEtcd ? MakeEtcdConnection(address)
                                             : MakeRespConnection(address);
}

// Returns whether the command was executed (even with an error such as WRONGTYPE), was certainly
// not executed, or has an unknown outcome. Recognizes the error prefixes of our nodes
// (net/server/outcome.h) and of Redis.
sim::Fate FateOf(const model::Reply& reply);

inline std::vector<std::string> WordsOf(const model::Command& command) {
  std::vector<std::string> words{std::string(command.spec->name)};
  words.insert(words.end(), command.args.begin(), command.args.end());
  return words;
}

// Returns the command as human-readable text, such as "get k0".
inline std::string Text(const model::Command& command) {
  std::string text(command.spec->name);
  for (const std::string& arg : command.args) text += " " + arg;
  return text;
}

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_NODE_CONNECTION_H_
