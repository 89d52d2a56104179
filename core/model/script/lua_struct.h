// The Lua library `struct` of Redis, which converts between values and binary records.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_STRUCT_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_STRUCT_H_

#include <lua5.1/lua.hpp>

namespace paxosstore::model {

// Installs struct.pack, struct.unpack and struct.size.
void OpenStruct(lua_State* state);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_STRUCT_H_
