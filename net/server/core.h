// The state that connections share: one ServerCore for each event loop, and one SharedState for all
// loops. Commands on keys need only their ServerCore and a few atomic variables.
#ifndef PAXOSSTORE_NET_SERVER_CORE_H_
#define PAXOSSTORE_NET_SERVER_CORE_H_

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/container/btree_map.h"
#include "absl/container/btree_set.h"
#include "absl/functional/any_invocable.h"
#include "core/model/reply.h"
#include "core/runtime/clock.h"
#include "core/runtime/executor.h"
#include "net/asio/asio_executor.h"
#include "net/asio/system_random.h"
#include "net/server/admission.h"
#include "net/server/backend.h"
#include "net/server/key_walk.h"
#include "net/server/locked.h"
#include "net/server/log_limit.h"
#include "net/server/login_budget.h"
#include "net/server/node_facts.h"
#include "net/server/options.h"
#include "net/server/relay.h"
#include "net/server/script_cache.h"
#include "net/server/session.h"
#include "net/server/slow_log.h"
#include "net/server/subscriptions.h"
#include "net/server/users.h"

namespace spdlog {
class logger;
}

namespace paxosstore::net {

// Delivers a deferred reply. Runs at most once.
using Answer = absl::AnyInvocable<void(model::Reply) &&>;

// The interface through which server commands use a connection.
class ServerClient {
 public:
  virtual ~ServerClient() = default;
  Session& session() { return session_; }
  const Session& session() const { return session_; }
  // Defers the reply to the current command until the returned function is called.
  virtual Answer Defer() = 0;
  // Delays all replies that are reserved after this call until the returned function is called. It
  // must be called on the client's loop.
  virtual Work Hold() = 0;
  // Sends a message that is not a reply to a command.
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
  uint64_t connections_rejected = 0;  // refused because of the connection limit
  uint64_t connections_closed_slow = 0;
  uint64_t commands = 0;
  uint64_t commands_refused = 0;  // because of overload
  uint64_t errors = 0;            // error replies
  uint64_t protocol_errors = 0;
  uint64_t failed_logins = 0;
  uint64_t connections_evicted = 0;  // unauthenticated, closed to make room for a new one
  uint64_t bytes_in = 0;
  uint64_t bytes_out = 0;
  // Losses of relayed messages that affected subscribers at this node, or at a node that runs an
  // older version.
  uint64_t pubsub_gaps = 0;
  uint64_t subscribers_disconnected = 0;  // because of a gap, or a lost majority
};

// Data that one thread writes often is aligned to this size to avoid false sharing.
inline constexpr size_t kCacheLine = 64;

struct SharedState;

// The state of one event loop. Only that loop may use it (see loops.h), except for the last group
// of fields.
struct alignas(kCacheLine) ServerCore {
  ServerOptions options;  // the initial options; CONFIG SET changes values in `shared`
  NodeFacts node;
  Backend* backend = nullptr;
  Clock* clock = nullptr;
  std::shared_ptr<spdlog::logger> log;
  Instant started;
  std::optional<Instant> draining_since;  // see Server::Drain
  ServerCounters counters;
  std::unique_ptr<Admission> admission;
  absl::btree_map<uint64_t, ServerClient*> clients;  // by id
  absl::btree_set<uint64_t> monitors;                // ids of the clients that ran MONITOR
  KeyPosition random_from;                           // where the next RANDOMKEY starts

  SharedState* shared = nullptr;
  size_t thread = 0;  // index of this core in SharedState::cores
  AsioExecutor* executor = nullptr;
  // The number of `clients`, plus the accepted sockets that are being handed to this loop.
  std::atomic<size_t> sockets = 0;
  std::atomic<bool> has_monitors = false;
  // Other loops read the subscriptions, because inside MULTI a PUBLISH has to return its subscriber
  // count synchronously.
  Locked<Subscriptions> subscriptions;
};

// The state that all loops share. Any loop may use it.
struct SharedState {
  explicit SharedState(size_t loops) : cores(loops) {}

  std::vector<ServerCore> cores;  // one for each loop
  std::unique_ptr<Relay> relay;   // used only on the first loop
  std::unique_ptr<Users> users;
  Locked<LoginBudget> login_budget;
  LogLimit failed_logins_log;
  LogLimit unauthenticated_log;  // for the protocol errors of clients that have not logged in
  std::atomic<size_t> monitors = 0;

  // The settings that CONFIG SET can change.
  std::atomic<uint32_t> clients_max = 0;
  std::atomic<Duration> idle_timeout;
  // The threshold for `slow_log`. A negative value disables the log.
  std::atomic<Duration> slow_above = Milliseconds(10);

  alignas(kCacheLine) std::atomic<uint32_t> busy_loops = 0;  // see Admission
  alignas(kCacheLine) std::atomic<size_t> read_ahead = 0;    // bytes of commands read ahead
  std::atomic<uint64_t> next_waiter = 1;
  ScriptCache scripts;
  Locked<SlowLog> slow_log;
  // Redis settings that CONFIG SET stores and CONFIG GET returns, but that have no effect.
  Locked<absl::btree_map<std::string, std::string>> kept_settings;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_CORE_H_
