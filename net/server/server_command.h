// Commands that are not about the values of keys: connections, settings, the server itself. The
// data commands are in core/model/command_table.h.
#ifndef PAXOSSTORE_NET_SERVER_SERVER_COMMAND_H_
#define PAXOSSTORE_NET_SERVER_SERVER_COMMAND_H_

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/reply.h"
#include "net/server/core.h"

namespace paxosstore::net {

struct ServerCall {
  ServerCore& core;
  ServerClient& client;
  // The command's name, followed by its arguments.
  const std::vector<std::string>& argv;

  // Returns the name of the object of `key` in the client's database.
  std::string_view ObjectOf(std::string_view key) const {
    return core.node.ObjectOf(client.session().database, key);
  }
};

// A function that executes a server command and returns its reply. It returns nullopt if the reply
// comes later (ServerClient::Defer) or never (CLIENT REPLY OFF).
using ServerHandler = std::optional<model::Reply> (*)(ServerCall& call);

struct ServerCommand {
  // The command's name in lower case.
  std::string_view name;
  // The number of arguments, including the names of the command and the subcommand. A negative
  // value -N means at least N.
  int arity;
  // The command's flags as COMMAND INFO shows them, separated by spaces.
  std::string_view flags;
  std::string_view group;
  std::string_view since;
  std::string_view summary;
  // The function that executes the command; null for a command that only has subcommands.
  ServerHandler handler;
  std::span<const ServerCommand> subcommands = {};
  // If true, the command starts only when all earlier commands of its connection have been
  // answered, and later commands start only after its reply. Commands on more than one object need
  // this.
  bool barrier = false;
  // The arguments from the first to this one are keys. 0 means that the command has no key, and -1
  // that all arguments are keys.
  int last_key = 0;
};

// Looks up a command by name, ignoring case. Returns null if there is none.
const ServerCommand* FindServerCommand(std::string_view name);
std::span<const ServerCommand> AllServerCommands();

// Checks the number of arguments, finds the subcommand and runs it.
std::optional<model::Reply> RunServerCommand(const ServerCommand& command, ServerCall& call);

// Returns whether the command in `argv` must run alone on its connection: after all earlier
// commands are answered, and before any later one starts.
bool IsBarrier(const ServerCommand& command, const std::vector<std::string>& argv,
               const Session& session);

// Whether `argc` arguments satisfy `arity`, by the rules of Redis (see ServerCommand::arity).
bool ArityFits(int arity, size_t argc);
// Compares two strings, ignoring the case of ASCII letters.
bool SameWord(std::string_view a, std::string_view b);
// Parses a decimal integer. Returns nullopt if `text` contains anything else.
std::optional<int64_t> ParseInteger(std::string_view text);

// The result of a command handler: its reply, or nullopt if the reply is deferred or suppressed.
using OptionalReply = std::optional<model::Reply>;
// The handlers of the transaction commands (transaction_commands.cc).
OptionalReply Multi(ServerCall& call);
OptionalReply Exec(ServerCall& call);
OptionalReply Discard(ServerCall& call);
OptionalReply Watch(ServerCall& call);
OptionalReply Unwatch(ServerCall& call);
// The handlers of the pub/sub commands (channel_commands.cc).
OptionalReply Subscribe(ServerCall& call);
OptionalReply Unsubscribe(ServerCall& call);
OptionalReply PatternSubscribe(ServerCall& call);
OptionalReply PatternUnsubscribe(ServerCall& call);
OptionalReply Publish(ServerCall& call);
OptionalReply ShardSubscribe(ServerCall& call);
OptionalReply ShardUnsubscribe(ServerCall& call);
OptionalReply ShardPublish(ServerCall& call);
OptionalReply PubsubShardChannels(ServerCall& call);
OptionalReply PubsubShardNumsub(ServerCall& call);
OptionalReply PubsubChannels(ServerCall& call);
OptionalReply PubsubNumpat(ServerCall& call);
OptionalReply PubsubNumsub(ServerCall& call);
// The handlers of MONITOR and DEBUG, and their helpers (monitoring.cc).
OptionalReply Monitor(ServerCall& call);
OptionalReply DebugLog(ServerCall& call);
void StopMonitoring(ServerCore& core, uint64_t client);
void NotifyMonitors(ServerCore& core, ServerClient& from, const std::vector<std::string>& argv);
// The handlers of the subcommands of SCRIPT (script_commands.cc).
OptionalReply ScriptExists(ServerCall& call);
OptionalReply ScriptFlush(ServerCall& call);
OptionalReply ScriptKill(ServerCall& call);
OptionalReply ScriptLoad(ServerCall& call);
// The handlers of KEYS, RANDOMKEY, SCAN and HSCAN (key_commands.cc).
OptionalReply Keys(ServerCall& call);
OptionalReply RandomKey(ServerCall& call);
OptionalReply Scan(ServerCall& call);
OptionalReply HashScan(ServerCall& call);
// The handlers of CLUSTER BACKUP, CLUSTER DUMP and CLUSTER RESTORE (backup_commands.cc).
OptionalReply ClusterBackup(ServerCall& call);
OptionalReply ClusterDump(ServerCall& call);
OptionalReply ClusterRestore(ServerCall& call);
// Handles CLUSTER MOVEKEYS (key_move_commands.cc).
OptionalReply ClusterMoveKeys(ServerCall& call);
// Defers the reply of a command that visits the objects of database 0. If a key move is committed
// meanwhile, the command may have missed keys, so its reply becomes an error with `outcome`. A SCAN
// that continues passes the epoch of its cursor, and fails if keys have moved since its first call.
Answer DeferUnlessKeysMove(ServerCall& call, Outcome outcome,
                           std::optional<uint32_t> scan_epoch = std::nullopt);
// The handlers of the commands that set up, test and end a connection (connection_commands.cc).
OptionalReply Ping(ServerCall& call);
OptionalReply Echo(ServerCall& call);
OptionalReply Quit(ServerCall& call);
OptionalReply HelloCommand(ServerCall& call);
OptionalReply Auth(ServerCall& call);
OptionalReply Select(ServerCall& call);
OptionalReply Reset(ServerCall& call);
OptionalReply ReplyOk(ServerCall& call);
OptionalReply WhoAmI(ServerCall& call);
// The handlers of the subcommands of CLIENT, beginning with CLIENT ID (client_commands.cc).
OptionalReply ClientIdentity(ServerCall& call);
OptionalReply ClientGetName(ServerCall& call);
OptionalReply ClientSetName(ServerCall& call);
OptionalReply ClientSetInfo(ServerCall& call);
OptionalReply ClientInfo(ServerCall& call);
OptionalReply ClientList(ServerCall& call);
OptionalReply ClientKill(ServerCall& call);
OptionalReply ClientReply(ServerCall& call);
OptionalReply ClientOnce(ServerCall& call);
OptionalReply ClientToken(ServerCall& call);
OptionalReply ClientNoEvict(ServerCall& call);
OptionalReply ClientNoTouch(ServerCall& call);
OptionalReply ClientUnblock(ServerCall& call);
// The handlers of COMMAND and its subcommands, which describe the supported commands
// (command_commands.cc).
OptionalReply CommandAll(ServerCall& call);
OptionalReply CommandCount(ServerCall& call);
OptionalReply CommandDocs(ServerCall& call);
OptionalReply CommandInfo(ServerCall& call);
OptionalReply CommandList(ServerCall& call);
OptionalReply CommandGetKeys(ServerCall& call);
// The handlers of the subcommands of CONFIG (config_commands.cc).
OptionalReply ConfigGet(ServerCall& call);
OptionalReply ConfigSet(ServerCall& call);
OptionalReply ConfigResetStat(ServerCall& call);
// The handlers of the commands about the server as a whole, such as DBSIZE (keyspace_commands.cc).
OptionalReply DbSize(ServerCall& call);
OptionalReply FlushAll(ServerCall& call);
OptionalReply Wait(ServerCall& call);
OptionalReply Time(ServerCall& call);
OptionalReply ClusterKeySlot(ServerCall& call);
OptionalReply ClusterMyId(ServerCall& call);
OptionalReply ClusterRecover(ServerCall& call);
OptionalReply ClusterInfo(ServerCall& call);
// The handlers of the CLUSTER subcommands that show and change the membership (member_commands.cc).
OptionalReply ClusterChange(ServerCall& call);
OptionalReply ClusterMembers(ServerCall& call);
OptionalReply ClusterPrepare(ServerCall& call);
OptionalReply ClusterDrainSlots(ServerCall& call);
// Formats node ids as "1,2,3".
std::string NodesText(const std::vector<NodeId>& nodes);
// The handlers of the CLUSTER subcommands that show clients which nodes serve which slots
// (cluster_commands.cc).
OptionalReply ClusterNodes(ServerCall& call);
OptionalReply ClusterShards(ServerCall& call);
OptionalReply ClusterSlots(ServerCall& call);
// The handlers of the subcommands of SLOWLOG (slow_log.cc).
OptionalReply SlowLogGet(ServerCall& call);
OptionalReply SlowLogLen(ServerCall& call);
OptionalReply SlowLogReset(ServerCall& call);
// Handles INFO, which reports the node's state and statistics (info.cc).
OptionalReply Info(ServerCall& call);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SERVER_COMMAND_H_
