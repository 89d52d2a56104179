// The libraries that scripts can use, other than `redis`. Each has a source of its own.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_LIBRARY_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_LIBRARY_H_

#include <lua5.1/lua.hpp>

namespace paxosstore::model {

// Wraps the expensive functions of Lua's standard library, so that they count toward the script's
// work limit. REQUIRES: the libraries base, table and string are open.
void BoundLibrary(lua_State* state);
// Replaces string.find, match, gmatch and gsub with versions that count toward the script's work
// limit. REQUIRES: the library `string` is open.
void OpenPatterns(lua_State* state);
// Installs the library `bit`.
void OpenBits(lua_State* state);
// Installs the library `cjson`.
void OpenJson(lua_State* state);
// Installs the library `cmsgpack`.
void OpenMsgpack(lua_State* state);
// Installs struct.pack, struct.unpack and struct.size.
void OpenStruct(lua_State* state);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_LIBRARY_H_
