#include "sim/store/clients/workload/lua_clients.h"

#include <paxsim/judge.h>

#include <algorithm>
#include <utility>
#include <variant>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/base/object_of_key.h"
#include "core/model/command_table.h"
#include "core/model/script/lua_state.h"
#include "core/model/script/lua_values.h"
#include "sim/store/clients/workload/command_maker.h"

namespace paxosstore::sim {

struct LuaClients::State {
  struct Step {
    ScriptedOperation next;  // the client, the node and the number of the next request
    RandomStream random;
    lua_State* thread = nullptr;
    int reference = LUA_NOREF;  // This reference keeps `thread` from being collected.
    std::string last_request = {};
  };

  const std::vector<std::string> objects;
  const uint32_t clients, nodes;
  Judge* const judge;
  model::LuaState lua = {};
  std::map<uint32_t, Step> steps = {};  // the unfinished step of each client
  Step* running = nullptr;
  Instant now = {};
  Wait wait = {};
  std::map<std::string, bool> conditions = {};
};

namespace {

// The sandbox of the store's scripts has no files and no clock. This code also hides addresses,
// which differ between processes, and the coroutines that would intercept the yields of a step.
constexpr std::string_view kLuaPrelude = R"(
local next, tostring, type, error = next, tostring, type, error
local plain = {['nil'] = true, boolean = true, number = true, string = true}
function _G.tostring(value) return plain[type(value)] and tostring(value) or type(value) end
local function check(t)
  for key in next, t do
    if not plain[type(key)] then error('keys of type ' .. type(key) .. ' have no fixed order', 3) end
  end
end
function _G.next(t, key) if key == nil then check(t) end return next(t, key) end
function pairs(t) check(t) return next, t, nil end
math.random, random = random, nil
coroutine, collectgarbage, gcinfo, math.randomseed, table.foreach = nil
)";

LuaClients::State& ClientsOf(lua_State* lua) {
  return *static_cast<LuaClients::State*>(lua_touserdata(lua, lua_upvalueindex(1)));
}

LuaClients::State::Step& RunningStep(lua_State* lua) {
  if (ClientsOf(lua).running == nullptr) luaL_error(lua, "only step() may call this function");
  return *ClientsOf(lua).running;
}

// Pops the values from index `first` on, and returns the command whose words they are.
model::Command PopCommand(lua_State* lua, int first) {
  std::vector<std::string> words;
  for (int i = first; i <= lua_gettop(lua); ++i) {
    const std::optional<std::string> word = model::TextAt(lua, i);
    if (!word.has_value())
      luaL_error(lua, "call: a %s is not a word of a command", luaL_typename(lua, i));
    words.push_back(*word);
  }
  lua_settop(lua, first - 1);
  if (words.empty()) luaL_error(lua, "call: the command is empty");
  auto parsed = model::ParseCommand(std::move(words));
  if (const auto* error = std::get_if<model::Reply>(&parsed))
    luaL_error(lua, "call: %s", error->text.c_str());
  return std::get<model::Command>(std::move(parsed));
}

uint32_t ObjectOfCall(lua_State* lua, const std::vector<model::Command>& commands) {
  const std::vector<std::string>& objects = ClientsOf(lua).objects;
  auto object = objects.end();
  for (const model::Command& command : commands) {
    if (command.Keys().empty()) luaL_error(lua, "call: the command has no key");
    for (const std::string_view key : command.Keys()) {
      const auto found = std::ranges::find(objects, ObjectOfKey(key));
      if (found == objects.end())
        luaL_error(lua, "call: add \"%s\" to workload.keys", std::string(key).c_str());
      if (object != objects.end() && object != found)
        luaL_error(lua, "call: the keys of a request must share a {tag}");
      object = found;
    }
  }
  return static_cast<uint32_t>(object - objects.begin());
}

int LuaCall(lua_State* lua) {
  ScriptedOperation request = RunningStep(lua).next;
  ++RunningStep(lua).next.number;
  if (!lua_istable(lua, 1)) request.commands.push_back(PopCommand(lua, 1));
  for (int table = 1, tables = lua_gettop(lua); table <= tables; ++table) {
    luaL_checktype(lua, table, LUA_TTABLE);
    const int words = static_cast<int>(lua_objlen(lua, table));
    luaL_checkstack(lua, words, "the command is too long");
    for (int i = 1; i <= words; ++i) lua_rawgeti(lua, table, i);
    request.commands.push_back(PopCommand(lua, tables + 1));
  }
  request.object = ObjectOfCall(lua, request.commands);
  ClientsOf(lua).wait = {std::move(request), std::nullopt};
  return lua_yield(lua, 0);
}

int LuaSleep(lua_State* lua) {
  RunningStep(lua);
  const lua_Integer ms = luaL_checkinteger(lua, 1);
  luaL_argcheck(lua, ms >= 1 && ms <= 10'000, 1, "expected 1 to 10000 milliseconds");
  ClientsOf(lua).wait = {std::nullopt, Milliseconds(ms)};
  return lua_yield(lua, 0);
}

int LuaUseNode(lua_State* lua) {
  const lua_Integer node = luaL_checkinteger(lua, 1);
  luaL_argcheck(lua, node >= 1 && node <= ClientsOf(lua).nodes, 1, "no such node");
  RunningStep(lua).next.node = NodeId(static_cast<uint32_t>(node));
  return 0;
}

int LuaNow(lua_State* lua) {
  lua_pushinteger(lua, ClientsOf(lua).now.ns / Milliseconds(1).ns);
  return 1;
}

int LuaRandom(lua_State* lua) {
  const bool has_least = lua_gettop(lua) > 1;
  const int64_t least = has_least ? luaL_checkint(lua, 1) : 1;
  const int64_t most = luaL_checkint(lua, has_least ? 2 : 1);
  luaL_argcheck(lua, least <= most, 1, "interval is empty");
  const uint64_t drawn = RunningStep(lua).random.Below(static_cast<uint64_t>(most - least + 1));
  lua_pushinteger(lua, least + static_cast<int64_t>(drawn));
  return 1;
}

int LuaAlways(lua_State* lua) {
  std::string what = luaL_checkstring(lua, 1);
  luaL_checkany(lua, 2);
  const LuaClients::State::Step& step = RunningStep(lua);
  ClientsOf(lua).judge->tally(kAlwaysName).Judged();
  if (lua_toboolean(lua, 2) != 0) return 0;
  if (const auto seen = model::TextAt(lua, 3)) what += "\n  seen: " + *seen;
  luaL_where(lua, 1);
  what += "\n  " + *model::TextAt(lua, -1) + "false in a step of client " +
          std::to_string(step.next.client);
  if (!step.last_request.empty()) what += "\n  last request: " + step.last_request;
  ClientsOf(lua).judge->Fail(kAlwaysName, what);
  return 0;
}

int LuaSometimes(lua_State* lua) {
  const std::string name = luaL_checkstring(lua, 1);
  luaL_checkany(lua, 2);
  ClientsOf(lua).conditions["sometimes " + name] |= lua_toboolean(lua, 2) != 0;
  return 0;
}

constexpr luaL_Reg kLuaFunctions[] = {
    {"call", LuaCall},     {"sleep", LuaSleep},   {"use_node", LuaUseNode},   {"now", LuaNow},
    {"random", LuaRandom}, {"always", LuaAlways}, {"sometimes", LuaSometimes}};

// Runs `work` on an empty stack. Reports a Lua error, and an exceeded limit even if it was caught.
void RunProtected(LuaClients::State& state, absl::FunctionRef<void(lua_State*)> work) {
  const auto run = [](lua_State* lua) {
    const auto* const function = static_cast<decltype(work)*>(lua_touserdata(lua, 1));
    lua_settop(lua, 0);
    (*function)(lua);
    return 0;
  };
  lua_State* const lua = state.lua.get();
  state.judge->tally(kLuaRunsName).Judged();
  if (lua_cpcall(lua, run, &work) != 0) {
    state.judge->Fail(kLuaRunsName, model::TextAt(lua, -1).value_or("an error without a text"));
    lua_pop(lua, 1);
  }
  if (const char* const limit = state.lua.exceeded()) state.judge->Fail(kLuaRunsName, limit);
}

void RunChunk(lua_State* lua, std::string_view text, const std::string& name) {
  if (model::LoadText(lua, text, ("@" + name).c_str()) != 0) lua_error(lua);
  lua_call(lua, 0, 0);
}

void PushOutcome(lua_State* lua, const Operation& ended) {
  luaL_checkstack(lua, static_cast<int>(ended.replies.size()) + 2, "too many replies");
  for (const model::Reply& reply : ended.replies) model::PushReply(lua, reply);
  if (ended.fate == Fate::kOk) return;
  lua_pushnil(lua);
  lua_pushstring(lua, ended.fate == Fate::kUnknown ? kUnknownOutcome : kNotDoneOutcome);
}

}  // namespace

LuaClients::LuaClients(const WorkloadSpec& spec, uint32_t nodes, Judge* judge)
    : state_(new State{ObjectNames(spec), spec.lua.clients, nodes, judge}) {
  RunProtected(*state_, [&](lua_State* lua) {
    for (const luaL_Reg& function : kLuaFunctions) {
      lua_pushlightuserdata(lua, state_.get());
      lua_pushcclosure(lua, function.func, 1);
      lua_setglobal(lua, function.name);
    }
    lua_pushinteger(lua, nodes);
    lua_setglobal(lua, "nodes");
    RunChunk(lua, kLuaPrelude, "prelude");
    RunChunk(lua, spec.lua.program, spec.lua.file.empty() ? "program" : spec.lua.file);
    lua_getglobal(lua, "step");
    if (!lua_isfunction(lua, -1)) luaL_error(lua, "the program defines no function step(client)");
  });
}

LuaClients::~LuaClients() = default;

bool LuaClients::Drives(uint32_t client) const {
  return state_->clients == 0 || client <= state_->clients;
}

bool LuaClients::IsInStep(uint32_t client) const { return state_->steps.contains(client); }

const std::map<std::string, bool>& LuaClients::conditions() const { return state_->conditions; }

void LuaClients::Begin(const ScriptedOperation& operation, RandomStream random) {
  State::Step step{operation, random};
  step.next.kind = OperationKind::kPlain;
  // Each step numbers its requests apart, so their random choices survive the removal of others.
  step.next.number = uint64_t{1} << 60 | operation.number << 24;
  state_->steps.emplace(operation.client, std::move(step));
}

LuaClients::Wait LuaClients::Resume(uint32_t client, const Operation* ended, Instant now) {
  State::Step& step = state_->steps.at(client);
  state_->running = &step;
  state_->now = now;
  if (ended != nullptr) step.last_request = ToString(*ended);
  bool waits = false;
  RunProtected(*state_, [&](lua_State* lua) {
    if (step.thread == nullptr) {
      step.thread = lua_newthread(lua);
      step.reference = luaL_ref(lua, LUA_REGISTRYINDEX);
      lua_getglobal(lua, "step");
      lua_xmove(lua, step.thread, 1);
      lua_pushinteger(lua, client);
    }
    if (ended != nullptr) PushOutcome(lua, *ended);
    const int values = lua_gettop(lua);
    if (lua_checkstack(step.thread, values) == 0) luaL_error(lua, "too many replies");
    lua_xmove(lua, step.thread, values);
    const int status = lua_resume(step.thread, values);
    waits = status == LUA_YIELD;
    if (waits) return;
    if (status != 0) lua_xmove(step.thread, lua, 1);
    luaL_unref(lua, LUA_REGISTRYINDEX, step.reference);
    if (status != 0) lua_error(lua);
  });
  state_->running = nullptr;
  if (waits) return std::move(state_->wait);
  state_->steps.erase(client);
  return {};
}

}  // namespace paxosstore::sim
