// The Lua library `redis`, through which scripts run commands, and a deterministic math.random.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_REDIS_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_REDIS_H_

#include <cstdint>
#include <lua5.1/lua.hpp>
#include <optional>
#include <string_view>

#include "core/model/keyspace.h"

namespace paxosstore::model {

// The suffix of the error for a call that Redis would carry out and this store does not. A script
// that ends with such an error has no effect.
inline constexpr char kRestriction[] = " (a restriction of this store)";

struct ScriptRun {
  Keyspace& keys;
  // The name of the object (the key or {tag}) that all the script's keys belong to; empty if the
  // script has no keys.
  std::string_view object;
  bool has_keys;
  bool read_only;
  // The state of the script's pseudo-random number generator.
  uint64_t random;
  // The time that TIME returns in this run, in Unix microseconds; nullopt until the first call.
  std::optional<int64_t> time_us = {};
};

// Installs the library `redis` in `state`. Its functions run commands in the context `run`, which
// must outlive `state`.
void OpenRedis(lua_State* state, ScriptRun& run);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_REDIS_H_
