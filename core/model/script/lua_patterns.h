// Replacements for Lua's string.find, match, gmatch and gsub that count toward the script's work
// limit. Lua's own versions can run for an unbounded time.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_PATTERNS_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_PATTERNS_H_

#include <lua5.1/lua.hpp>

namespace paxosstore::model {

// Replaces string.find, match, gmatch and gsub with versions that count toward the script's work
// limit. REQUIRES: the library `string` is open.
void OpenPatterns(lua_State* state);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_PATTERNS_H_
