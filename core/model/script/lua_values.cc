#include "core/model/script/lua_values.h"

#include <cmath>
#include <cstdint>
#include <cstdio>
#include <utility>
#include <vector>

#include "core/model/limits.h"
#include "core/model/script/lua_state.h"

namespace paxosstore::model {
namespace {

void PushText(lua_State* state, const std::string& text) {
  lua_pushlstring(state, text.data(), text.size());
}

void PushField(lua_State* state, const char* name, const std::string& text) {
  lua_createtable(state, 0, 1);
  PushText(state, text);
  lua_setfield(state, -2, name);
}

// Pushes the items of `reply` as a Lua array, which consists of pairs where the protocol has them.
void PushItems(lua_State* state, const Reply& reply, bool resp3) {
  const bool nested = reply.kind == (resp3 ? Reply::Kind::kPairs : Reply::Kind::kKeyed);
  luaL_checkstack(state, 4, "the reply is nested too deeply");
  lua_newtable(state);
  for (size_t i = 0; i < reply.items.size(); ++i) {
    if (!nested) {
      PushReply(state, reply.items[i], resp3);
      lua_rawseti(state, -2, static_cast<int>(i + 1));
      continue;
    }
    if (i % 2 == 0) lua_newtable(state);
    PushReply(state, reply.items[i], resp3);
    lua_rawseti(state, -2, static_cast<int>(i % 2 + 1));
    if (i % 2 == 1) lua_rawseti(state, -2, static_cast<int>(i / 2 + 1));
  }
}

// Pushes a RESP3 map as {map = {key = value}}, or a set as {set = {member = true}}.
void PushMapOrSet(lua_State* state, const Reply& reply) {
  const bool is_set = reply.kind == Reply::Kind::kSet;
  const size_t step = is_set ? 1 : 2;
  luaL_checkstack(state, 6, "the reply is nested too deeply");
  lua_createtable(state, 0, 1);
  lua_newtable(state);
  for (size_t i = 0; i + step <= reply.items.size(); i += step) {
    PushReply(state, reply.items[i], /*resp3=*/true);
    is_set ? lua_pushboolean(state, 1) : PushReply(state, reply.items[i + 1], /*resp3=*/true);
    lua_rawset(state, -3);
  }
  lua_setfield(state, -2, is_set ? "set" : "map");
}

// Pushes a RESP3 number as a table with one field.
void PushReal(lua_State* state, const std::string& text) {
  PushText(state, text);
  const lua_Number number = lua_tonumber(state, -1);
  lua_pop(state, 1);
  lua_createtable(state, 0, 1);
  lua_pushnumber(state, number);
  lua_setfield(state, -2, "double");
}

// Truncates to an integer. A number out of range becomes INT64_MIN, as in Redis on its usual
// machines.
int64_t Whole(lua_Number number) {
  constexpr lua_Number kEnd = 9223372036854775808.0;
  return number >= -kEnd && number < kEnd ? static_cast<int64_t>(number) : INT64_MIN;
}

Reply PopTable(lua_State* state, int depth, bool resp3);

Reply Pop(lua_State* state, int depth, bool resp3) {
  // A value that a table references twice is copied twice into the reply. The reply does not count
  // toward the script's memory, so it is charged as work.
  LuaState::Of(state).Charge(state, sizeof(Reply) / 4 + BytesAt(state, -1) / 4);
  Reply reply;
  switch (lua_type(state, -1)) {
    case LUA_TSTRING:
      reply = Reply::Bulk(*TextAt(state, -1));
      break;
    case LUA_TBOOLEAN:
      if (resp3 || lua_toboolean(state, -1) != 0) reply = Reply::Integer(lua_toboolean(state, -1));
      break;
    case LUA_TNUMBER:
      reply = Reply::Integer(Whole(lua_tonumber(state, -1)));
      break;
    case LUA_TTABLE:
      reply = PopTable(state, depth, resp3);
      break;
    default:
      break;
  }
  lua_pop(state, 1);
  return reply;
}

// Pushes the field `name` of the table on top of the stack if it is a table too, and returns
// whether it is.
bool PushInnerTable(lua_State* state, const char* name) {
  lua_pushstring(state, name);
  lua_rawget(state, -2);
  if (lua_istable(state, -1)) return true;
  lua_pop(state, 1);
  return false;
}

// Pops a table, and converts it to a reply of `kind`, which is a map or a set.
Reply PopMapOrSet(lua_State* state, Reply::Kind kind, int depth, bool resp3) {
  Reply reply{kind, 0, {}, {}};
  for (lua_pushnil(state); lua_next(state, -2) != 0; lua_pop(state, 1)) {
    lua_pushvalue(state, -2);
    reply.items.push_back(Pop(state, depth + 1, resp3));
    if (kind == Reply::Kind::kSet) continue;
    lua_pushvalue(state, -1);
    reply.items.push_back(Pop(state, depth + 1, resp3));
  }
  lua_pop(state, 1);
  return reply;
}

// Converts the table on top of the stack to a reply, but does not pop it.
Reply PopTable(lua_State* state, int depth, bool resp3) {
  LuaState::Of(state).Charge(state, 100);
  if (depth > kReplyDepthMax) return Reply::Error("ERR reached lua stack limit");
  luaL_checkstack(state, 6, "the result is nested too deeply");
  for (const auto& [name, kind] : {std::pair("err", Reply::Kind::kError),
                                   {"ok", Reply::Kind::kSimple},
                                   {"big_number", Reply::Kind::kBulk}}) {
    std::optional<std::string> text = FieldOf(state, name);
    if (!text.has_value()) continue;
    LuaState::Of(state).Charge(state, text->size() / 4);
    return {kind, 0, *std::move(text), {}};
  }
  lua_pushliteral(state, "double");
  lua_rawget(state, -2);  // the script has ended: no metamethod may run
  const auto number = lua_type(state, -1) == LUA_TNUMBER ? TextAt(state, -1) : std::nullopt;
  lua_pop(state, 1);
  if (number.has_value()) return Reply::Double(*number);
  if (PushInnerTable(state, "verbatim_string")) {
    std::string text = FieldOf(state, "string").value_or("");
    lua_pop(state, 1);
    LuaState::Of(state).Charge(state, text.size() / 4);
    return Reply::Bulk(std::move(text));
  }
  if (PushInnerTable(state, "map")) return PopMapOrSet(state, Reply::Kind::kMap, depth, resp3);
  if (PushInnerTable(state, "set")) return PopMapOrSet(state, Reply::Kind::kSet, depth, resp3);
  std::vector<Reply> items;
  for (int i = 1;; ++i) {
    lua_rawgeti(state, -1, i);
    if (lua_isnil(state, -1)) break;
    items.push_back(Pop(state, depth + 1, resp3));
  }
  lua_pop(state, 1);
  return Reply::Array(std::move(items));
}

}  // namespace

std::optional<std::string> FieldOf(lua_State* state, const char* name) {
  lua_pushstring(state, name);
  lua_rawget(state, -2);
  std::optional<std::string> text;
  if (lua_type(state, -1) == LUA_TSTRING) text = TextAt(state, -1);
  lua_pop(state, 1);
  return text;
}

void PushReply(lua_State* state, const Reply& reply, bool resp3) {
  switch (reply.kind) {
    case Reply::Kind::kNull:
    case Reply::Kind::kNullArray:
      return resp3 ? lua_pushnil(state) : lua_pushboolean(state, 0);
    case Reply::Kind::kSimple:
      return PushField(state, "ok", reply.text);
    case Reply::Kind::kError:
      return PushField(state, "err", reply.text);
    case Reply::Kind::kInteger:
      return lua_pushnumber(state, static_cast<lua_Number>(reply.integer));
    case Reply::Kind::kBulk:
      return PushText(state, reply.text);
    case Reply::Kind::kDouble:
      return resp3 ? PushReal(state, reply.text) : PushText(state, reply.text);
    case Reply::Kind::kMap:
    case Reply::Kind::kKeyed:
    case Reply::Kind::kSet:
      return resp3 ? PushMapOrSet(state, reply) : PushItems(state, reply, resp3);
    default:
      return PushItems(state, reply, resp3);
  }
}

Reply PopReply(lua_State* state, bool resp3) { return Pop(state, 0, resp3); }

size_t BytesAt(lua_State* state, int index) {
  return lua_type(state, index) == LUA_TSTRING ? lua_objlen(state, index) : 0;
}

std::optional<std::string> TextAt(lua_State* state, int index) {
  if (lua_type(state, index) == LUA_TNUMBER) {
    const lua_Number number = lua_tonumber(state, index);
    const bool whole = std::abs(number) < 1e15L && number == std::trunc(number);
    char text[64];
    const int size = whole
                         ? std::snprintf(text, sizeof(text), "%lld", static_cast<long long>(number))
                         : std::snprintf(text, sizeof(text), "%.17g", number);
    return std::string(text, static_cast<size_t>(size));
  }
  if (lua_type(state, index) != LUA_TSTRING) return std::nullopt;
  size_t size = 0;
  const char* const bytes = lua_tolstring(state, index, &size);
  return std::string(bytes, size);
}

}  // namespace paxosstore::model
