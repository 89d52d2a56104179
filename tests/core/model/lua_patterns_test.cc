// The pattern functions of scripts against those of the Lua library.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <memory>
#include <string>
#include <vector>

#include "core/model/script/lua_library.h"
#include "core/model/script/lua_state.h"

namespace paxosstore::model {
namespace {

// Calls all of them, and answers with all that they return, errors too.
constexpr char kCalls[] = R"(
local subject, pattern, text, from, most = ...
local all = {}
local function add(...)
  for i = 1, select('#', ...) do all[#all + 1] = tostring((select(i, ...))) end
  all[#all + 1] = ';'
end
local function try(call) add(pcall(call)) end
try(function() return string.find(subject, pattern, from) end)
try(function() return string.find(subject, pattern, from, true) end)
try(function() return string.match(subject, pattern, from) end)
try(function() for a, b, c in string.gmatch(subject, pattern) do add(a, b, c) end end)
try(function() return string.gsub(subject, pattern, text, most) end)
try(function() return string.gsub(subject, pattern, {a = 'x', ab = 1, b = false}) end)
try(function() return string.gsub(subject, pattern, function(...) add(...) return (...) end) end)
return table.concat(all, ','))";

struct Case {
  std::string subject, pattern, text;
  int from, most;
};

std::string Answers(lua_State* state, const Case& given) {
  EXPECT_EQ(luaL_loadbuffer(state, kCalls, sizeof(kCalls) - 1, "=calls"), 0);
  for (const std::string& bytes : {given.subject, given.pattern, given.text}) {
    lua_pushlstring(state, bytes.data(), bytes.size());
  }
  lua_pushinteger(state, given.from);
  lua_pushinteger(state, given.most);
  EXPECT_EQ(lua_pcall(state, 5, 1, 0), 0);
  size_t size = 0;
  const char* const answers = lua_tolstring(state, -1, &size);
  std::string copy(answers, size);
  lua_pop(state, 1);
  return copy;
}

std::string Joined(const std::vector<std::string>& pieces, int most) {
  std::string text;
  const int count = *rc::gen::resize(rc::kNominalSize, rc::gen::inRange(0, most + 1));
  for (int i = 0; i < count; ++i) text += *rc::gen::elementOf(pieces);
  return text;
}

RC_GTEST_PROP(LuaPatternsProperty, TheyAnswerAsThoseOfLua, ()) {
  static const std::vector<std::string> kLetters = {"a", "a", "b", "(",
                                                    ")", "1", " ", std::string(1, '\0')};
  static const std::vector<std::string> kPieces = {"a",
                                                   "a",
                                                   "b",
                                                   ".",
                                                   "(",
                                                   "(",
                                                   ")",
                                                   ")",
                                                   "()",
                                                   "*",
                                                   "+",
                                                   "-",
                                                   "?",
                                                   "%1",
                                                   "%2",
                                                   "%0",
                                                   "%a",
                                                   "%D",
                                                   "%z",
                                                   "%(",
                                                   "%b",
                                                   "%b()",
                                                   "%bab",
                                                   "%f",
                                                   "^",
                                                   "$",
                                                   "%",
                                                   "[ab]",
                                                   "%f[%a]",
                                                   "%f[^%z]",
                                                   "[^a]",
                                                   "[",
                                                   "]",
                                                   "[]a]",
                                                   "[a-",
                                                   "1]",
                                                   "^",
                                                   "%s",
                                                   "(a*)",
                                                   "(.-)",
                                                   "[%a-]",
                                                   "[%w-1]",
                                                   std::string(1, '\0')};
  static const std::vector<std::string> kTexts = {"x", "%0", "%1", "%2", "%", "%%", "%a"};
  const std::unique_ptr<lua_State, decltype(&lua_close)> theirs(luaL_newstate(), lua_close);
  luaL_openlibs(theirs.get());
  Case given{Joined(kLetters, 10), Joined(kPieces, 8), Joined(kTexts, 3), 0, 0};
  given.from = *rc::gen::inRange(-12, 13);
  given.most = *rc::gen::inRange(-1, 12);
  const LuaState ours;
  const std::string answers = Answers(ours.get(), given);
  RC_ASSERT(answers == Answers(theirs.get(), given));
}

}  // namespace
}  // namespace paxosstore::model
