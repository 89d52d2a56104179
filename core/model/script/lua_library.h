// Limits the work of Lua's standard library functions, which the instruction count does not cover.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_LIBRARY_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_LIBRARY_H_

#include <lua5.1/lua.hpp>

namespace paxosstore::model {

// Wraps the expensive functions of Lua's standard library, so that they count toward the script's
// work limit. REQUIRES: the libraries base, table and string are open.
void BoundLibrary(lua_State* state);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_LIBRARY_H_
