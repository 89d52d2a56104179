// What the simulated clients do.
#ifndef PAXOSSTORE_SIM_STORE_WORKLOAD_WORKLOAD_SPEC_H_
#define PAXOSSTORE_SIM_STORE_WORKLOAD_WORKLOAD_SPEC_H_

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/command.h"
#include "core/model/object_state.h"
#include "core/runtime/time.h"
#include "sim/kernel/sim_random.h"
#include "sim/store/workload/commands/sizes.h"

namespace paxosstore::sim {

// A command and its weight among those of its type.
struct CommandWeight {
  std::string command;  // the name that NameOf returns (sim/store/workload/commands/forms.h)
  uint32_t weight = 1;
  friend bool operator==(const CommandWeight&, const CommandWeight&) = default;
};

// For each model::KeyType other than string, how many out of ten keys have that type.
using TypesOfTen = std::array<uint32_t, model::kKeyTypes>;

// How a client uses the interface of a shard. The history always has the commands of the operation.
// For some kinds the request has other commands with the same meaning (internal_commands.h).
enum class OperationKind : uint8_t {
  kPlain,
  // WATCH of one key. The only command is a read of that key.
  kWatch,
  // EXEC. The first command repeats the read of the client's previous operation, a kWatch. Without
  // such an operation, the commands are sent unconditionally.
  kExec,
  // A request without an id that does not wait for the client's previous operation, if that one is
  // also pipelined and has the same object. The two then share a connection.
  kPipelined,
  // A blocking command without an id, which the client cancels after a drawn time.
  kLongWait,
  // A walk over all objects of the object's shard. It has no commands and is not in the history.
  kList,
  // The step of KEYS for one object. The commands are a TYPE for each of its keys.
  kKeys,
  // The step of FLUSHALL for one object. The only command is a DEL of all its keys.
  kClear,
  // A write with a token from the far future, which the store must reject.
  kFutureToken,
};
// The names of the kinds in scenario files.
inline constexpr std::array<std::string_view, 9> kOperationKindNames = {
    "plain", "watch", "exec", "pipelined", "long wait", "list", "keys", "clear", "future token"};

// One operation of a script. It starts at `at`, or when the client's previous operation has ended,
// if that is later. `number` identifies the random choices about it (sim/kernel/decisions.h). It
// must be greater than that of the client's previous operation.
struct ScriptedOperation {
  uint32_t client = 1;
  uint64_t number = 1;
  Instant at;
  uint32_t object = 0;
  std::vector<model::Command> commands;
  NodeId node;  // the first node that the client asks; 0: drawn
  OperationKind kind = OperationKind::kPlain;
};

// The chances that a client does something other than a plain operation next. In the calm phase,
// and in runs with guests, all operations are plain.
struct InterfaceUse {
  Ratio transactions;  // WATCH, and then EXEC
  Ratio pipelines;     // several requests on one connection
  Ratio long_waits;    // Only every second client does this, so that the others can wake it.
  Ratio listings;      // KEYS or FLUSHALL on one shard
  Ratio flushes;       // the share of FLUSHALL among the listings
  Ratio future_tokens;
};

// Faults between clients and nodes, in addition to WorkloadSpec::loss. They end in the calm phase.
struct ClientLinkFaults {
  // The chance that the link between one client and one node is bad for a quarter of a second: it
  // blocks one or both directions, loses half of the messages, or delays them.
  Ratio bad;
  // The chance that a request with an id arrives a second time.
  Ratio duplicate;
  // The maximum delay of a message on a bad link, and of a duplicate.
  Duration delay_max = Seconds(2);
};

struct WorkloadSpec {
  uint32_t clients = 5;
  uint32_t objects = 8;
  // This many out of ten objects have several keys under one tag. Requests on these objects may
  // have two commands.
  uint32_t tagged_of_ten = 2;
  // The chance that an operation uses object 0 instead of a drawn one.
  Ratio hot{1, 4};
  // If true, object number i (from 1) is drawn in proportion to 1/i. Otherwise objects are drawn
  // uniformly.
  bool zipf = false;
  // If not 0, the objects get names that put them into only this many hash slots.
  uint32_t slots = 0;
  TypesOfTen of_ten = {};
  // The chance of a command for another type than the intended type of the key. A SET may change
  // the type.
  Ratio wrong_type{1, 100};
  // If the mix names commands of a type, keys of that type get only those commands.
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
  // After this time without an answer, the next attempt starts at another replica.
  Duration attempt_timeout = Milliseconds(800);
  // After this many attempts, the operation ends as unknown or as not done.
  uint32_t attempts_max = 6;
  Ratio abandon{1, 20};  // the chance to give up after a time-out
  // The chance that a request has no id, like those of Redis clients. The store cannot recognise a
  // retry of such a request, so it is sent only once.
  Ratio nameless = {};
  // If true, requests are identified as with CLIENT ONCE: all attempts carry the token of the
  // client's last answer, and no version. A client that has not got a token yet uses versions.
  bool once = false;
  // If true, clients send each request once, and wait for as long as the node works on it. A retry
  // at another node could hide a stall, because it makes that node finish the pending entry.
  bool patient = false;
  // If not 0, this many clients only read, and avoid node 1. The other clients send all their
  // operations to node 1 first, so the readers never see the objects at rest.
  uint32_t readers = 0;
  // The names of all objects begin with the same prefix of this many bytes.
  uint32_t name_prefix = 0;
  InterfaceUse use = {};
  ClientLinkFaults links = {};
  // If not empty, this is the script with the operations of all clients, in order of time. Nothing
  // else is drawn.
  std::vector<ScriptedOperation> script = {};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORKLOAD_WORKLOAD_SPEC_H_
