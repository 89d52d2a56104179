
#include "net/server/server_command.h"

namespace paxosstore::net {

namespace {

constexpr std::string_view kAdmin = "admin noscript loading stale";
constexpr std::string_view kAlways = "noscript loading stale fast allow_busy";
constexpr std::string_view kBeforeAuth = "noscript loading stale fast no_auth allow_busy";
constexpr std::string_view kQuick = "loading stale fast";
constexpr std::string_view kStale = "noscript loading stale";

constexpr std::string_view kConnection = "connection";
constexpr std::string_view kServer = "server";
constexpr std::string_view kTransactions = "transactions";
constexpr std::string_view kScripting = "scripting";
constexpr std::string_view kPubsub = "pubsub";

constexpr ServerCommand kClientCommands[] = {
    {"getname", 2, kStale, kConnection, "2.6.9", "Name of this connection.", ClientGetName},
    {"id", 2, kStale, kConnection, "5.0.0", "Number of this connection.", ClientIdentity},
    {"info", 2, kStale, kConnection, "6.2.0", "One line about this connection.", ClientInfo},
    {"kill", -3, kAdmin, kConnection, "2.4.0", "Closes connections.", ClientKill},
    {"list", -2, kAdmin, kConnection, "2.4.0", "One line about each connection.", ClientList},
    {"no-evict", 3, kAdmin, kConnection, "7.0.0", "Accepted; nothing is evicted.", ClientNoEvict},
    {"no-touch", 3, kStale, kConnection, "7.2.0", "Accepted; no access times are kept.",
     ClientNoTouch},
    {"once", -4, kStale, kConnection, "0.3.0",
     "Identifies the next command on keys, or EXEC, so that it takes effect only once even if it "
     "is retried. Takes a client number, a request number, a token, and AGAIN in a retry.",
     ClientOnce},
    {"reply", 3, kStale, kConnection, "3.2.0", "Turns replies on, off, or off for one command.",
     ClientReply},
    {"setinfo", 4, kStale, kConnection, "7.2.0", "Sets the client library's name or version.",
     ClientSetInfo},
    {"setname", 3, kStale, kConnection, "2.6.9", "Names this connection.", ClientSetName},
    {"token", 2, kStale, kConnection, "0.3.0", "A token for CLIENT ONCE, valid for all keys.",
     ClientToken},
    {"unblock", -3, kAdmin, kConnection, "5.0.0", "Ends a blocking command of another connection.",
     ClientUnblock},
};

constexpr ServerCommand kCommandCommands[] = {
    {"count", 2, kQuick, kServer, "2.8.13", "Number of commands.", CommandCount},
    {"docs", -2, kQuick, kServer, "7.0.0", "Documentation of commands.", CommandDocs},
    {"getkeys", -3, kQuick, kServer, "2.8.13", "The keys of a command line.", CommandGetKeys},
    {"info", -2, kQuick, kServer, "2.8.13", "Arity, flags and key positions of commands.",
     CommandInfo},
    {"list", -2, kQuick, kServer, "7.0.0", "Names of all commands.", CommandList},
};

constexpr ServerCommand kConfigCommands[] = {
    {"get", -3, kAdmin, kServer, "2.0.0", "Settings whose names match.", ConfigGet},
    {"resetstat", 2, kAdmin, kServer, "2.0.0", "Resets the front end's counters.", ConfigResetStat},
    {"set", -4, kAdmin, kServer, "2.0.0", "Changes settings of this node until it restarts.",
     ConfigSet},
};

constexpr ServerCommand kPubsubCommands[] = {
    {"channels", -2, kQuick, kPubsub, "2.8.0",
     "Channels to which clients of this node are subscribed.", PubsubChannels},
    {"numpat", 2, kQuick, kPubsub, "2.8.0", "Number of patterns of this node's clients.",
     PubsubNumpat},
    {"numsub", -2, kQuick, kPubsub, "2.8.0",
     "Number of this node's clients that are subscribed to channels.", PubsubNumsub},
};

constexpr ServerCommand kClusterCommands[] = {
    {"backup", 3, kAdmin, "cluster", "0.3.0",
     "A step of `paxosctl backup`: some objects as commands, and the next cursor.", ClusterBackup},
    {"change", -6, kAdmin, "cluster", "0.3.0",
     "A step of `paxosctl cluster`: a node becomes a member of a shard, or leaves it.",
     ClusterChange},
    {"deliver", 4, kQuick, "cluster", "0.3.0",
     "Publishes to the clients of this node alone. Nodes use it only beside an older program.",
     ClusterDeliver},
    {"dump", 4, kAdmin, "cluster", "0.3.0",
     "A step of `paxosctl backup`: a large object as commands.", ClusterDump},
    {"info", 2, kStale, "cluster", "3.0.0", "State of the cluster as this node sees it.",
     ClusterInfo},
    {"keyslot", 3, kStale, "cluster", "3.0.0", "Hash slot of a key.", ClusterKeySlot},
    {"members", 2, kStale, "cluster", "0.3.0",
     "The members as this node sees them, for `paxosctl cluster`.", ClusterMembers},
    {"myid", 2, kStale, "cluster", "3.0.0", "This node's id.", ClusterMyId},
    {"nodes", 2, kStale, "cluster", "3.0.0",
     "The members in Redis's format; one that cannot serve has no slots.", ClusterNodes},
    {"prepare", 3, kAdmin, "cluster", "0.3.0",
     "A step of `paxosctl cluster`: this node creates an empty replica of a shard.",
     ClusterPrepare},
    {"recover", -2, kAdmin, "cluster", "0.1.0",
     "Forces the recovery of keys that most nodes have lost, from the remaining copies; see "
     "paxosctl recover-keys.",
     ClusterRecover},
    {"shards", 2, kStale, "cluster", "7.0.0",
     "Which nodes hold which slots; a node may be in several shards.", ClusterShards},
    {"slots", 2, kStale, "cluster", "3.0.0",
     "Which nodes hold which slots, for older clients. Each node comes first for an equal part of "
     "the slots.",
     ClusterSlots},
    {"stepback", -3, kAdmin, "cluster", "0.3.0",
     "A step of `paxosctl cluster`: this node forwards the requests of a shard that it is about to "
     "leave.",
     ClusterDrainSlots},
};

constexpr ServerCommand kScriptCommands[] = {
    {"exists", -3, "noscript", kScripting, "2.6.0", "Which scripts this node knows.", ScriptExists},
    {"flush", -2, "noscript", kScripting, "2.6.0", "Clears this node's script cache.", ScriptFlush},
    {"kill", 2, "noscript", kScripting, "2.6.0", "Nothing to do: scripts end by themselves.",
     ScriptKill},
    {"load", 3, kStale, kScripting, "2.6.0", "Loads a script into this node's script cache.",
     ScriptLoad},
};

constexpr ServerCommand kAclCommands[] = {
    {"whoami", 2, kStale, kServer, "6.0.0", "The user of this connection.", WhoAmI},
};

constexpr ServerCommand kDebugCommands[] = {
    {"log", 3, kAdmin, kServer, "7.0.0", "Writes a line to this node's log.", DebugLog},
};

constexpr ServerCommand kSlowLogCommands[] = {
    {"get", -2, kAdmin, kServer, "2.2.12",
     "The latest slow commands, with the time that consensus took.", SlowLogGet},
    {"len", 2, kAdmin, kServer, "2.2.12", "Number of entries in the slow log.", SlowLogLen},
    {"reset", 2, kAdmin, kServer, "2.2.12", "Forgets them.", SlowLogReset},
};

constexpr ServerCommand kFunctionCommands[] = {
    {"flush", -2, "noscript", kScripting, "7.0.0", "Accepted; there are no functions.", ReplyOk},
};

constexpr ServerCommand kCommands[] = {
    {"acl", -2, "", kServer, "6.0.0", "Commands about users.", nullptr, kAclCommands},
    {"auth",
     -2,
     kBeforeAuth,
     kConnection,
     "1.0.0",
     "Authenticates the connection, if the configuration has users.",
     Auth,
     {},
     true},
    {"client", -2, "", kConnection, "2.4.0", "Commands about connections.", nullptr,
     kClientCommands},
    {"cluster", -2, "", "cluster", "3.0.0", "Commands about the cluster.", nullptr,
     kClusterCommands},
    {"command", -1, kQuick, kServer, "2.8.13", "Details of all commands.", CommandAll,
     kCommandCommands},
    {"config", -2, "", kServer, "2.0.0", "Commands about settings.", nullptr, kConfigCommands},
    {"debug", -2, "", kServer, "1.0.0", "Commands for debugging.", nullptr, kDebugCommands},
    {"dbsize",
     1,
     "readonly fast",
     kServer,
     "1.0.0",
     "Number of keys that the nodes know of; not a linearizable read.",
     DbSize,
     {},
     true},
    {"discard", 1, kAlways, kTransactions, "2.0.0", "Discards a transaction.", Discard, {}, true},
    {"echo", 2, kQuick, kConnection, "1.0.0", "Returns its argument.", Echo},
    {"exec",
     1,
     kAlways,
     kTransactions,
     "1.2.0",
     "Executes all commands since MULTI atomically, if no watched key has changed.",
     Exec,
     {},
     true},
    {"flushall",
     -1,
     "write",
     kServer,
     "1.0.0",
     "Removes all keys, one object after the other: not a snapshot.",
     FlushAll,
     {},
     true},
    {"flushdb", -1, "write", kServer, "1.0.0", "The same as FLUSHALL.", FlushAll, {}, true},
    {"function", -2, "", kScripting, "7.0.0", "Commands about functions.", nullptr,
     kFunctionCommands},
    {"hello",
     -1,
     kBeforeAuth,
     kConnection,
     "6.0.0",
     "Chooses the protocol version, and optionally authenticates.",
     HelloCommand,
     {},
     true},
    {"hscan",
     -3,
     "readonly",
     "hash",
     "2.8.0",
     "Some fields with their values, and the next cursor. Each call reads the whole hash.",
     HashScan,
     {},
     true,
     1},
    {"info", -1, "loading stale", kServer, "1.0.0", "State and counters of this node.", Info},
    {"keys",
     2,
     "readonly",
     "generic",
     "1.0.0",
     "All keys that match a pattern; no snapshot.",
     Keys,
     {},
     true},
    {"monitor", 1, kAdmin, kServer, "1.0.0", "Shows every command that comes to this node.",
     Monitor},
    {"multi", 1, kAlways, kTransactions, "1.2.0", "Begins a transaction on keys with one tag.",
     Multi},
    {"ping", -1, "fast", kConnection, "1.0.0", "Answers PONG, or its argument.", Ping},
    {"psubscribe",
     -2,
     kAlways,
     kPubsub,
     "2.0.0",
     "Subscribes to the channels that match patterns.",
     PatternSubscribe,
     {},
     true},
    {"publish",
     3,
     kQuick,
     kPubsub,
     "2.0.0",
     "Sends a message to the subscribers at all nodes, after the connection's earlier commands. "
     "Returns the number of those at this node.",
     Publish,
     {},
     true},
    {"pubsub", -2, "", kPubsub, "2.8.0", "Commands about channels.", nullptr, kPubsubCommands},
    {"punsubscribe",
     -1,
     kAlways,
     kPubsub,
     "2.0.0",
     "Unsubscribes from these patterns, or from all.",
     PatternUnsubscribe,
     {},
     true},
    {"quit", -1, kBeforeAuth, kConnection, "1.0.0", "Closes the connection.", Quit},
    {"randomkey",
     1,
     "readonly",
     "generic",
     "1.0.0",
     "A random key. Every key can be returned, but not with equal probability.",
     RandomKey,
     {},
     true},
    {"readonly", 1, kQuick, "cluster", "3.0.0", "Accepted; every node serves reads.", ReplyOk},
    {"readwrite", 1, kQuick, "cluster", "3.0.0", "Accepted; every node serves writes.", ReplyOk},
    {"reset",
     1,
     kBeforeAuth,
     kConnection,
     "6.2.0",
     "Resets the state of this connection.",
     Reset,
     {},
     true},
    {"scan", -2, "readonly", "generic", "2.8.0", "Some keys, and the next cursor.", Scan, {}, true},
    {"script", -2, "", kScripting, "2.6.0", "Commands about Lua scripts.", nullptr,
     kScriptCommands},
    {"select", 2, kQuick, kConnection, "1.0.0", "Accepts database 0, the only one.", Select},
    {"slowlog", -2, "", kServer, "2.2.12", "Commands about the slow log.", nullptr,
     kSlowLogCommands},
    {"subscribe", -2, kAlways, kPubsub, "2.0.0", "Subscribes to channels.", Subscribe, {}, true},
    {"time", 1, kQuick, kServer, "2.6.0", "This node's wall clock.", Time},
    {"unsubscribe",
     -1,
     kAlways,
     kPubsub,
     "2.0.0",
     "Unsubscribes from these channels, or from all.",
     Unsubscribe,
     {},
     true},
    {"unwatch", 1, kAlways, kTransactions, "2.2.0", "Stops watching all keys.", Unwatch, {}, true},
    {"wait",
     3,
     "noscript",
     "generic",
     "3.0.0",
     "Other replicas known to hold the last write; answers at once.",
     Wait,
     {},
     true},
    {"watch",
     -2,
     kAlways,
     kTransactions,
     "2.2.0",
     "EXEC will do nothing if these keys have changed until then.",
     Watch,
     {},
     false,
     -1},
};

}  // namespace

std::span<const ServerCommand> AllServerCommands() { return kCommands; }

}  // namespace paxosstore::net
