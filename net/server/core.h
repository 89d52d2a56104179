// Shared by all connections of a server: the store, the settings, the counters, the list of
// clients. Used only on the server's loop.
#ifndef PAXOSSTORE_NET_SERVER_CORE_H_
#define PAXOSSTORE_NET_SERVER_CORE_H_

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "absl/container/btree_map.h"
#include "absl/container/btree_set.h"
#include "absl/functional/any_invocable.h"
#include "core/model/reply.h"
#include "core/runtime/clock.h"
#include "core/runtime/executor.h"
#include "net/server/admission.h"
#include "net/server/backend.h"
#include "net/server/node_facts.h"
#include "net/server/options.h"
#include "net/server/relay.h"
#include "net/server/scan_cursors.h"
#include "net/server/script_cache.h"
#include "net/server/session.h"
#include "net/server/slow_log.h"
#include "net/server/subscriptions.h"
#include "net/server/users.h"
#include "net/system_random.h"

namespace spdlog {
class logger;
}

namespace paxosstore::net {

// Delivers a later reply. Runs at most once.
using Answer = absl::AnyInvocable<void(model::Reply) &&>;

// A connection, as commands about connections see it.
class Client {
 public:
  virtual ~Client() = default;
  Session& session() { return session_; }
  const Session& session() const { return session_; }
  // Replaces the reply to the current command with a later one.
  virtual Answer Defer() = 0;
  // Sends a message that is no reply to a command.
  virtual void Push(const model::Reply& message) = 0;
  // Closes the connection without waiting for replies.
  virtual void Kill() = 0;
  virtual size_t output_bytes() const = 0;
  virtual size_t in_flight() const = 0;

 protected:
  Session session_;
};

struct ServerCounters {
  uint64_t connections = 0;           // accepted
  uint64_t connections_rejected = 0;  // too many
  uint64_t connections_closed_slow = 0;
  uint64_t commands = 0;
  uint64_t commands_refused = 0;  // because of overload
  uint64_t errors = 0;            // error replies
  uint64_t protocol_errors = 0;
  uint64_t bytes_in = 0;
  uint64_t bytes_out = 0;
};

struct ServerCore {
  ServerOptions options;
  NodeFacts node;
  Backend* backend = nullptr;
  Clock* clock = nullptr;
  Executor* executor = nullptr;
  std::shared_ptr<spdlog::logger> log;
  Instant started;
  ServerCounters counters;
  std::unique_ptr<Admission> admission;
  // By id, so CLIENT LIST shows them in the order of their connection.
  absl::btree_map<uint64_t, Client*> clients;
  uint64_t next_client_id = 1;
  size_t read_ahead = 0;  // bytes of commands that wait in connections
  uint64_t next_waiter = 1;
  std::unique_ptr<Users> users;
  SlowLog slow_log;
  absl::btree_map<std::string, std::string> kept_settings;  // of CONFIG SET, without any effect
  ScriptCache scripts;
  Subscriptions subscriptions;
  absl::btree_set<uint64_t> monitors;  // numbers of clients
  std::unique_ptr<Relay> relay;
  KeyPosition random_from;  // where RANDOMKEY looks next
  ScanCursors scan_cursors{SystemRandom().Next(Draw::kKnob)};
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_CORE_H_
