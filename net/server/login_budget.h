// The budget that all unauthenticated connections of a node share. It bounds their number, the rate
// at which they are accepted, and the work that they cause on the loops. Password hashing has its
// own bound (users.h). The class reads no clock and is not thread-safe.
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
#include "core/runtime/time.h"

namespace paxosstore::net {

class LoginBudget {
 public:
  static constexpr size_t kPlaces = 1024;
  static constexpr Duration kGrace = Milliseconds(500);
  // An unauthenticated connection reads at most this many bytes at once, and pauses while it has
  // this many bytes of unsent replies.
  static constexpr size_t kBufferBytes = 4 << 10;
  // A command or a read costs kStepCost, plus kStepCost for each KiB. Up to kBurst of unused time
  // accumulates as credit. No pause is longer than kPauseMax.
  static constexpr Duration kStepCost = Milliseconds(1);
  static constexpr Duration kBurst = Seconds(1);
  static constexpr Duration kPauseMax = Seconds(1);

  struct Holder {
    uint64_t client;  // Session::id
    size_t loop;      // ServerCore::thread
  };

  // Returns how long the next connection has to wait for a place; zero if it may be accepted now.
  Duration AcceptDelay(Instant now) const;
  // Gives a place to a new connection. Returns the connection that must be evicted for it, if any.
  // REQUIRES: AcceptDelay is zero, and client ids increase from call to call.
  std::optional<Holder> Enter(Holder holder, Instant now);
  // Returns the oldest open connection that has a place, which the caller must close.
  std::optional<Holder> EvictOldest();
  // Both functions ignore a client that has no place.
  void OnLoggedIn(uint64_t client) { places_.erase(client); }
  void OnClosed(uint64_t client);

  // Charges for a command, or for a read of `bytes` bytes. Returns how long the connection has to
  // pause.
  Duration Charge(size_t bytes, Instant now);

 private:
  struct Place {
    Instant since;
    size_t loop;
    bool open = true;
  };

  absl::btree_map<uint64_t, Place> places_;  // by client, so the oldest is first
  std::optional<Instant> paid_until_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_LOGIN_BUDGET_H_
