// Runs Lua scripts for the reference model. It uses Lua's own standard library, which the store
// wraps and partly replaces, and the implementations of Redis's libraries in script_libraries.lua.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_INTERPRETER_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_INTERPRETER_H_

#include <optional>
#include <string>

#include "sim/store/model/reference/replies.h"

namespace paxosstore::sim::reference {

// Returns the reply of a script, or nullopt if it does not compile. REQUIRES: the script ends, uses
// no keys or arguments, and changes no global variable.
std::optional<Reply> Interpret(const std::string& script);

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_INTERPRETER_H_
