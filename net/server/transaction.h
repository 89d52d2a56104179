// What a client has said since MULTI, and the keys that it watches.
#ifndef PAXOSSTORE_NET_SERVER_TRANSACTION_H_
#define PAXOSSTORE_NET_SERVER_TRANSACTION_H_

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/command.h"
#include "core/model/reply.h"
#include "core/replica/request.h"

namespace paxosstore::net {

struct Transaction {
  struct Queued {
    std::optional<model::Command> data;
    std::vector<std::string> argv;  // of a server command
    model::Reply reply;             // of a script without keys, which has already run
  };

  bool open = false;    // after MULTI
  bool broken = false;  // some command was refused, so EXEC does nothing
  std::vector<Queued> commands;
  size_t bytes = 0;  // of their arguments and replies
  std::vector<SeenKey> watched;
  std::set<std::string> asked_to_watch;  // also those that are being read
  size_t watched_bytes = 0;
  bool watch_failed = false;  // then some key may have changed unseen

  // Takes a command for EXEC: QUEUED, or an error.
  model::Reply Queue(std::vector<std::string> argv);
  // The object of all commands and watched keys; nothing if they have several.
  std::optional<std::string> CommonObject() const;
};

// MULTI, EXEC, DISCARD, WATCH and what ends the connection: these are never queued.
bool IsAboutTransactions(std::string_view command);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_TRANSACTION_H_
