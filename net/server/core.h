// What connections share: a ServerCore with those of their loop, and the SharedState with all.
// Commands on keys need only their core and a few atomic numbers.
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
#include "net/asio_executor.h"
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
  // Replies that are not begun yet wait until the result is called, on the client's loop.
  virtual Work Hold() = 0;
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
  uint64_t failed_logins = 0;
  uint64_t connections_evicted = 0;  // had not logged in, and made room for a new one
  uint64_t bytes_in = 0;
  uint64_t bytes_out = 0;
  // Losses of relayed messages that concerned subscribers here, or at a node with an older program.
  uint64_t pubsub_gaps = 0;
  uint64_t subscribers_disconnected = 0;  // because of a gap, or without a majority
};

// What one thread writes often is kept this far from what others use.
inline constexpr size_t kCacheLine = 64;

struct SharedState;

// Used only on its loop (see loops.h), except for the last group.
struct alignas(kCacheLine) ServerCore {
  ServerOptions options;  // as at the start: what CONFIG SET changes is in `shared`
  NodeFacts node;
  Backend* backend = nullptr;
  Clock* clock = nullptr;
  std::shared_ptr<spdlog::logger> log;
  Instant started;
  std::optional<Instant> draining_since;  // see Server::Drain
  ServerCounters counters;
  std::unique_ptr<Admission> admission;
  absl::btree_map<uint64_t, Client*> clients;  // by id
  absl::btree_set<uint64_t> monitors;          // numbers of clients
  KeyPosition random_from;                     // where RANDOMKEY looks next

  SharedState* shared = nullptr;
  size_t thread = 0;  // its place in SharedState::cores
  AsioExecutor* executor = nullptr;
  std::atomic<size_t> sockets = 0;  // `clients`, and those that are on their way to this loop
  std::atomic<bool> has_monitors = false;
  // Other loops read it, because PUBLISH has to tell its count at once inside MULTI.
  Locked<Subscriptions> subscriptions;
};

// Any loop may use it.
struct SharedState {
  explicit SharedState(size_t loops) : cores(loops) {}

  std::vector<ServerCore> cores;  // one for each loop
  std::unique_ptr<Relay> relay;   // used only on the first loop
  std::unique_ptr<Users> users;
  Locked<LoginBudget> login_budget;
  LogLimit failed_logins_log;
  LogLimit unauthenticated_log;  // for the protocol errors of clients that have not logged in
  std::atomic<size_t> monitors = 0;

  // Of CONFIG SET.
  std::atomic<uint32_t> clients_max = 0;
  std::atomic<Duration> idle_timeout;
  std::atomic<Duration> slow_above = Milliseconds(10);  // for `slow_log`; negative: nothing is slow

  alignas(kCacheLine) std::atomic<uint32_t> busy_loops = 0;  // see Admission
  alignas(kCacheLine) std::atomic<size_t> read_ahead = 0;    // bytes of commands that wait
  std::atomic<uint64_t> next_waiter = 1;
  ScriptCache scripts;
  Locked<SlowLog> slow_log;
  Locked<absl::btree_map<std::string, std::string>> kept_settings;  // set, without any effect
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_CORE_H_
