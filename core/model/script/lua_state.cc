#include "core/model/script/lua_state.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "core/base/check.h"
#include "core/base/cost.h"
#include "core/base/slices.h"
#include "core/model/script/lua_library.h"

namespace paxosstore::model {
namespace {

constexpr size_t kScriptBytesMax = size_t{64} << 20;
constexpr uint64_t kAllocationWork = 10;

// Functions that could read files, load compiled code, or write to the node's output.
constexpr const char* kForbidden[] = {"dofile",  "load",   "loadfile", "print",
                                      "require", "module", "newproxy"};

void Open(lua_State* state, const char* name, lua_CFunction open) {
  lua_pushcfunction(state, open);
  lua_pushstring(state, name);
  lua_call(state, 1, 0);
}

int RefuseToMake(lua_State* state) {
  return luaL_error(state, "Attempt to modify a readonly table");
}

int RefuseToFind(lua_State* state) {
  return luaL_error(state, "Script attempted to access nonexistent global variable '%s'",
                    luaL_checkstring(state, 2));
}

int LoadString(lua_State* state) {
  size_t size = 0;
  const char* const text = luaL_checklstring(state, 1, &size);
  LuaState::Of(state).Charge(state, 2 * size);
  if (LoadText(state, {text, size}, luaL_optstring(state, 2, text)) == 0) return 1;
  lua_pushnil(state);
  lua_insert(state, -2);
  return 2;
}

}  // namespace

void* LuaState::Allocate(void* self, void* block, size_t old_size, size_t new_size) {
  LuaState& lua = *static_cast<LuaState*>(self);
  if (new_size > old_size) {
    constexpr size_t kSmall = 4096;  // enough for the text of an error
    if (lua.bytes_ + (new_size - old_size) > kScriptBytesMax) {
      lua.exceeded_ = "not enough memory";
      return nullptr;
    }
    lua.work_ += kAllocationWork + new_size / kBytesEach;
    if (lua.exhausted() && new_size > kSmall) return nullptr;
  }
  lua.bytes_ += new_size - old_size;
  if (new_size > 0) return std::realloc(block, new_size);
  std::free(block);
  return nullptr;
}

// The charge that exceeds the limit costs nothing, because its work is never done.
void LuaState::SpendWork() {
  if (!exhausted()) Spend(kScriptStepCost, work_ - std::exchange(spent_work_, work_));
}

// A script never pauses in the allocator, because cjson's decoder allocates while it uses a buffer
// that belongs to the thread.
void LuaState::Check(lua_State* state) {
  SpendWork();
  if (!KeepWorking()) work_ = kWorkMax + 1;
  if (exhausted()) Stop(state);
  check_at_ = std::min(work_ + kInstructionsEach, kWorkMax);
}

void LuaState::Stop(lua_State* state) {
  // Run the hook after every instruction from now on, so that a script that catches the error gets
  // another one at once.
  lua_sethook(state, Count, LUA_MASKCOUNT, 1);
  luaL_error(state, "the script takes too long");
  __builtin_unreachable();
}

void LuaState::Count(lua_State* state, lua_Debug*) {
  Of(state).Charge(state, static_cast<uint64_t>(lua_gethookcount(state)));
}

LuaState::LuaState() : state_(lua_newstate(Allocate, this)) {
  CHECK(state_ != nullptr);
  Open(state_, "", luaopen_base);
  Open(state_, LUA_TABLIBNAME, luaopen_table);
  Open(state_, LUA_STRLIBNAME, luaopen_string);
  Open(state_, LUA_MATHLIBNAME, luaopen_math);
  BoundLibrary(state_);
  OpenPatterns(state_);
  OpenJson(state_);
  OpenMsgpack(state_);
  OpenBits(state_);
  OpenStruct(state_);
  for (const char* name : kForbidden) {
    lua_pushnil(state_);
    lua_setglobal(state_, name);
  }
  lua_register(state_, "loadstring", LoadString);
  lua_sethook(state_, Count, LUA_MASKCOUNT, kInstructionsEach);
}

void CloseGlobals(lua_State* state) {
  lua_createtable(state, 0, 2);
  lua_pushcfunction(state, RefuseToMake);
  lua_setfield(state, -2, "__newindex");
  lua_pushcfunction(state, RefuseToFind);
  lua_setfield(state, -2, "__index");
  lua_setmetatable(state, LUA_GLOBALSINDEX);
}

int LoadText(lua_State* state, std::string_view text, const char* name) {
  if (!text.starts_with(LUA_SIGNATURE[0])) {
    return luaL_loadbuffer(state, text.data(), text.size(), name);
  }
  lua_pushliteral(state, "compiled chunks are refused");
  return LUA_ERRSYNTAX;
}

}  // namespace paxosstore::model
