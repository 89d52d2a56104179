// Converts replies to Lua values and back, by Redis's rules.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_VALUES_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_VALUES_H_

#include <cstddef>
#include <lua5.1/lua.hpp>
#include <optional>
#include <string>

#include "core/model/reply.h"

namespace paxosstore::model {

// Pushes `reply` onto the Lua stack. An error becomes a table with the field `err`.
// `resp3` selects the rules that hold after redis.setresp(3).
void PushReply(lua_State* state, const Reply& reply, bool resp3 = false);
// Pops the top value of the Lua stack and converts it to a reply.
Reply PopReply(lua_State* state, bool resp3 = false);
// Returns the string or number at `index` as text, as for an argument of redis.call. Returns
// nullopt for any other type.
std::optional<std::string> TextAt(lua_State* state, int index);
// Returns the length of the string at `index`, or 0 for any other type. (lua_objlen would convert a
// number to a string.)
size_t BytesAt(lua_State* state, int index);
// Returns the field `name` of the Lua table on top of the stack, or nullopt if it is not a string.
std::optional<std::string> FieldOf(lua_State* state, const char* name);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_VALUES_H_
