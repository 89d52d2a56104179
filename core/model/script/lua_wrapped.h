// Wraps a function of Lua's libraries, so that our code runs before it.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_WRAPPED_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_WRAPPED_H_

#include <lua5.1/lua.hpp>

namespace paxosstore::model {

// A Lua C function that calls `kBefore`, which may inspect and change the arguments, and then the
// original library function that Wrap has replaced.
template <void (*kBefore)(lua_State*)>
int Wrapped(lua_State* state) {
  kBefore(state);
  return lua_tocfunction(state, lua_upvalueindex(2))(state);
}

// Replaces the C function `name` in the table on top of the stack with `wrapped`. The original runs
// in the call frame of `wrapped`, so that its error messages stay the same. Therefore `wrapped`
// gets the original's first upvalue as its own.
inline void Wrap(lua_State* state, const char* name, lua_CFunction wrapped) {
  lua_getfield(state, -1, name);
  if (lua_getupvalue(state, -1, 1) == nullptr) lua_pushnil(state);
  lua_insert(state, -2);
  lua_pushcclosure(state, wrapped, 2);
  lua_setfield(state, -2, name);
}

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_WRAPPED_H_
