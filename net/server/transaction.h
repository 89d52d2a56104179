// The commands that a client has queued since MULTI, and the keys that it watches.
#ifndef PAXOSSTORE_NET_SERVER_TRANSACTION_H_
#define PAXOSSTORE_NET_SERVER_TRANSACTION_H_

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/messages/request.h"
#include "core/model/command.h"
#include "core/model/reply.h"

namespace paxosstore::net {

struct NodeFacts;
struct ServerCore;

struct Transaction {
  struct Queued {
    std::optional<model::Command> data;
    // The name and arguments of a queued server command, such as PING; otherwise empty.
    std::vector<std::string> argv;
    // The reply of a queued script without keys, which has already run; otherwise unused.
    model::Reply reply;
    // Whether `data` is an EVAL with the arguments of a repeated script (repeated_script.h).
    bool repeats_script = false;
  };

  // Whether the client has sent MULTI, so that its commands are queued.
  bool open = false;
  uint32_t database = 0;  // the database that was selected at MULTI
  // Whether a command was refused while it was being queued, so that EXEC executes nothing.
  bool broken = false;
  std::vector<Queued> commands;
  size_t data_commands = 0;
  // The sources of scripts that later commands may repeat, with their indexes among the data
  // commands.
  std::map<std::string, size_t> scripts;
  size_t bytes = 0;  // size of the commands' arguments and replies
  std::vector<SeenKey> watched;
  // All keys that WATCH has named, including those whose read is still in flight.
  std::set<std::string> asked_to_watch;
  // The objects to which the watched keys belonged at the time of WATCH, in the database that was
  // selected at that time.
  std::set<std::string> watched_objects;
  size_t watched_bytes = 0;
  // Whether a WATCH has failed, so that a change of its keys may go undetected.
  bool watch_failed = false;

  // Queues a command for EXEC. Returns QUEUED or an error. `core` is that of the calling loop.
  model::Reply Queue(ServerCore& core, std::vector<std::string> argv);
  // Returns the name of the object that holds all keys of the queued commands and all watched keys,
  // or nullopt if these keys belong to several objects.
  std::optional<std::string> CommonObject(const NodeFacts& node) const;
};

// Returns true for the commands that are never queued: MULTI, EXEC, DISCARD, WATCH, RESET and QUIT.
bool IsAboutTransactions(std::string_view command);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_TRANSACTION_H_
