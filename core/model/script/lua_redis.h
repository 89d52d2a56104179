// The library `redis` of scripts, through which they run commands, and their random numbers.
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
  std::string_view object;  // the object of the script's keys; empty if it has none
  bool has_keys;
  bool read_only;
  uint64_t random;                      // the state of the script's random numbers
  std::optional<int64_t> time_us = {};  // the answer to TIME, once the script has asked
};

// REQUIRES: `run` outlives the state.
void OpenRedis(lua_State* state, ScriptRun& run);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_REDIS_H_
