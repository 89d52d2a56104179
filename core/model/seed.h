// Handles the arguments SEED n at the end of a command that picks at random (SPOP, SRANDMEMBER).
//
// An evaluation depends only on the command and the state. So the node that submits such a command
// adds these arguments, unless the client did. Then the history of a run contains all that the
// checker needs, and a client can repeat a choice. All arguments of a script belong to the client,
// so its seed is in Command::seed instead.
#ifndef PAXOSSTORE_CORE_MODEL_SEED_H_
#define PAXOSSTORE_CORE_MODEL_SEED_H_

#include <cstdint>
#include <span>
#include <string>

#include "core/model/command.h"

namespace paxosstore::model {

struct SeededArgs {
  std::span<const std::string> args;  // the command's arguments without the trailing "SEED n"
  uint64_t seed = 0;
};
// Separates a trailing "SEED n" from the command's other arguments. Without one, the seed is 0.
SeededArgs SplitSeed(const Command& command);

// Returns whether the command is a script or makes random choices, and has no random seed yet.
bool NeedsSeed(const Command& command);
void AddSeed(Command& command, uint64_t seed);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SEED_H_
