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

struct Call {
  ServerCore& core;
  Client& client;
  const std::vector<std::string>& argv;  // the name of the command first
};

// A handler returns nullopt if the reply comes later (Client::Defer) or never (CLIENT REPLY OFF).
using ServerHandler = std::optional<model::Reply> (*)(Call& call);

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
std::optional<model::Reply> RunServerCommand(const ServerCommand& command, Call& call);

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
OptionalReply Multi(Call& call);
OptionalReply Exec(Call& call);
OptionalReply Discard(Call& call);
OptionalReply Watch(Call& call);
OptionalReply Unwatch(Call& call);
// channel_commands.cc
OptionalReply Subscribe(Call& call);
OptionalReply Unsubscribe(Call& call);
OptionalReply PatternSubscribe(Call& call);
OptionalReply PatternUnsubscribe(Call& call);
OptionalReply Publish(Call& call);
OptionalReply PubsubChannels(Call& call);
OptionalReply PubsubNumpat(Call& call);
OptionalReply PubsubNumsub(Call& call);
OptionalReply ClusterDeliver(Call& call);
// monitoring.cc
OptionalReply Monitor(Call& call);
OptionalReply DebugLog(Call& call);
void StopMonitoring(ServerCore& core, uint64_t client);
void NotifyMonitors(ServerCore& core, Client& from, const std::vector<std::string>& argv);
// script_commands.cc
OptionalReply ScriptExists(Call& call);
OptionalReply ScriptFlush(Call& call);
OptionalReply ScriptKill(Call& call);
OptionalReply ScriptLoad(Call& call);
// key_commands.cc
OptionalReply Keys(Call& call);
OptionalReply RandomKey(Call& call);
OptionalReply Scan(Call& call);
OptionalReply HashScan(Call& call);
// backup_commands.cc
OptionalReply ClusterBackup(Call& call);
OptionalReply ClusterDump(Call& call);
// connection_commands.cc
OptionalReply Ping(Call& call);
OptionalReply Echo(Call& call);
OptionalReply Quit(Call& call);
OptionalReply HelloCommand(Call& call);
OptionalReply Auth(Call& call);
OptionalReply Select(Call& call);
OptionalReply Reset(Call& call);
OptionalReply ReplyOk(Call& call);
OptionalReply WhoAmI(Call& call);
// client_commands.cc
OptionalReply ClientIdentity(Call& call);
OptionalReply ClientGetName(Call& call);
OptionalReply ClientSetName(Call& call);
OptionalReply ClientSetInfo(Call& call);
OptionalReply ClientInfo(Call& call);
OptionalReply ClientList(Call& call);
OptionalReply ClientKill(Call& call);
OptionalReply ClientReply(Call& call);
OptionalReply ClientOnce(Call& call);
OptionalReply ClientToken(Call& call);
OptionalReply ClientNoEvict(Call& call);
OptionalReply ClientNoTouch(Call& call);
OptionalReply ClientUnblock(Call& call);
// command_commands.cc
OptionalReply CommandAll(Call& call);
OptionalReply CommandCount(Call& call);
OptionalReply CommandDocs(Call& call);
OptionalReply CommandInfo(Call& call);
OptionalReply CommandList(Call& call);
OptionalReply CommandGetKeys(Call& call);
// config_commands.cc
OptionalReply ConfigGet(Call& call);
OptionalReply ConfigSet(Call& call);
OptionalReply ConfigResetStat(Call& call);
// keyspace_commands.cc
OptionalReply DbSize(Call& call);
OptionalReply FlushAll(Call& call);
OptionalReply Wait(Call& call);
OptionalReply Time(Call& call);
OptionalReply ClusterKeySlot(Call& call);
OptionalReply ClusterMyId(Call& call);
OptionalReply ClusterRecover(Call& call);
OptionalReply ClusterInfo(Call& call);
// member_commands.cc
OptionalReply ClusterChange(Call& call);
OptionalReply ClusterMembers(Call& call);
OptionalReply ClusterPrepare(Call& call);
OptionalReply ClusterStepBack(Call& call);
// Formats node ids as "1,2,3".
std::string NodesText(const std::vector<NodeId>& nodes);
// cluster_commands.cc
OptionalReply ClusterNodes(Call& call);
OptionalReply ClusterShards(Call& call);
OptionalReply ClusterSlots(Call& call);
// slow_log.cc
OptionalReply SlowLogGet(Call& call);
OptionalReply SlowLogLen(Call& call);
OptionalReply SlowLogReset(Call& call);
// info.cc
OptionalReply Info(Call& call);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SERVER_COMMAND_H_
