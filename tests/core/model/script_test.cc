// What a script may not do. What it answers is in redis_replies.txt.
#include "core/model/script/script.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <malloc.h>

#include "core/base/cost.h"
#include "core/model/attached_messages.h"
#include "core/model/key_table.h"
#include "core/model/reply.h"
#include "core/model/seed.h"
#include "tests/core/model/run_command.h"

namespace paxosstore::model {
namespace {

using testing::HasSubstr;

Reply RunLua(const std::string& source, WholeState& state, const std::string& key = "k") {
  return RunCommand({"eval", source, "1", key}, state).reply;
}

std::string ErrorOf(const std::string& source) {
  WholeState state;
  const Reply reply = RunLua(source, state);
  return reply.kind == Reply::Kind::kError ? reply.text : "no error: " + ToString(reply);
}

TEST(ScriptTest, EndsWhenItTakesTooLong) {
  EXPECT_THAT(ErrorOf("while true do end"), HasSubstr("the script takes too long"));
  EXPECT_THAT(ErrorOf("while true do pcall(function() while true do end end) end"),
              HasSubstr("the script takes too long"));
  for (const char* source :
       {"coroutine.wrap(function() while true do end end)()",
        "local function f() while true do end end xpcall(f, f)",
        "local function f(d) for i = 1, d do coroutine.wrap(f)(d - 1) end end f(30)"}) {
    EXPECT_THAT(ErrorOf(source), HasSubstr("the script takes too long")) << source;
  }
}

TEST(ScriptTest, AConcatenationThatFailsAtOnceCostsLittle) {
  const CostMeter meter;
  EXPECT_THAT(ErrorOf("table.concat({}, '', 1, 4e7)"), HasSubstr("invalid value"));
  EXPECT_THAT(ErrorOf("table.concat({}, '', 1, 6e7)"), HasSubstr("the script takes too long"));
  EXPECT_LT(meter.spent(), paxsim::Milliseconds(5));
}

// The first two have crashed a node. So has an error in a metamethod after the script had ended.
TEST(ScriptTest, ExtremeNumbersAndMetamethodsDoNoHarm) {
  EXPECT_THAT(ErrorOf("return {unpack({1}, 0, 2147483647)}"), HasSubstr("too many results"));
  EXPECT_EQ(ErrorOf("return bit.tohex(255, -2147483648)"), "no error: \"000000FF\"");
  EXPECT_EQ(ErrorOf("return setmetatable({}, {__index = error})"), "no error: []");
}

TEST(ScriptTest, TheDeepestReplyCanBeStoredAndPassedOn) {
  WholeState state;
  const Reply deepest = RunLua("local t = {} t[1] = t return t", state);
  EXPECT_TRUE(DecodeReplies(EncodeReplies({deepest})).ok());
}

// Each has few instructions that take long.
TEST(ScriptTest, WhatFunctionsDoCountsToo) {
  for (const std::string source : {
           "return ('a'):rep(200):find(('a*'):rep(20) .. 'b')",
           "while true do local s = ('a'):rep(1e7) end",
           "local s = ('a'):rep(1e7) while true do s:find('b', 1, true) end",
           "local s = cmsgpack.pack(('a'):rep(1e7)) while true do cmsgpack.unpack(s) end",
           "local s = '[' .. ('1,'):rep(1e6) .. '1]' while true do pcall(cjson.decode, s) end",
           "local s = ('a'):rep(1e7) while true do redis.sha1hex(s) end",
           "while true do redis.call('get', KEYS[1]) end",
           "for i = 1, 1e5 do redis.call('setrange', '{k}' .. i, 1e7, 'x') end",
           "redis.call('setrange', 'k', 1e7, 'x') while true do redis.call('get', 'k') end",
           "table.insert({}, -2147483647, 1)",
           "return (''):rep(2147483647)",
           "local s = ('a'):rep(8e6) while true do s:sub(1) end",
           "local s = ('a'):rep(8e6) while true do redis.status_reply(s) end",
           "local t = {} for i = 1, 1e5 do t[i] = i end while true do table.sort(t) end",
           "local t = {} for i = 1, 1e5 do t[i] = '' end while true do table.concat(t) end",
           "local t = {} for i = 1, 1e5 do t[i] = i end while true do table.maxn(t) end",
           "local t = {} for i = 1, 1e5 do t[i] = {} end while true do collectgarbage() end",
           "local t = {} for i = 1, 1e5 do t[i] = i end while true do t[1e5] = table.remove(t, 1) "
           "end",
           "while true do pcall(error) end",
           "local s = (' '):rep(1e6) while true do struct.size(s) end",
           "redis.call('set', '{k}s', (' '):rep(1e6)) for i = 1, 1000 do redis.call('keys', "
           "'{k}*') end",
       }) {
    EXPECT_THAT(ErrorOf(source), HasSubstr("the script takes too long")) << source;
  }
}

TEST(ScriptTest, WhatIsSharedDoesNotMultiply) {
  const std::string tree = "local t = {} for i = 1, 30 do t = {t, t} end ";
  const std::string list = "local s, t = ('a'):rep(1e7), {} for i = 1, 7000 do t[i] = s end ";
  for (const std::string& source : std::vector<std::string>{
           tree + "return t", list + "return t", list + "return cjson.encode(t)",
           "local e, t = {err = ('a'):rep(1e7)}, {} for i = 1, 7000 do t[i] = e end return t",
           list + "return redis.call('rpush', KEYS[1], unpack(t))",
           "local t = {} for i = 1, 15 do t = {t, t, t, t} end return cmsgpack.pack(t)"}) {
    EXPECT_THAT(ErrorOf(source), HasSubstr("the script takes too long")) << source;
  }
}

TEST(ScriptTest, JsonThatDoesNotFitLeavesNoMemoryBehind) {
  const auto in_use = [] { return mallinfo2().uordblks + mallinfo2().hblkhd; };
  const std::string crowded = "local a, s = {}, ('a'):rep(5e6) for i = 1, 11 do a[i] = s .. i end ";
  for (const std::string& source : {
           std::string("return cjson.decode('[' .. ('{},'):rep(2e6) .. '1]')"),
           "cjson.encode_keep_buffer(false) " + crowded + "return #cjson.encode({s, s})",
       }) {
    const size_t before = in_use();
    EXPECT_THAT(ErrorOf(source), testing::AnyOf(HasSubstr("too long"), HasSubstr("memory")));
    EXPECT_LT(in_use(), before + (1 << 20)) << source;
  }
}

TEST(ScriptTest, LongPatternsNeedNoStack) {
  WholeState state;
  EXPECT_EQ(RunLua("return ('a'):rep(3e5):find(('a?'):rep(3e5))", state), Reply::Integer(1));
}

TEST(ScriptTest, DeepNestingIsAnError) {
  EXPECT_THAT(ErrorOf("return cmsgpack.unpack(('\\145'):rep(1e6))"),
              HasSubstr("nested too deeply"));
  EXPECT_THAT(ErrorOf("cjson.decode_max_depth(1e6)"), HasSubstr("between 1 and 1000"));
  EXPECT_THAT(ErrorOf("cjson.encode_sparse_array(true, 0)"), HasSubstr("between 1 and 10"));
  EXPECT_THAT(ErrorOf("local function f() return ('a'):gsub('a', f) end return f()"),
              HasSubstr("stack overflow"));
}

TEST(ScriptTest, UnpacksWhatOthersPack) {
  WholeState state;
  EXPECT_EQ(RunLua("return {cmsgpack.unpack('\\207\\0\\0\\0\\0\\0\\0\\0\\5\\161x')}", state),
            Reply::Array({Reply::Integer(5), Reply::Bulk("x")}));
  EXPECT_EQ(RunLua("return cmsgpack.unpack(cmsgpack.pack({[7] = -300}))[7]", state),
            Reply::Integer(-300));
}

TEST(ScriptTest, EndsWhenItWantsTooMuchMemory) {
  EXPECT_THAT(ErrorOf("local t = {} while true do t[#t + 1] = ('x'):rep(1e6) .. #t end"),
              HasSubstr("not enough memory"));
  EXPECT_THAT(ErrorOf("return ('x'):rep(1e9)"), HasSubstr("not enough memory"));
}

TEST(ScriptTest, ArgumentsThatDoNotFitIntoItsMemoryAreAnError) {
  WholeState state;
  std::vector<std::string> argv = {"eval", "return 1", "0"};
  for (char c = 'a'; c < 'j'; ++c) argv.emplace_back(8 << 20, c);  // equal ones take no more
  EXPECT_THAT(RunCommand(std::move(argv), state).reply.text, HasSubstr("not enough memory"));
}

TEST(ScriptTest, ReachesNothingOutside) {
  for (const std::string name : {"io", "os", "package", "debug", "require", "dofile", "loadfile",
                                 "load", "print", "module", "newproxy"}) {
    EXPECT_THAT(ErrorOf("return " + name), HasSubstr("nonexistent global variable")) << name;
  }
}

TEST(ScriptTest, CompiledChunksAreRefused) {
  // They could read and write any memory.
  EXPECT_THAT(ErrorOf("return loadstring(string.dump(function() return 1 end))()"),
              HasSubstr("attempt to call a nil value"));
  EXPECT_THAT(ErrorOf("\x1bLua"), HasSubstr("compiled chunks are refused"));
}

TEST(ScriptTest, SeesOnlyTheObjectOfItsKeys) {
  WholeState state;
  EXPECT_EQ(RunLua("return redis.call('set', '{t}b', 1)", state, "{t}a"), Reply::Ok());
  EXPECT_THAT(RunLua("return redis.call('get', 'b')", state, "{t}a").text,
              HasSubstr("do not hash to the same slot"));
  EXPECT_THAT(RunCommand({"eval", "return redis.call('get', 'b')", "0"}, state).reply.text,
              HasSubstr("do not hash to the same slot"));
}

TEST(ScriptTest, WhatItDidBeforeAnErrorStaysDone) {
  WholeState state;
  EXPECT_EQ(RunLua("redis.call('set', KEYS[1], 1) error('x')", state).kind, Reply::Kind::kError);
  EXPECT_EQ(RunCommand({"get", "k"}, state).reply, Reply::Bulk("1"));
}

TEST(ScriptTest, HasNoEffectIfALimitEndsIt) {
  const std::string writes =
      "redis.call('decrby', '{k}a', 10) redis.call('del', '{k}h') redis.call('rpush', '{k}l', 1) "
      "redis.call('set', '{k}new', 1, 'px', 5) ";
  for (const bool keys_are_elements : {false, true}) {
    WholeState before;
    RunLua("redis.call('set', '{k}a', 100) redis.call('hset', '{k}h', 'f', 'v')", before);
    if (keys_are_elements) MoveKeysToElements(before.head, before.elements);
    for (const char* ending : {
             "while true do end",
             "return ('x'):rep(1e8)",
             "return pcall(string.rep, 'x', 1e8)",
             "return coroutine.resume(coroutine.create(function() (''):rep(2e9) end))",
             "local t = {} for i = 1, 30 do t = {t, t} end return t",
             "cmsgpack.unpack(('\\145'):rep(1000))",
             "redis.call('setrange', '{k}a', 2e7, 'x')",
             "redis.call('publish', 'channel', 'x')",
             "redis.call('get', 'another tag')",
             "redis.call('dbsize')",
             "redis.call('keys', 'k*')",
         }) {
      WholeState state = before;
      const Evaluation result = RunCommand({"eval", writes + ending, "1", "k"}, state);
      EXPECT_EQ(result.reply.kind, Reply::Kind::kError) << ending;
      EXPECT_FALSE(result.changed) << ending;
      EXPECT_TRUE(state == before) << ending << ": " << InWords(state);
    }
  }
}

TEST(ScriptTest, KeepsItsWritesAfterAnErrorThatRedisHasToo) {
  for (const char* ending : {"redis.call('lpop', '{k}l', -1)", "redis.call('nosuch')",
                             "return redis.error_reply('ERR value is out of range for amount')"}) {
    WholeState state;
    const std::string source = std::string("redis.call('set', '{k}a', 1) ") + ending;
    const Evaluation result = RunCommand({"eval", source, "1", "k"}, state);
    EXPECT_EQ(result.reply.kind, Reply::Kind::kError) << ending;
    EXPECT_TRUE(result.changed) << ending;
  }
}

TEST(ScriptTest, ItsTimeIsThatOfTheObject) {
  WholeState state;
  state.head.stamp_ms = 1'234'567;
  EXPECT_EQ(RunLua("return redis.call('time')", state),
            Reply::Array({Reply::Bulk("1234"), Reply::Bulk("567000")}));
}

TEST(ScriptTest, ItsTimeIsLaterThanThatOfTheLastScriptOnTheObject) {
  WholeState state;
  state.head.stamp_ms = 1'234'567;
  const std::string source = "redis.call('time') return redis.call('time')[2]";
  EXPECT_TRUE(RunCommand({"eval_ro", source, "1", "k"}, state).changed);
  EXPECT_EQ(RunLua(source, state), Reply::Bulk("567001"));
  // Another replica, whose clock is behind, goes on from the entry.
  const std::string entry = Encode(state.head);
  EXPECT_EQ(DataFormatOf(entry), kDataFormatOfScriptTime);
  state.head = *DecodeObjectState(entry);
  state.head.stamp_ms -= 100;
  EXPECT_EQ(RunLua(source, state), Reply::Bulk("567002"));
}

TEST(ScriptTest, WhatIsRandomFollowsFromItsSeed) {
  const auto run = [](uint64_t seed) {
    const std::string source =
        "redis.call('sadd', KEYS[1], 1, 2, 3, 4, 5, 6, 7, 8, 9) "
        "return {redis.call('spop', KEYS[1], 3), math.random(1000000), tostring(math.random())}";
    Command command = std::get<Command>(ParseCommand({"eval", source, "1", "k"}));
    EXPECT_TRUE(NeedsSeed(command));
    AddSeed(command, seed);
    WholeState state;
    return Evaluate(command, state).reply;
  };
  EXPECT_EQ(run(1), run(1));
  EXPECT_NE(run(1), run(2));
}

TEST(ScriptTest, ItsMessagesShareTheFateOfItsWrites) {
  const auto messages_of = [](const char* name, const std::string& ending) {
    const std::string source =
        "redis.call('publish', 'a', 1) redis.call('SPUBLISH', 'b', 2) " + ending;
    Command command = std::get<Command>(ParseCommand({name, source, "1", "k"}));
    command.submission = UINT64_MAX;
    WholeState state;
    Reply reply = DecodeReplies(EncodeReplies({Evaluate(command, state).reply}))->at(0);
    const AttachedMessages attached = DetachMessages(reply);
    EXPECT_EQ(attached.submission, UINT64_MAX);
    return attached.messages;
  };
  const std::vector<ChannelMessage> both = {{false, "a", "1"}, {true, "b", "2"}}, none;
  EXPECT_EQ(messages_of("eval", "local t = {} t[1] = t return t"), both);
  EXPECT_EQ(messages_of("eval", "error('own')"), both);
  EXPECT_EQ(messages_of("eval", "redis.call('get', 'other')"), none);
  EXPECT_EQ(messages_of("eval", "for i = 1, 11 do redis.call('publish', 'a', ('x'):rep(1e6)) end"),
            none);
  EXPECT_EQ(messages_of("eval_ro", ""), none);
}

// Redis 7.0 refuses most of these commands in scripts.
TEST(ScriptTest, BlockingCommandsReturnAtOnce) {
  WholeState state;
  EXPECT_EQ(RunLua("return redis.call('blpop', 'k', 0)", state), Reply::Null());
  EXPECT_EQ(RunLua("redis.call('rpush', 'k', 'a') return redis.call('brpop', 'k', 0)[2]", state),
            Reply::Bulk("a"));
}

TEST(ScriptTest, ScansReturnEachNameOnceWhileNamesAreDeleted) {
  WholeState state;
  RunLua(
      "for i = 1, 9000 do redis.call('set', '{k}s' .. i, i) redis.call('hset', '{k}z', i, i) end",
      state);
  MoveKeysToElements(state.head, state.elements);
  const auto scan = [&state](const std::string& call, const std::string& remove) {
    return ToString(RunLua(
        "local cursor, items, pages = 0, 0, 0 repeat local page = redis.call(" + call +
            ") cursor, items, pages = tonumber(page[1]), items + #page[2], pages + 1 redis.call(" +
            remove + ", page[2][1]) until cursor == 0 return {items, pages}",
        state));
  };
  EXPECT_EQ(scan("'scan', cursor, 'match', '{k}s*'", "'del'"), "[(integer) 9000, (integer) 3]");
  EXPECT_EQ(scan("'hscan', '{k}z', cursor", "'hdel', '{k}z'"), "[(integer) 18000, (integer) 3]");
}

TEST(ScriptTest, ScansDoNotReachOtherObjects) {
  for (const std::string call :
       {"'keys', '*'", "'keys', '{k*'", "'keys', '{j}*'", "'scan', 0", "'hscan', 'j', 0"})
    EXPECT_THAT(ErrorOf("return redis.call(" + call + ")"), HasSubstr("a restriction")) << call;
}

TEST(ScriptTest, NestedValuesHaveAnEnd) {
  EXPECT_THAT(ToString([] {
                WholeState state;
                return RunLua("local t = {} t[1] = t return t", state);
              }()),
              HasSubstr("reached lua stack limit"));
  EXPECT_EQ(ErrorOf("local t = {} t[1] = t return #cmsgpack.pack(t)").substr(0, 8), "no error");
}

}  // namespace
}  // namespace paxosstore::model
