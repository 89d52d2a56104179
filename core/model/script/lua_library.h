// Bounds for the functions of Lua's own library, which run without counting instructions.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_LIBRARY_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_LIBRARY_H_

#include <lua5.1/lua.hpp>

namespace paxosstore::model {

// REQUIRES: the libraries base, table and string are open.
void BoundLibrary(lua_State* state);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_LIBRARY_H_
