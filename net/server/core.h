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
#include <string_view>
#include <vector>

#include "absl/container/btree_map.h"
#include "absl/container/btree_set.h"
#include "absl/functional/any_invocable.h"
#include "core/base/slice_queue.h"
#include "core/model/reply.h"
#include "core/runtime/runtime.h"
#include "core/runtime/system.h"
#include "net/server/admission.h"
#include "net/server/backend.h"
#include "net/server/client_memory.h"
#include "net/server/command_stats.h"
#include "net/server/handshake_queue.h"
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

// A callback that delivers the deferred reply to a client's command. It runs at most once.
using Answer = absl::AnyInvocable<void(model::Reply) &&>;

// The interface through which server commands use a connection.
class ServerClient {
 public:
  virtual ~ServerClient() = default;
  Session& session() { return session_; }
  const Session& session() const { return session_; }
  // Defers the reply to the current command until the returned function is called.
  virtual Answer Defer() = 0;
  // Delays the replies that are reserved after this call until the returned function is called.
  // That function must be called on the client's event loop.
  virtual Work Hold() = 0;
  // Like Hold, but also delays the messages that are pushed after this call.
  virtual Work HoldOutput() = 0;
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
  // The number of client connections that were accepted.
  uint64_t connections = 0;
  // The number of connections that were refused because of the connection limit.
  uint64_t connections_rejected = 0;
  uint64_t connections_closed_slow = 0;
  uint64_t commands = 0;
  // The number of commands that were refused because of overload.
  uint64_t commands_refused = 0;
  // The number of error replies.
  uint64_t errors = 0;
  uint64_t protocol_errors = 0;
  uint64_t failed_logins = 0;
  // The number of unauthenticated connections that were closed to make room for new ones.
  uint64_t connections_evicted = 0;
  uint64_t bytes_in = 0;
  uint64_t bytes_out = 0;
  // How often pub/sub messages from another node were lost for subscribers at this node.
  uint64_t pubsub_gaps = 0;
  // The number of subscribers that were disconnected because pub/sub messages were lost, or because
  // this node could not reach a majority.
  uint64_t subscribers_disconnected = 0;
};

// The size of a CPU cache line in bytes. Data that one thread writes often is aligned to it to
// avoid false sharing.
inline constexpr size_t kCacheLine = 64;

// What a connection remembers about a command that is not answered yet.
struct PendingCommand {
  Instant arrived;
  CommandCounts* counts = nullptr;
  // The command's name and the beginning of its first key, for the slow log.
  std::string_view name;
  std::string key = {};
  // The size that the command counts towards the admission limits.
  uint64_t bytes = 0;
  uint64_t reply_ticket = 0;
  uint64_t submission = 0;  // Command::submission
  bool is_read = false;
};

struct SharedState;

// The state of one event loop. Only that loop may use it (see loops.h), except for the last group
// of fields.
struct alignas(kCacheLine) ServerCore {
  // The server's options as of its start. The values that CONFIG SET changes are in `shared`.
  ServerOptions options;
  NodeFacts node;
  Backend* backend = nullptr;
  System* system = nullptr;
  Clock* clock = nullptr;
  std::unique_ptr<Random> random;
  std::shared_ptr<spdlog::logger> log;
  Instant started;
  // When the server began its clean shutdown (Server::Drain); nullopt until then.
  std::optional<Instant> draining_since;
  // Whether a stopping node still serves its open connections for a short time
  // (DrainRefusesCommands in connection.cc).
  bool serves_while_draining = false;
  ServerCounters counters;
  CommandStats command_stats;
  std::unique_ptr<Admission> admission;
  std::unique_ptr<HandshakeQueue> handshakes;
  // The connections of this event loop, by client id.
  absl::btree_map<uint64_t, ServerClient*> clients;
  absl::btree_set<uint64_t> monitors;  // ids of the clients that ran MONITOR
  // For each database, the position at which the next RANDOMKEY starts to read.
  absl::btree_map<uint32_t, KeyPosition> random_from;
  // Connections build each request here. It holds the buffers that Backend::Submit gave back.
  Request next_request;
  // The records of answered commands, which are kept for reuse.
  std::vector<std::unique_ptr<PendingCommand>> spare_pending;

  SharedState* shared = nullptr;
  size_t thread = 0;  // index of this core in SharedState::cores
  EventLoop* executor = nullptr;
  // The number of `clients` plus the number of `arriving` connections.
  std::atomic<size_t> sockets = 0;
  // The accepted connections that are being handed to this loop, by client id. They are kept here
  // and not in the posted work, because a stream must not outlive its loop.
  Locked<absl::btree_map<uint64_t, std::unique_ptr<Stream>>> arriving;
  std::atomic<bool> has_monitors = false;
  // The pub/sub subscriptions of this loop's clients. They are locked because other loops read
  // them: inside MULTI, a PUBLISH has to return its subscriber count synchronously.
  Locked<Subscriptions> subscriptions;
  // The scripts without keys that have not finished in their first slice.
  SliceQueue long_scripts{[this](Duration delay, std::function<void()> slice) {
    executor->After(delay, std::move(slice));
  }};
};

// The state that all loops share. Any loop may use it.
struct SharedState {
  SharedState(size_t loops, size_t memory_max) : cores(loops), memory(memory_max) {}

  // The state of each event loop.
  std::vector<ServerCore> cores;
  // Exchanges pub/sub messages with the other nodes. Only the first event loop may use it,
  // except for Relay::counts.
  std::unique_ptr<Relay> relay;
  std::unique_ptr<Users> users;
  Locked<LoginBudget> login_budget;
  LogLimit failed_logins_log;
  LogLimit refused_tls_log;
  // Limits the logging of protocol errors of clients that have not logged in.
  LogLimit unauthenticated_log;
  std::atomic<size_t> monitors = 0;

  // The maximum number of client connections. CONFIG SET can change it and the next two fields.
  std::atomic<uint32_t> clients_max = 0;
  std::atomic<Duration> idle_timeout;
  // Commands that take longer than this are recorded in `slow_log`. A negative value disables the
  // log.
  std::atomic<Duration> slow_above = Milliseconds(10);

  // The number of event loops with commands in flight, which share the admission limit equally.
  alignas(kCacheLine) std::atomic<uint32_t> busy_loops = 0;
  alignas(kCacheLine) ClientMemory memory;
  std::atomic<uint64_t> next_waiter = 1;
  // The time of the latest script without keys, in microseconds since the Unix epoch.
  std::atomic<int64_t> keyless_time_us = 0;
  ScriptCache scripts;
  Locked<SlowLog> slow_log;
  Locked<KeyMoveRequest> key_move;
  // Redis settings that CONFIG SET stores and CONFIG GET returns, but that have no effect.
  Locked<absl::btree_map<std::string, std::string>> kept_settings;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_CORE_H_
