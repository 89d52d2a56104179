// The description of a workload: what the simulated clients send, and how they time out and retry.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_WORKLOAD_SPEC_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_WORKLOAD_SPEC_H_

#include <paxsim/sim_random.h>

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/command.h"
#include "core/model/object_state.h"
#include "core/runtime/runtime.h"
#include "sim/store/clients/workload/commands/sizes.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

// A command and its relative probability among the commands for the same data type.
struct CommandWeight {
  // The name of a command form, such as "set" or "set/px" (commands/data.grammar).
  std::string command;
  uint32_t weight = 1;
  friend bool operator==(const CommandWeight&, const CommandWeight&) = default;
};

// For each model::KeyType other than string, how many out of ten keys have that type. The remaining
// keys are strings.
using TypesOfTen = std::array<uint32_t, model::kKeyTypes>;

// The way in which a client submits an operation to a shard. The history always records the
// operation's Redis commands; for some kinds the request carries equivalent internal commands
// instead (shard_call.cc).
enum class OperationKind : uint8_t {
  kPlain,
  // A WATCH of one key. The operation's only command is a read of that key.
  kWatch,
  // An EXEC, which takes effect only if the watched key is unchanged. Its first command repeats the
  // read of the client's previous operation, a kWatch. Without such an operation, the commands are
  // sent unconditionally.
  kExec,
  // A pipelined request, which has no request id. If the client's previous operation is also
  // pipelined and uses the same object, this one is sent on the same connection without waiting.
  kPipelined,
  // A blocking command without a request id, which the client cancels after a random time.
  kLongWait,
  // A scan that lists all objects in the shard of the operation's object. It has no commands and is
  // not recorded in the history.
  kList,
  // The part of a KEYS command that lists the keys of one object. The history records it as one
  // TYPE for each key.
  kKeys,
  // The part of a FLUSHALL that clears one object. The history records it as a DEL of all its keys.
  kClear,
  // A write whose retry token (a timestamp) lies in the far future. The store must reject it.
  kFutureToken,

  // Only the RESP clients of whole nodes (sim/store/clients) have the next kinds. These have
  // no commands, use keys of their own, and draw their details by the operation's number.
  kCount,           // a conversation with deep pipelines of INCR and GET on one key
  kSplit,           // an MSET or DEL on several objects, followed by MGET and EXISTS
  kJob,             // a push to a job queue, or a blocking pop from it
  kBlock,           // a blocking command without a timeout, which CLIENT UNBLOCK ends
  kPublish,         // a subscription at one node, and messages to it from any node
  kScripts,         // scripts that return the time and random numbers
  kRoute,           // a CLUSTER SLOTS, by which the client may route later requests
  kServerCommands,  // a random conversation (resp/conversation.cc)
  kLogin,           // a conversation with logins, or a flood of connections
  kGarbage,         // a conversation that ends with bytes that are not valid RESP
  kSlowReader,      // requests for large replies that the client does not read

  // One call of the function `step` of WorkloadSpec::lua, at either level. It has no commands, and
  // may make any number of plain requests.
  kLua,
};
// The name of each OperationKind in scenario files, in the order of the enum.
inline constexpr std::array<std::string_view, 21> kOperationKindNames = {
    "plain",   "watch",       "exec",         "pipelined", "long wait",       "list",
    "keys",    "clear",       "future token", "count",     "split",           "job",
    "block",   "publish",     "scripts",      "route",     "server commands", "login",
    "garbage", "slow reader", "lua"};

// Returns true if only RESP clients can run an operation of this kind. Other clients skip it.
constexpr bool NeedsResp(OperationKind kind) {
  return kind >= OperationKind::kCount && kind != OperationKind::kLua;
}
// Returns true if an operation of this kind has ScriptedOperation::commands.
constexpr bool HasCommands(OperationKind kind) {
  return kind != OperationKind::kList && kind < OperationKind::kCount;
}

// One client operation, fixed in advance by a script or a plan. It starts at `at`, or when the
// client's previous operation has ended, if that is later. `number` keys the random choices about
// it (paxsim/decisions.h), and must be greater than that of the client's previous
// operation.
struct ScriptedOperation {
  uint32_t client = 1;
  uint64_t number = 1;
  Instant at;
  uint32_t object = 0;
  std::vector<model::Command> commands;
  NodeId node;  // the node that gets the first attempt; 0 means a random node
  OperationKind kind = OperationKind::kPlain;
  // If not empty, a plain operation must have one of these outcomes (expected_answer.h).
  std::vector<std::string> expect = {};
};

// A program that clients run instead of drawing their operations (lua_clients.h).
struct LuaSpec {
  std::string program;   // the source text; empty if there is no program
  std::string file;      // the name of the source in messages; may be empty
  uint32_t clients = 0;  // Only the clients up to this number run the program; 0 means all.
};

// The probabilities with which a client's next operation is of a special kind instead of kPlain.
// After faults have ended, and in runs where other builds (guests) run nodes, all operations are
// plain.
struct InterfaceUse {
  Ratio transactions;  // the chance of a WATCH followed by an EXEC
  Ratio pipelines;     // the chance of several pipelined requests on one connection
  // The chance of a long blocking command. Only clients with even numbers block like this, so that
  // the others can wake them.
  Ratio long_waits;
  Ratio listings;  // the chance of a KEYS or FLUSHALL on one shard
  Ratio flushes;   // the chance that a listing is a FLUSHALL rather than a KEYS
  // The chance that a write is sent as an OperationKind::kFutureToken.
  Ratio future_tokens;
};

