#include "core/model/script/lua_redis.h"

#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "core/model/script/lua_state.h"
#include "core/model/script/lua_values.h"
#include "core/model/script/script.h"

namespace paxosstore::model {
namespace {

constexpr uint64_t kCallWork = 100;
constexpr uint64_t kArgumentWork = 4;
// The number of bytes copied per unit of work. The copies do not count toward the script's memory,
// so this cost also limits their size.
constexpr size_t kCopiedEach = 4;

ScriptRun& RunOf(lua_State* state) {
  return *static_cast<ScriptRun*>(lua_touserdata(state, lua_upvalueindex(1)));
}

// Runs the command given by the Lua arguments and pushes its reply. An error is pushed as a table
// with the field `err`, and the result is then false.
bool RunArguments(lua_State* state) {
  Reply reply;
  std::vector<std::string> argv;
  LuaState& lua = LuaState::Of(state);
  lua.Charge(state, kCallWork);
  for (int i = 1; i <= lua_gettop(state); ++i) {
    lua.Charge(state, kArgumentWork + BytesAt(state, i) / kCopiedEach);
    std::optional<std::string> text = TextAt(state, i);
    if (!text.has_value()) break;
    argv.push_back(*std::move(text));
  }
  if (lua_gettop(state) == 0) {
    reply = Reply::Error("ERR Please specify at least one argument for this redis lib call");
  } else if (std::ssize(argv) < lua_gettop(state)) {
    reply = Reply::Error("ERR Lua redis lib command arguments must be strings or integers");
  } else {
    ScriptRun& run = RunOf(state);
    const uint64_t grown = run.keys.grown();
    reply = CallFromScript(run, std::move(argv));
    lua.Charge(state, std::exchange(run.scan_work, 0));
    lua.Charge(state,
               (run.keys.grown() - grown) / kCopiedEach + BytesOf(reply) / LuaState::kBytesEach);
  }
  PushReply(state, reply, RunOf(state).resp3);
  return reply.kind != Reply::Kind::kError;
}

int Call(lua_State* state) { return RunArguments(state) ? 1 : lua_error(state); }

int ProtectedCall(lua_State* state) {
  RunArguments(state);
  return 1;
}

// Like Lua's pcall, but the error of a command becomes its text, as in Redis.
int CatchErrors(lua_State* state) {
  luaL_checkany(state, 1);
  if (lua_pcall(state, lua_gettop(state) - 1, LUA_MULTRET, 0) == 0) {
    lua_pushboolean(state, 1);
    lua_insert(state, 1);
    return lua_gettop(state);
  }
  LuaState::Of(state).Charge(state, LuaState::kErrorWork);
  if (lua_type(state, -1) == LUA_TTABLE) {
    lua_getfield(state, -1, "err");
    if (lua_type(state, -1) != LUA_TSTRING) lua_pop(state, 1);
  }
  lua_pushboolean(state, 0);
  lua_insert(state, -2);
  return 2;
}

int ErrorReply(lua_State* state) {
  LuaState::Of(state).Charge(state, BytesAt(state, 1) / kCopiedEach);
  if (lua_gettop(state) != 1 || lua_type(state, 1) != LUA_TSTRING) {
    PushReply(state, Reply::Error("ERR wrong number or type of arguments"));
    return 1;
  }
  std::string text = *TextAt(state, 1);
  if (text.starts_with('-')) text.erase(0, 1);
  const bool has_code = text.find(' ') != std::string::npos;
  PushReply(state, Reply::Error(has_code ? text : "ERR " + text));
  return 1;
}

int StatusReply(lua_State* state) {
  LuaState::Of(state).Charge(state, BytesAt(state, 1) / kCopiedEach);
  if (lua_gettop(state) != 1 || lua_type(state, 1) != LUA_TSTRING) {
    PushReply(state, Reply::Error("ERR wrong number or type of arguments"));
  } else {
    PushReply(state, Reply::Simple(*TextAt(state, 1)));
  }
  return 1;
}

int Fail(lua_State* state, const char* text) {
  PushReply(state, Reply::Error(text));
  return lua_error(state);
}

int Sha1(lua_State* state) {
  if (lua_gettop(state) != 1) return Fail(state, "ERR wrong number of arguments");
  LuaState::Of(state).Charge(state, BytesAt(state, 1));
  const std::string hex = Sha1Hex(TextAt(state, 1).value_or(""));
  lua_pushlstring(state, hex.data(), hex.size());
  return 1;
}

// The node's log is for its operators, so messages from scripts are dropped.
int Log(lua_State* state) {
  if (lua_gettop(state) < 2) return Fail(state, "ERR redis.log() requires two arguments or more.");
  return 0;
}

int SetProtocol(lua_State* state) {
  if (lua_gettop(state) != 1) return Fail(state, "ERR redis.setresp() requires one argument.");
  const lua_Number version = lua_tonumber(state, 1);
  if (version != 2 && version != 3) return Fail(state, "ERR RESP version must be 2 or 3.");
  RunOf(state).resp3 = version == 3;
  return 0;
}

// ReplicateCommands and SetReplication have no effect, because all effects of a script are always
// replicated.
int ReplicateCommands(lua_State* state) {
  lua_pushboolean(state, 1);
  return 1;
}
int SetReplication(lua_State*) { return 0; }

constexpr luaL_Reg kRedisFunctions[] = {{"call", Call},
                                        {"pcall", ProtectedCall},
                                        {"error_reply", ErrorReply},
                                        {"status_reply", StatusReply},
                                        {"sha1hex", Sha1},
                                        {"log", Log},
                                        {"setresp", SetProtocol},
                                        {"replicate_commands", ReplicateCommands},
                                        {"set_repl", SetReplication},
                                        {nullptr, nullptr}};

struct Constant {
  const char* name;
  int value;
};
constexpr Constant kConstants[] = {{"LOG_DEBUG", 0},    {"LOG_VERBOSE", 1},
                                   {"LOG_NOTICE", 2},   {"LOG_WARNING", 3},
                                   {"REPL_NONE", 0},    {"REPL_AOF", 1},
                                   {"REPL_REPLICA", 2}, {"REPL_SLAVE", 2},
                                   {"REPL_ALL", 3},     {"REDIS_VERSION_NUM", 0x07000f}};

// Replaces math.random. Lua's version uses process-wide state, so a run would not be deterministic.
int Random(lua_State* state) {
  const lua_Number part = std::ldexp(static_cast<lua_Number>(NextRandom(RunOf(state)) >> 11), -53);
  const int count = lua_gettop(state);
  if (count == 0) {
    lua_pushnumber(state, part);
    return 1;
  }
  const lua_Number first = count == 1 ? 1 : std::floor(luaL_checknumber(state, 1));
  const lua_Number last = std::floor(luaL_checknumber(state, count == 1 ? 1 : 2));
  luaL_argcheck(state, first <= last, count == 1 ? 1 : 2, "interval is empty");
  lua_pushnumber(state, first + std::floor(part * (last - first + 1)));
  return 1;
}

int SetRandom(lua_State* state) {
  RunOf(state).random = static_cast<uint64_t>(luaL_checkinteger(state, 1));
  return 0;
}

constexpr luaL_Reg kRandomness[] = {
    {"random", Random}, {"randomseed", SetRandom}, {nullptr, nullptr}};

void Register(lua_State* state, const char* library, const luaL_Reg* functions, ScriptRun& run) {
  lua_pushlightuserdata(state, &run);
  luaL_openlib(state, library, functions, 1);
}

}  // namespace

void OpenRedis(lua_State* state, ScriptRun& run) {
  Register(state, "redis", kRedisFunctions, run);
  for (const Constant& constant : kConstants) {
    lua_pushinteger(state, constant.value);
    lua_setfield(state, -2, constant.name);
  }
  lua_pushliteral(state, "7.0.15");
  lua_setfield(state, -2, "REDIS_VERSION");
  Register(state, "math", kRandomness, run);
  lua_register(state, "pcall", CatchErrors);
  lua_pop(state, 2);
}

}  // namespace paxosstore::model
