// The commands that a client has queued since MULTI, and the keys that it watches.
#ifndef PAXOSSTORE_NET_SERVER_TRANSACTION_H_
#define PAXOSSTORE_NET_SERVER_TRANSACTION_H_

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/messages/request.h"
#include "core/model/command.h"
#include "core/model/reply.h"

namespace paxosstore::net {

struct Transaction {
  struct Queued {
    std::optional<model::Command> data;
    std::vector<std::string> argv;  // set for a server command
    model::Reply reply;             // set for a script without keys, which has already run
  };

  bool open = false;    // after MULTI
  bool broken = false;  // some command was refused, so EXEC does nothing
  std::vector<Queued> commands;
  size_t bytes = 0;  // size of the commands' arguments and replies
  std::vector<SeenKey> watched;
  std::set<std::string> asked_to_watch;  // includes keys whose read is still in flight
  size_t watched_bytes = 0;
  bool watch_failed = false;  // a WATCH failed, so a change may go undetected

  // Queues a command for EXEC. Returns QUEUED or an error.
  model::Reply Queue(std::vector<std::string> argv);
  // Returns the object of all commands and watched keys, or nullopt if they span several objects.
  std::optional<std::string> CommonObject() const;
};

// Returns true for the commands that are never queued: MULTI, EXEC, DISCARD, WATCH, RESET and QUIT.
bool IsAboutTransactions(std::string_view command);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_TRANSACTION_H_