// Faults between clients and nodes, in addition to WorkloadSpec::loss. They end when the run's
// fault phase ends.
struct ClientLinkFaults {
  // The chance that the link between one client and one node is bad for a quarter of a second: it
  // blocks one or both directions, loses half of the messages, or delays them.
  Ratio bad;
  // The chance that a request with an id arrives a second time.
  Ratio duplicate;
  // The maximum delay of a message on a bad link, and of a duplicate.
  Duration delay_max = Seconds(2);
};

// What the RESP clients of whole nodes do (sim/store/clients). Other clients ignore it. RESP
// clients also follow `transactions`, `pipelines` and `listings` of InterfaceUse.
struct RespUse {
  Ratio resp2;  // the chance that a connection speaks RESP2 instead of RESP3

  // The chances that the requests which a client sends together are sent in this way.
  Ratio inline_commands;  // the chance that a command is sent as a line of text
  Ratio split_bytes;      // in up to nine pieces, with pauses
  Ratio late_reads;       // The client reads no reply for up to 400 ms.
  Ratio hangups;          // The client closes, half-closes or resets the connection at some byte.

  // The chances that a client's next operation has one of the kinds from OperationKind::kCount on,
  // in their order.
  Ratio counts, split_commands, jobs, blocks, messages, scripts, routes, server_commands, logins,
      garbage, slow_readers;
  Ratio bursts;  // the chance that an OperationKind::kPublish sends 5 MiB
  // The chances that an OperationKind::kPublish checks the counts of subscribers, and that it
  // otherwise uses a shard channel.
  Ratio subscriber_counts, shard_channels;
};

struct WorkloadSpec {
  uint32_t clients = 5;
  uint32_t objects = 8;
  // This many out of ten objects have several keys that share a {tag}. A request on such an object
  // may have two commands.
  uint32_t tagged_of_ten = 2;
  // The chance that an operation uses the hot object, number 0, instead of a random one.
  Ratio hot{1, 4};
  // If true, object number i (from 1) is drawn in proportion to 1/i. Otherwise objects are drawn
  // uniformly.
  bool zipf = false;
  // If not 0, the objects get names that put them into only this many hash slots.
  uint32_t slots = 0;
  // How many out of ten keys have each data type. By default all keys are strings.
  TypesOfTen of_ten = {};
  // The chance that a command is meant for another data type than its key's. Such a command usually
  // fails with WRONGTYPE, but a SET changes the type of the key.
  Ratio wrong_type{1, 100};
  // The chance that a command has boundary values or mistakes in its arguments.
  Ratio unusual_arguments = {};
  // If not 0, each request on an object with a {tag} is a transaction of up to about this many
  // commands, some of which are edited at random (commands/edits.h).
  uint32_t transaction_length = 0;
  // The commands to send, with their weights. If this list names any command for a data type, keys
  // of that type get only the named commands; other types use their default weights.
  std::vector<CommandWeight> mix = {};
  Sizes sizes = {};
  // If true, every key is read once more after the replicas have converged, so that no wrong state
  // goes unnoticed.
  bool final_reads = false;
  Duration think = Milliseconds(20);  // mean pause between a client's operations
  // The chance that an operation goes to the node of the client's last success. Otherwise it goes
  // to any node.
  Ratio sticky{1, 2};
  // The latency between a client and a node, in each direction.
  LatencyModel latency{Microseconds(100), Microseconds(200), {}, {}};
  Ratio loss = {};  // the chance that a request or an answer is lost
  // The timeout of one attempt. After it the client retries at another node, or gives up.
  Duration attempt_timeout = Milliseconds(800);
  // The maximum number of attempts of one operation. After them the operation ends as unknown or as
  // not done.
  uint32_t attempts_max = 6;
  // The chance that a client gives up an operation, instead of retrying, after a timeout.
  Ratio abandon{1, 20};
  // The chance that a request has no id, like those of Redis clients. The store cannot recognise a
  // retry of such a request, so it is sent only once.
  Ratio nameless = {};
  // If true, the store recognizes retries by a token, as with the command CLIENT ONCE: all attempts
  // carry the token (a timestamp) from the client's last answer. Otherwise, and until a client has
  // a token, requests carry the newest version of the object that the client has seen.
  bool once = false;
  // If true, clients send each request once, and wait without a timeout while the node works on it.
  // This exposes stalls that a retry would hide by making another node finish the pending entry.
  bool patient = false;
  // The number of clients that only read, at nodes other than node 1. If it is not 0, the other
  // clients send all their operations to node 1 first, so that reads always race with writes.
  uint32_t readers = 0;
  // The names of all objects begin with the same prefix of this many bytes.
  uint32_t name_prefix = 0;
  // If not 0, object i has node 1 + i % home_nodes as its home, and `sticky` is the chance that an
  // operation goes there. So a node writes the same objects again and again, on the fast path.
  uint32_t home_nodes = 0;
  // If not zero, requests reach the shards only at multiples of this time, and so form wide
  // bundles. RESP clients ignore this, and form wide bundles by their pipelines.
  Duration wave_every = {};
  // The most operations in one pipeline of a RESP client.
  uint32_t pipeline_max = 6;
  InterfaceUse use = {};
  ClientLinkFaults links = {};
  RespUse resp = {};
  // If not empty, the clients issue exactly these operations instead of random ones. The list is
  // ordered by time.
  std::vector<ScriptedOperation> script = {};
  // The keys that the user has named. Their objects follow the `objects` generated ones, and get no
  // random operations.
  std::vector<std::string> keys = {};
  LuaSpec lua = {};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_WORKLOAD_SPEC_H_
