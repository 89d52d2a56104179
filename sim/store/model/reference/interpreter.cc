#include "sim/store/model/reference/interpreter.h"

#include <bit>
#include <lua5.1/lua.hpp>
#include <map>
#include <memory>
#include <string_view>

namespace paxosstore::sim::reference {

// The build defines this as the text of script_libraries.lua.
extern const std::string_view kScriptLibraries;

namespace {

// The checker may try an operation many times, so this many replies are cached.
constexpr size_t kCachedRepliesMax = 1024;

std::string LuaStringAt(lua_State* lua, int index) {
  size_t size = 0;
  const char* const bytes = lua_tolstring(lua, index, &size);
  return bytes == nullptr ? "" : std::string(bytes, size);
}

// Implements real_bytes(number, size), which encodes a floating-point number in 4 or 8 bytes.
int RealToBytes(lua_State* lua) {
  const double number = lua_tonumber(lua, 1);
  const auto size = static_cast<size_t>(lua_tointeger(lua, 2));
  const uint64_t bits = size == 4 ? std::bit_cast<uint32_t>(static_cast<float>(number))
                                  : std::bit_cast<uint64_t>(number);
  std::string bytes;
  for (size_t i = size; i-- > 0;) bytes += static_cast<char>(bits >> (8 * i));
  lua_pushlstring(lua, bytes.data(), size);
  return 1;
}

int BytesToReal(lua_State* lua) {
  uint64_t bits = 0;
  for (const char byte : LuaStringAt(lua, 1)) bits = bits << 8 | static_cast<uint8_t>(byte);
  lua_pushnumber(lua, lua_objlen(lua, 1) == 4 ? std::bit_cast<float>(static_cast<uint32_t>(bits))
                                              : std::bit_cast<double>(bits));
  return 1;
}

// Returns a new Lua state, whose stack holds the function that runs a script.
lua_State* NewInterpreter() {
  lua_State* const lua = luaL_newstate();
  for (const lua_CFunction open : {luaopen_base, luaopen_table, luaopen_string, luaopen_math})
    lua_cpcall(lua, open, nullptr);
  luaL_loadbuffer(lua, kScriptLibraries.data(), kScriptLibraries.size(), "=libraries");
  lua_pushcfunction(lua, RealToBytes);
  lua_pushcfunction(lua, BytesToReal);
  lua_call(lua, 2, 1);
  return lua;
}

// Converts the result of reply_of on top of the stack.
Reply ReadLuaReply(lua_State* lua) {
  using enum Reply::Kind;
  static const std::map<std::string, Reply::Kind> kKinds = {
      {"null", kNull},       {"simple", kSimple}, {"error", kError},
      {"integer", kInteger}, {"bulk", kBulk},     {"double", kDouble},
      {"array", kArray},     {"map", kMap},       {"set", kSet}};
  lua_checkstack(lua, 2);
  lua_getfield(lua, -1, "kind");
  lua_getfield(lua, -2, "value");
  const Reply::Kind kind = kKinds.at(LuaStringAt(lua, -2));
  Reply reply = kind == kInteger ? Reply::Integer(static_cast<int64_t>(lua_tonumber(lua, -1)))
                                 : Reply{kind, 0, LuaStringAt(lua, -1), {}};
  lua_pop(lua, 2);
  while (reply.items.size() < lua_objlen(lua, -1)) {
    lua_rawgeti(lua, -1, static_cast<int>(reply.items.size() + 1));
    reply.items.push_back(ReadLuaReply(lua));
    lua_pop(lua, 1);
  }
  return reply;
}

}  // namespace

std::optional<Reply> Interpret(const std::string& script) {
  thread_local const std::unique_ptr<lua_State, void (*)(lua_State*)> state(NewInterpreter(),
                                                                            lua_close);
  thread_local std::map<std::string, std::optional<Reply>> cache;
  if (cache.size() > kCachedRepliesMax) cache.clear();
  const auto [entry, is_new] = cache.try_emplace(script);
  if (!is_new) return entry->second;
  lua_State* const lua = state.get();
  lua_pushvalue(lua, -1);
  lua_pushlstring(lua, script.data(), script.size());
  if (lua_pcall(lua, 1, 1, 0) == 0) entry->second = ReadLuaReply(lua);
  lua_pop(lua, 1);
  return entry->second;
}

}  // namespace paxosstore::sim::reference
