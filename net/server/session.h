// The state of one client connection, without its I/O buffers. This is plain data.
#ifndef PAXOSSTORE_NET_SERVER_SESSION_H_
#define PAXOSSTORE_NET_SERVER_SESSION_H_

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "core/runtime/runtime.h"
#include "net/server/options.h"
#include "net/server/transaction.h"

namespace paxosstore::net {

struct Session {
  // The mode that CLIENT REPLY sets. kSkipNext suppresses the next reply and then reverts to kOn.
  enum class Replies : uint8_t { kOn, kOff, kSkipNext };

  uint64_t id = 0;
  // The name of the authenticated user. If AUTH is required, this is empty until AUTH succeeds.
  std::string user;
  // The rights of `user`. This is null before a login, and for a connection from another node.
  const User* account = nullptr;
  // Whether the client's password is being checked.
  bool logging_in = false;
  uint32_t failed_logins = 0;
  std::string address;        // the client's address
  std::string local_address;  // the local address of the connection
  std::string name;
  std::string library_name;
  std::string library_version;
  // The RESP version that the client uses: 2 or 3.
  int protocol = 2;
  uint32_t database = 0;  // the database that SELECT has chosen
  // Whether the last SELECT has failed, so that commands on keys are refused.
  bool select_failed = false;
  Replies replies = Replies::kOn;
  Transaction transaction;
  // Identifies the blocking command (such as BLPOP) in which the client waits. No other command of
  // the client starts until it ends.
  struct Waits {
    std::string object;
    // The id of the blocked request (Request::waiter), by which it can be cancelled.
    uint64_t number;
    // Whether the command may write and has an id from CLIENT ONCE.
    bool is_named_write = false;
  };
  std::optional<Waits> waits;
  // The id, set by CLIENT ONCE, by which the store recognizes a retry of the next data command or
  // EXEC; nullopt if none is set. It has the client 0 if CLIENT ONCE has failed.
  std::optional<RequestId> request_id;
  size_t subscriptions = 0;  // number of subscribed channels and patterns
  // True after CLUSTER RESTORE, which raises the size limits of the connection's requests.
  bool restores = false;
  bool no_evict = false;
  bool no_touch = false;
  // If true, the connection reads no further command, and closes when all replies are sent.
  bool closing = false;
  Instant since;
  Instant last_command;
  std::string last_command_name;
  uint64_t commands = 0;
  // The number of this client's commands that may write and were answered successfully.
  uint64_t writes = 0;

  // Restores the state of a new connection, for RESET.
  void Reset() {
    name.clear();
    protocol = 2;
    database = 0;
    select_failed = false;
    replies = Replies::kOn;
    transaction = {};
    request_id.reset();
    subscriptions = 0;
    restores = no_evict = no_touch = false;
  }
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SESSION_H_
