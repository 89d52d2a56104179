// The budget that all unauthenticated connections of a node share. It bounds their number, the rate
// at which they are accepted, and the work that they cause on the loops. Password hashing (users.h)
// and TLS handshakes (handshake_queue.h) have their own bounds. The class reads no clock and is not
// thread-safe.
//
// Each new connection takes one of kPlaces places, and frees it by logging in. Otherwise it keeps
// the place for at least kGrace, even if it closes, and then has to yield it to a new connection.
// So clients with the password are accepted at any rate, and others at kPlaces per kGrace.
//
// A connection pays for work afterwards, with a pause. So the first command of a connection never
// waits, even if other connections have used up the budget.
#ifndef PAXOSSTORE_NET_SERVER_LOGIN_BUDGET_H_
#define PAXOSSTORE_NET_SERVER_LOGIN_BUDGET_H_

#include <cstddef>
#include <cstdint>
#include <optional>

#include "absl/container/btree_map.h"
#include "core/base/threshold.h"
#include "core/runtime/runtime.h"

namespace paxosstore::net {

class LoginBudget {
 public:
  static constexpr auto kPlaces = THRESHOLD(kPendingLogins, size_t{1024});
  static constexpr Duration kGrace = Milliseconds(500);
  // An unauthenticated connection reads at most this many bytes at once, and pauses while it has
  // this many bytes of unsent replies.
  static constexpr size_t kBufferBytes = 4 << 10;
  // The time charged to an unauthenticated connection for each command or read, and again for each
  // KiB.
  static constexpr Duration kStepCost = Milliseconds(1);
  // The most unused time that accumulates as credit for later work.
  static constexpr Duration kBurst = Seconds(1);
  // The longest pause that is imposed on a connection.
  static constexpr Duration kPauseMax = Seconds(1);

  struct Holder {
    // The id of the client's connection (Session::id).
    uint64_t client;
    // The index of the event loop that serves the connection.
    size_t loop;
  };

  // Returns how long the server must wait before it accepts another connection, because too many
  // recent ones have not logged in. Returns zero if a connection may be accepted now.
  Duration AcceptDelay(Instant now) const;
  // Returns whether the next call of Enter would evict a connection.
  bool WouldEvict() const { return places_.size() >= kPlaces && places_.begin()->second.open; }
  // Gives a new connection one of the kPlaces places for unauthenticated connections. Returns the
  // connection that must be evicted to make room, if any. REQUIRES: AcceptDelay is zero, and client
  // ids increase from call to call.
  std::optional<Holder> Enter(Holder holder, Instant now);
  // Evicts the oldest open unauthenticated connection and returns it; the caller must close it.
  // Returns nullopt if there is none.
  std::optional<Holder> EvictOldest();
  // Stops counting `client` as an unauthenticated connection. Ignores an unknown client.
  void OnLoggedIn(uint64_t client) { places_.erase(client); }
  // Records that the connection of `client` has closed. Ignores a client that is not counted as
  // unauthenticated.
  void OnClosed(uint64_t client);

  // Charges the shared budget for a command, or for a read of `bytes` bytes, of an unauthenticated
  // connection. Returns how long that connection has to pause.
  Duration Charge(size_t bytes, Instant now);

 private:
  struct Place {
    Instant since;
    size_t loop;
    bool open = true;
  };

  // The connections that have not logged in, by client id, so the oldest is first.
  absl::btree_map<uint64_t, Place> places_;
  std::optional<Instant> paid_until_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_LOGIN_BUDGET_H_
