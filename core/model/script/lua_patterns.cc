#include "core/model/script/lua_patterns.h"

#include <algorithm>
#include <cctype>
#include <cstring>
#include <memory>
#include <string_view>

#include "core/model/script/lua_allocator.h"
#include "core/model/script/lua_matcher.h"
#include "core/model/script/lua_state.h"

namespace paxosstore::model {
namespace {

// Returns the string argument at `index`. It is zero-terminated.
std::string_view StringAt(lua_State* state, int index) {
  size_t size = 0;
  const char* const bytes = luaL_checklstring(state, index, &size);
  return {bytes, size};
}

// Skips a leading ^ and returns whether there was one. In gmatch, ^ is not an anchor.
bool SkipAnchor(const char*& pattern) {
  if (*pattern != '^') return false;
  ++pattern;
  return true;
}

int FindPlain(lua_State* state, std::string_view subject, size_t from, std::string_view text) {
  const char* const begin = subject.data() + from;
  const void* const found = memmem(begin, subject.size() - from, text.data(), text.size());
  const size_t start = found == nullptr
                           ? subject.size()
                           : static_cast<size_t>(static_cast<const char*>(found) - subject.data());
  LuaState::Of(state).Charge(state, (start - from + text.size()) / LuaState::kBytesEach);
  if (found == nullptr) {
    lua_pushnil(state);
    return 1;
  }
  lua_pushinteger(state, static_cast<lua_Integer>(start + 1));
  lua_pushinteger(state, static_cast<lua_Integer>(start + text.size()));
  return 2;
}

template <bool kWithPlace>
int Find(lua_State* state) {
  const std::string_view subject = StringAt(state, 1);
  const std::string_view text = StringAt(state, 2);
  const lua_Integer size = static_cast<lua_Integer>(subject.size());
  const lua_Integer first = luaL_optinteger(state, 3, 1);
  const lua_Integer from = std::clamp<lua_Integer>(first < 0 ? first + size : first - 1, 0, size);
  const char* pattern = text.data();
  LuaState::Of(state).Charge(state, text.size() / LuaState::kBytesEach);
  if (kWithPlace &&
      (lua_toboolean(state, 4) != 0 || std::strpbrk(pattern, "^$*+?.([%-") == nullptr)) {
    return FindPlain(state, subject, static_cast<size_t>(from), text);
  }
  const bool anchored = SkipAnchor(pattern);
  LuaMatcher matcher(state, subject, pattern);
  const char* const end = subject.data() + subject.size();
  for (const char* at = subject.data() + from; at <= end; ++at) {
    if (const char* const to = matcher.Match(at)) {
      if (!kWithPlace) return matcher.PushCaptures(at, to);
      lua_pushinteger(state, at - subject.data() + 1);
      lua_pushinteger(state, to - subject.data());
      return 2 + (matcher.captures() == 0 ? 0 : matcher.PushCaptures(at, to));
    }
    if (anchored) break;
  }
  lua_pushnil(state);
  return 1;
}

// The iterator of gmatch. Its upvalues are the subject, the pattern and the offset at which to
// resume.
int NextMatch(lua_State* state) {
  size_t size = 0;
  const char* const begin = lua_tolstring(state, lua_upvalueindex(1), &size);
  LuaMatcher matcher(state, {begin, size}, lua_tostring(state, lua_upvalueindex(2)));
  for (const char* at = begin + lua_tointeger(state, lua_upvalueindex(3)); at <= begin + size;
       ++at) {
    const char* const to = matcher.Match(at);
    if (to == nullptr) continue;
    lua_pushinteger(state, to - begin + (to == at ? 1 : 0));
    lua_replace(state, lua_upvalueindex(3));
    return matcher.PushCaptures(at, to);
  }
  return 0;
}

int MatchAll(lua_State* state) {
  StringAt(state, 1);
  StringAt(state, 2);
  lua_settop(state, 2);
  lua_pushinteger(state, 0);
  lua_pushcclosure(state, NextMatch, 3);
  return 1;
}

void AppendTop(lua_State* state, LuaText& result) {
  size_t size = 0;
  const char* const bytes = lua_tolstring(state, -1, &size);
  result.append(bytes, size);
  lua_pop(state, 1);
}

// Appends gsub's replacement string, in which %0 is the match, %1 the first capture, and so on.
void AppendText(lua_State* state, LuaMatcher& matcher, const char* from, const char* to,
                LuaText& result) {
  const std::string_view text = StringAt(state, 3);
  LuaState::Of(state).Charge(state, text.size() / 4);
  for (size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      result += text[i];
      continue;
    }
    const char c = text.data()[++i];  // a trailing % yields the zero byte, as in Lua
    if (std::isdigit(static_cast<unsigned char>(c)) == 0) {
      result += c;
    } else if (c == '0') {
      result.append(from, to);
    } else {
      matcher.PushCapture(c - '1', from, to);
      AppendTop(state, result);
    }
  }
}

void AppendReplacement(lua_State* state, LuaMatcher& matcher, const char* from, const char* to,
                       LuaText& result) {
  if (lua_isstring(state, 3) != 0) return AppendText(state, matcher, from, to, result);
  if (lua_istable(state, 3)) {
    matcher.PushCapture(0, from, to);
    lua_gettable(state, 3);
  } else {
    lua_pushvalue(state, 3);
    lua_call(state, matcher.PushCaptures(from, to), 1);
  }
  if (lua_toboolean(state, -1) == 0) {
    result.append(from, to);
    lua_pop(state, 1);
    return;
  }
  if (lua_isstring(state, -1) == 0) {
    luaL_error(state, "invalid replacement value (a %s)", luaL_typename(state, -1));
  }
  AppendTop(state, result);
}

int Replace(lua_State* state) {
  const std::string_view subject = StringAt(state, 1);
  const char* pattern = StringAt(state, 2).data();
  const int type = lua_type(state, 3);
  const int most = luaL_optint(state, 4, static_cast<int>(subject.size() + 1));
  const bool anchored = SkipAnchor(pattern);
  luaL_argcheck(
      state,
      type == LUA_TNUMBER || type == LUA_TSTRING || type == LUA_TFUNCTION || type == LUA_TTABLE, 3,
      "string/function/table expected");
  // The matcher is on the heap, because a replacement function can call gsub recursively.
  const auto matcher = std::make_unique<LuaMatcher>(state, subject, pattern);
  LuaText result{LuaAllocator<char>(state)};
  const char* at = subject.data();
  const char* const end = at + subject.size();
  int count = 0;
  while (count < most) {
    const char* const to = matcher->Match(at);
    if (to != nullptr) {
      ++count;
      AppendReplacement(state, *matcher, at, to, result);
    }
    if (to != nullptr && to > at) {
      at = to;
    } else if (at < end) {
      result += *at++;
    } else {
      break;
    }
    if (anchored) break;
  }
  result.append(at, end);
  lua_pushlstring(state, result.data(), result.size());
  lua_pushinteger(state, count);
  return 2;
}

constexpr luaL_Reg kPatternFunctions[] = {{"find", Find<true>}, {"match", Find<false>},
                                          {"gmatch", MatchAll}, {"gfind", MatchAll},
                                          {"gsub", Replace},    {nullptr, nullptr}};

}  // namespace

void OpenPatterns(lua_State* state) {
  luaL_register(state, "string", kPatternFunctions);
  lua_pop(state, 1);
}

}  // namespace paxosstore::model
