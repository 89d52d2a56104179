// Limits the work of Lua's standard library functions, which the instruction count does not cover.
#include "core/model/script/lua_library.h"

#include <algorithm>
#include <bit>
#include <cstdint>
#include <span>
#include <string_view>

#include "core/model/script/lua_state.h"
#include "core/model/script/lua_values.h"
#include "core/model/script/lua_wrapped.h"

namespace paxosstore::model {
namespace {

void ChargeWork(lua_State* state, int64_t work) {
  LuaState::Of(state).Charge(state, static_cast<uint64_t>(std::max<int64_t>(work, 0)));
}

// Returns the length of the table in the first argument. A table with holes may report any length,
// and the library trusts it.
int64_t Length(lua_State* state) {
  luaL_checktype(state, 1, LUA_TTABLE);
  return static_cast<int64_t>(lua_objlen(state, 1));
}

// Returns whether the Lua table at stack position 1 has an element at `index`.
bool HasElement(lua_State* state, int64_t index) {
  lua_rawgeti(state, 1, static_cast<int>(index));
  const bool has = !lua_isnil(state, -1);
  lua_pop(state, 1);
  return has;
}

// Returns an optional integer argument, truncated to an int as the library does.
int64_t IntAt(lua_State* state, int index, int64_t otherwise) {
  return static_cast<int>(luaL_optinteger(state, index, otherwise));
}

// Rejects a call of `unpack` with too many results. The Lua library counts them in an int, and
// writes beyond the stack if that overflows.
void BeforeUnpack(lua_State* state) {
  const int64_t length = Length(state);
  const int64_t count = IntAt(state, 3, length) - IntAt(state, 2, 1) + 1;
  if (count > LUAI_MAXCSTACK) luaL_error(state, "too many results to unpack");
  ChargeWork(state, count);
}

// Charges for the elements after the insertion point, which have to move.
void BeforeInsert(lua_State* state) {
  const int64_t length = Length(state);
  if (lua_gettop(state) == 3) ChargeWork(state, length - IntAt(state, 2, length));
}

void BeforeRemove(lua_State* state) {
  const int64_t length = Length(state), place = IntAt(state, 2, length);
  if (place >= 1) ChargeWork(state, length - place);
}

void BeforeSort(lua_State* state) {
  const int64_t length = Length(state);
  ChargeWork(state,
             2 * length * static_cast<int64_t>(std::bit_width(static_cast<uint64_t>(length))));
}

// The whole range counts against the work limit. But the call fails at the first missing element,
// so the rest of the range takes no time.
void BeforeConcat(lua_State* state) {
  const int64_t length = Length(state), first = IntAt(state, 3, 1), last = IntAt(state, 4, length);
  int64_t end = first;
  while (end < last && HasElement(state, end)) ++end;
  if (end < last) LuaState::Of(state).Forfeit(static_cast<uint64_t>(last - end));
  ChargeWork(state, end - first);
}

void BeforeEachPlace(lua_State* state) { ChargeWork(state, Length(state)); }

void BeforeEachEntry(lua_State* state) {
  luaL_checktype(state, 1, LUA_TTABLE);
  for (lua_pushnil(state); lua_next(state, 1) != 0; lua_pop(state, 1)) ChargeWork(state, 2);
}

// Charges for repeating an empty string. Other strings are charged by the size of the result.
void BeforeRepeat(lua_State* state) {
  if (lua_type(state, 1) == LUA_TSTRING && BytesAt(state, 1) == 0)
    ChargeWork(state, IntAt(state, 2, 0));
}

// Keeps the default settings of the garbage collector. Otherwise a script could make it run at
// every allocation.
void BeforeCollect(lua_State* state) {
  constexpr int kUsualPercent = 200, kWorkEachKibibyte = 1024 / LuaState::kBytesEach;
  const std::string_view what = luaL_optstring(state, 1, "collect");
  if (what.starts_with("set")) {
    lua_settop(state, 1);
    lua_pushinteger(state, kUsualPercent);
  } else if (what != "count") {
    ChargeWork(state, int64_t{lua_gc(state, LUA_GCCOUNT, 0)} * kWorkEachKibibyte);
  }
}

// Charges one batch of instructions in advance, as a coroutine may end before its first batch is
// counted.
void BeforeCoroutine(lua_State* state) { ChargeWork(state, LuaState::kInstructionsEach); }

// Calls the script's error handler, unless the work limit is exceeded. That error is raised from
// the count hook, where the instructions of a handler would not be counted.
int HandleError(lua_State* state) {
  if (LuaState::Of(state).exhausted()) return 1;
  ChargeWork(state, LuaState::kErrorWork);
  lua_pushvalue(state, lua_upvalueindex(1));
  lua_insert(state, 1);
  lua_call(state, 1, 1);
  return 1;
}

void BeforeHandledCall(lua_State* state) {
  luaL_checkany(state, 2);
  lua_settop(state, 2);
  lua_pushcclosure(state, HandleError, 1);
}

void Nothing(lua_State*) {}

// Charges for the results of a function. A string that is already interned needs no allocation, but
// building it again takes time.
template <void (*kBefore)(lua_State*) = Nothing>
int WithResults(lua_State* state) {
  const int results = Wrapped<kBefore>(state);
  const size_t bytes = results == 1 ? BytesAt(state, -1) : 0;
  ChargeWork(state, results + static_cast<int64_t>(bytes / LuaState::kBytesEach));
  return results;
}

constexpr luaL_Reg kOfBase[] = {{"unpack", Wrapped<BeforeUnpack>},
                                {"collectgarbage", Wrapped<BeforeCollect>},
                                {"xpcall", Wrapped<BeforeHandledCall>}};
constexpr luaL_Reg kOfCoroutines[] = {{"create", Wrapped<BeforeCoroutine>},
                                      {"wrap", Wrapped<BeforeCoroutine>}};
constexpr luaL_Reg kOfTables[] = {
    {"insert", Wrapped<BeforeInsert>},      {"remove", Wrapped<BeforeRemove>},
    {"sort", Wrapped<BeforeSort>},          {"concat", WithResults<BeforeConcat>},
    {"foreachi", Wrapped<BeforeEachPlace>}, {"foreach", Wrapped<BeforeEachEntry>},
    {"maxn", Wrapped<BeforeEachEntry>}};
constexpr luaL_Reg kOfStrings[] = {
    {"rep", WithResults<BeforeRepeat>}, {"sub", WithResults<>},   {"byte", WithResults<>},
    {"upper", WithResults<>},           {"lower", WithResults<>}, {"reverse", WithResults<>},
    {"format", WithResults<>}};

void WrapAll(lua_State* state, const char* library, std::span<const luaL_Reg> functions) {
  lua_getglobal(state, library);
  for (const luaL_Reg& function : functions) Wrap(state, function.name, function.func);
  lua_pop(state, 1);
}

}  // namespace

void BoundLibrary(lua_State* state) {
  WrapAll(state, "_G", kOfBase);
  WrapAll(state, LUA_COLIBNAME, kOfCoroutines);
  WrapAll(state, LUA_TABLIBNAME, kOfTables);
  WrapAll(state, LUA_STRLIBNAME, kOfStrings);
}

}  // namespace paxosstore::model
