#include "sim/store/model/reference/scripts.h"

#include <string>
#include <vector>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

// The equivalent of redis.call with KEYS[1] as the first argument. An error ends the script.
template <Access kAccess>
Reply RedisCall(Call& script, std::string_view name, std::vector<std::string> args = {}) {
  if (script.failed()) return *script.error();
  if (!script.Require(kAccess == kWrites || FindRow(name)->access == kReads)) return AnyError();
  args.insert(args.begin(), script[2]);
  Reply reply = Execute(name, args, nullptr, &script.execution());
  return reply.kind == Reply::Kind::kError ? script.Fail(reply.text) : reply;
}

Reply CallAnyCommand(Call& call, Access access, std::span<const std::string> words) {
  const std::string name = InLowerCase(words[0]);
  const CommandRow* const row = FindRow(name);
  if (name.starts_with("eval") || (row != nullptr && row->access > access)) return AnyError();
  const Reply* const seen = call.seen();
  const Reply reply = Execute(name, words.subspan(1), seen, &call.execution());
  return seen != nullptr && Matches(reply, *seen, Transport::kScript) ? *seen : reply;
}

// The arguments are the script, the number of keys, the keys, and then ARGV.
template <Access kAccess>
Reply Eval(Call& call) {
  if (const auto words = CalledWords(call.From(0)); !words.empty())
    return CallAnyCommand(call, kAccess, words);
  const std::string& script = call[0];
  bool& unknown = call.execution().unknown_form;
  const bool takes_two = script == kExtendScript || script == kHsetAndFailScript;
  unknown |= call[1] != "1" || call.size() < (takes_two ? 5 : 4);
  const std::string& first = call[3];
  if (std::ranges::count(kLibraryScripts, script) > 0) return Reply::Bulk(first);
  if (script == kAppendScript) {
    const std::string was = RedisCall<kAccess>(call, "get").text;
    RedisCall<kAccess>(call, "set", {was.size() < 40 ? was + first : first});
    return Reply::Bulk(was);
  }
  if (script == kUnlockScript) {
    return RedisCall<kAccess>(call, "get") == Reply::Bulk(first) ? RedisCall<kAccess>(call, "del")
                                                                 : Count(0);
  }
  if (script == kExtendScript) {
    const std::string& ms = call[4];
    const bool holds = RedisCall<kAccess>(call, "get") == Reply::Bulk(first);
    // If the time is unknown, the store undoes the script, which has written nothing so far.
    return holds ? RedisCall<kAccess>(call, "pexpire", {ms}) : Count(0);
  }
  if (script == kSetAndFailScript) {
    RedisCall<kAccess>(call, "set", {first});
    return RedisCall<kAccess>(call, "llen");
  }
  if (script == kHsetAndFailScript) {
    RedisCall<kAccess>(call, "hset", {first, call[4]});
    return RedisCall<kAccess>(call, "llen");
  }
  unknown |= script != kUndoneScript;
  call.Require(kAccess == kWrites);
  return call.Fail("ERR value is out of range");
}

// A node turns EVALSHA into EVAL if it knows the script, and histories must record it as that.
Reply Evalsha(Call& call) { return call.Fail("NOSCRIPT No matching script. Please use EVAL."); }

}  // namespace

std::span<const std::string> CalledWords(std::span<const std::string> args) {
  if (args.size() < 2 || (args[0] != kCallScript && args[0] != kProtectedCallScript)) return {};
  return args.subspan(2 + std::min(ToUnsigned(args[1]).value_or(UINT64_MAX), args.size() - 2));
}

std::span<const CommandRow> ScriptCommands() {
  static constexpr CommandRow kRows[] = {
      {"eval", kWrites, 2, CommandRow::kAny, Eval<kWrites>},
      {"eval_ro", kReads, 2, CommandRow::kAny, Eval<kReads>},
      {"evalsha", kWrites, 2, CommandRow::kAny, Evalsha},
      {"evalsha_ro", kReads, 2, CommandRow::kAny, Evalsha},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
