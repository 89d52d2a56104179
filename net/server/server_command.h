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
  const std::vector<std::string>& argv;  // the name of the command first
};

// A handler returns nullopt if the reply comes later (ServerClient::Defer) or never (CLIENT REPLY
// OFF).
using ServerHandler = std::optional<model::Reply> (*)(ServerCall& call);

struct ServerCommand {
  std::string_view name;  // lower case
  // The number of arguments, including the names of the command and the subcommand. A negative
  // value -N means at least N.
  int arity;
  std::string_view flags;  // as COMMAND INFO shows them, separated by spaces
  std::string_view group;
  std::string_view since;
  std::string_view summary;
  ServerHandler handler;  // null for a command that only has subcommands
  std::span<const ServerCommand> subcommands = {};
  // A barrier starts only when all earlier commands of its connection have been answered, and later
  // commands start only after its own reply. Commands on more than one object need this.
  bool barrier = false;
};

// Looks up a command by name, ignoring case. Returns null if there is none.
const ServerCommand* FindServerCommand(std::string_view name);
std::span<const ServerCommand> AllServerCommands();

// Checks the number of arguments, finds the subcommand and runs it.
std::optional<model::Reply> RunServerCommand(const ServerCommand& command, ServerCall& call);

// Whether the command in `argv` is a barrier on this connection now.
bool IsBarrier(const ServerCommand& command, const std::vector<std::string>& argv,
               const Session& session);

// Whether `argc` arguments satisfy `arity`, by the rules of Redis (see ServerCommand::arity).
bool ArityFits(int arity, size_t argc);
// Compares two strings, ignoring the case of ASCII letters.
bool SameWord(std::string_view a, std::string_view b);
// Parses a decimal integer. Returns nullopt if `text` contains anything else.
std::optional<int64_t> ParseInteger(std::string_view text);

// The handlers, grouped by file.
using OptionalReply = std::optional<model::Reply>;
// transaction_commands.cc
OptionalReply Multi(ServerCall& call);
OptionalReply Exec(ServerCall& call);
OptionalReply Discard(ServerCall& call);
OptionalReply Watch(ServerCall& call);
OptionalReply Unwatch(ServerCall& call);
// channel_commands.cc
OptionalReply Subscribe(ServerCall& call);
OptionalReply Unsubscribe(ServerCall& call);
OptionalReply PatternSubscribe(ServerCall& call);
OptionalReply PatternUnsubscribe(ServerCall& call);
OptionalReply Publish(ServerCall& call);
OptionalReply PubsubChannels(ServerCall& call);
OptionalReply PubsubNumpat(ServerCall& call);
OptionalReply PubsubNumsub(ServerCall& call);
OptionalReply ClusterDeliver(ServerCall& call);
// monitoring.cc
OptionalReply Monitor(ServerCall& call);
OptionalReply DebugLog(ServerCall& call);
void StopMonitoring(ServerCore& core, uint64_t client);
void NotifyMonitors(ServerCore& core, ServerClient& from, const std::vector<std::string>& argv);
// script_commands.cc
OptionalReply ScriptExists(ServerCall& call);
OptionalReply ScriptFlush(ServerCall& call);
OptionalReply ScriptKill(ServerCall& call);
OptionalReply ScriptLoad(ServerCall& call);
// key_commands.cc
OptionalReply Keys(ServerCall& call);
OptionalReply RandomKey(ServerCall& call);
OptionalReply Scan(ServerCall& call);
OptionalReply HashScan(ServerCall& call);
// backup_commands.cc
OptionalReply ClusterBackup(ServerCall& call);
OptionalReply ClusterDump(ServerCall& call);
// connection_commands.cc
OptionalReply Ping(ServerCall& call);
OptionalReply Echo(ServerCall& call);
OptionalReply Quit(ServerCall& call);
OptionalReply HelloCommand(ServerCall& call);
OptionalReply Auth(ServerCall& call);
OptionalReply Select(ServerCall& call);
OptionalReply Reset(ServerCall& call);
OptionalReply ReplyOk(ServerCall& call);
OptionalReply WhoAmI(ServerCall& call);
// client_commands.cc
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
// command_commands.cc
OptionalReply CommandAll(ServerCall& call);
OptionalReply CommandCount(ServerCall& call);
OptionalReply CommandDocs(ServerCall& call);
OptionalReply CommandInfo(ServerCall& call);
OptionalReply CommandList(ServerCall& call);
OptionalReply CommandGetKeys(ServerCall& call);
// config_commands.cc
OptionalReply ConfigGet(ServerCall& call);
OptionalReply ConfigSet(ServerCall& call);
OptionalReply ConfigResetStat(ServerCall& call);
// keyspace_commands.cc
OptionalReply DbSize(ServerCall& call);
OptionalReply FlushAll(ServerCall& call);
OptionalReply Wait(ServerCall& call);
OptionalReply Time(ServerCall& call);
OptionalReply ClusterKeySlot(ServerCall& call);
OptionalReply ClusterMyId(ServerCall& call);
OptionalReply ClusterRecover(ServerCall& call);
OptionalReply ClusterInfo(ServerCall& call);
// member_commands.cc
OptionalReply ClusterChange(ServerCall& call);
OptionalReply ClusterMembers(ServerCall& call);
OptionalReply ClusterPrepare(ServerCall& call);
OptionalReply ClusterStepBack(ServerCall& call);
// Formats node ids as "1,2,3".
std::string NodesText(const std::vector<NodeId>& nodes);
// cluster_commands.cc
OptionalReply ClusterNodes(ServerCall& call);
OptionalReply ClusterShards(ServerCall& call);
OptionalReply ClusterSlots(ServerCall& call);
// slow_log.cc
OptionalReply SlowLogGet(ServerCall& call);
OptionalReply SlowLogLen(ServerCall& call);
OptionalReply SlowLogReset(ServerCall& call);
// info.cc
OptionalReply Info(ServerCall& call);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SERVER_COMMAND_H_
