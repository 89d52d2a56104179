// The state of one client connection, without its I/O buffers. This is plain data.
#ifndef PAXOSSTORE_NET_SERVER_SESSION_H_
#define PAXOSSTORE_NET_SERVER_SESSION_H_

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "core/runtime/time.h"
#include "net/server/transaction.h"

namespace paxosstore::net {

struct Session {
  // The mode that CLIENT REPLY sets. kSkipNext suppresses the next reply and then reverts to kOn.
  enum class Replies : uint8_t { kOn, kOff, kSkipNext };

  uint64_t id = 0;
  std::string user;         // empty until AUTH succeeds, if AUTH is required
  bool logging_in = false;  // the client's password is being checked
  uint32_t failed_logins = 0;
  std::string address;        // the client's address
  std::string local_address;  // the local address of the connection
  std::string name;
  std::string library_name;
  std::string library_version;
  int protocol = 2;  // RESP 2 or 3
  Replies replies = Replies::kOn;
  Transaction transaction;
  // Set while the current command blocks waiting for elements. No other command starts until it
  // ends.
  struct Waits {
    std::string object;
    uint64_t number;  // Request::waiter
  };
  std::optional<Waits> waits;
  // The id that CLIENT ONCE has set for the next command on keys, or for EXEC.
  std::optional<RequestId> request_id;
  size_t subscriptions = 0;  // number of subscribed channels and patterns
  bool no_evict = false;
  bool no_touch = false;
  bool closing = false;  // reads no further command; closes when all replies are sent
  Instant since;
  Instant last_command;
  std::string last_command_name;
  uint64_t commands = 0;
  uint64_t writes = 0;  // commands that may write and were answered OK

  // Restores the state of a new connection, for RESET.
  void Reset() {
    name.clear();
    protocol = 2;
    replies = Replies::kOn;
    transaction = {};
    request_id.reset();
    subscriptions = 0;
    no_evict = no_touch = false;
  }
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SESSION_H_
