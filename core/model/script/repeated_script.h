// Lets a request contain the source of a script only once. Job libraries call one script of 25 kB
// thousands of times in a transaction.
//
// A repeated script is an internal command with the arguments of EVAL. In place of the source it
// has the decimal distance back to the command of the same request that has the source.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_REPEATED_SCRIPT_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_REPEATED_SCRIPT_H_

#include <cstdint>
#include <span>

#include "core/model/command.h"

namespace paxosstore::model {

// The first data format whose nodes understand a repeated script.
inline constexpr uint32_t kDataFormatOfRepeatedScripts = 15;

extern const CommandSpec kRepeatedScript;

// Returns the EVAL for which `repeated` stands. If its distance is invalid, the result is a command
// that fails. REQUIRES: `repeated` is an element of `commands`, and its spec is kRepeatedScript.
Command ExpandRepeatedScript(std::span<const Command> commands, const Command& repeated);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_REPEATED_SCRIPT_H_
