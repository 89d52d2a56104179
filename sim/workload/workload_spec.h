// What the simulated clients do.
#ifndef PAXOSSTORE_SIM_WORKLOAD_WORKLOAD_SPEC_H_
#define PAXOSSTORE_SIM_WORKLOAD_WORKLOAD_SPEC_H_

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "core/model/command.h"
#include "core/model/object_state.h"
#include "core/runtime/time.h"
#include "sim/sim_random.h"

namespace paxosstore::sim {

// A command and its weight among those of its type.
struct CommandWeight {
  std::string command;  // as NameOf tells it (sim/workload/commands/forms.h)
  uint32_t weight = 1;
  friend bool operator==(const CommandWeight&, const CommandWeight&) = default;
};

// How many of ten keys hold something else than a string, by model::KeyType.
using TypesOfTen = std::array<uint32_t, model::kKeyTypes>;

// One operation of a script. It starts at `at`, or when the client's previous operation has ended,
// if that is later. `number` identifies the random choices about it (sim/decisions.h). It must be
// greater than that of the client's previous operation.
struct ScriptedOperation {
  uint32_t client = 1;
  uint64_t number = 1;
  Instant at;
  uint32_t object = 0;
  std::vector<model::Command> commands;
  NodeId node;  // the first node that the client asks; 0: drawn
};

struct WorkloadSpec {
  uint32_t clients = 5;
  uint32_t objects = 8;
  // Of ten objects, how many have several keys under one tag. Requests on these may have two
  // commands.
  uint32_t tagged_of_ten = 2;
  // The chance that an operation uses object 0 instead of a drawn one.
  Ratio hot{1, 4};
  // True: object number i (from 1) is drawn in proportion to 1/i. False: uniformly.
  bool zipf = false;
  // If not 0, the objects get names that put them into only this many hash slots.
  uint32_t slots = 0;
  TypesOfTen of_ten = {};
  // The chance of a command for another type than the intended type of the key. A SET may change
  // the type.
  Ratio wrong_type{1, 100};
  // If it names commands of a type, these are all that is sent to its keys.
  std::vector<CommandWeight> mix;
  Duration think = Milliseconds(20);  // mean pause between a client's operations
  // The chance that an operation goes to the node of the client's last success. Otherwise it goes
  // to any node.
  Ratio sticky{1, 2};
  LatencyModel latency{Microseconds(100), Microseconds(200), {}, {}};  // client to node, and back
  Ratio loss;                                                          // of requests and answers
  Duration attempt_timeout = Milliseconds(800);  // then the next attempt starts, at another replica
  uint32_t attempts_max = 6;                     // then the result is unknown, or not done
  Ratio abandon{1, 20};                          // the chance to give up after a time-out
  // The chance that a request has no id, like those of Redis clients. Nobody can recognise a
  // repetition, so it is sent once.
  Ratio nameless;
  // Requests are named as with CLIENT ONCE: all attempts carry the token of the client's last
  // answer, and no version. A client that has not got a token yet uses versions.
  bool once = false;
  // If not empty, this is the script with the operations of all clients, in order of time. Nothing
  // else is drawn.
  std::vector<ScriptedOperation> script;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_WORKLOAD_WORKLOAD_SPEC_H_
