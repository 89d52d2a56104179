// The Lua library `redis`, through which scripts run commands, and a deterministic math.random.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_REDIS_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_REDIS_H_

#include <lua5.1/lua.hpp>

#include "core/model/script/script_call.h"

namespace paxosstore::model {

// Installs the library `redis` in `state`. Its functions run commands in the context `run`, which
// must outlive `state`.
void OpenRedis(lua_State* state, ScriptRun& run);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_REDIS_H_
