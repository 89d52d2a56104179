#include "sim/store/model/reference/scripts.h"

#include <string>
#include <vector>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

// The equivalent of redis.call with KEYS[1] as the first argument. An error ends the script.
Reply RedisCall(Call& script, std::string_view name, std::vector<std::string> args = {}) {
  if (script.error().has_value()) return *script.error();
  args.insert(args.begin(), script[2]);
  Reply reply = Execute(name, args, nullptr, &script.execution());
  return reply.kind == Reply::Kind::kError ? script.Fail(reply.text) : reply;
}

// The arguments are the script, the number of keys, the key, and then ARGV.
Reply Eval(Call& call) {
  call.Require(call[1] == "1");
  const std::string& script = call[0];
  const std::string& first = call[3];
  if (script == kAppendScript) {
    const std::string was = RedisCall(call, "get").text;
    RedisCall(call, "set", {was.size() < 40 ? was + first : first});
    return Reply::Bulk(was);
  }
  if (script == kUnlockScript) {
    return RedisCall(call, "get") == Reply::Bulk(first) ? RedisCall(call, "del") : Count(0);
  }
  if (script == kExtendScript) {
    const std::string& ms = call[4];
    const bool holds = RedisCall(call, "get") == Reply::Bulk(first);
    // If the time is unknown, the store undoes the script, which has written nothing so far.
    return holds ? RedisCall(call, "pexpire", {ms}) : Count(0);
  }
  if (script == kSetAndFailScript) {
    RedisCall(call, "set", {first});
    return RedisCall(call, "llen");
  }
  if (script == kHsetAndFailScript) {
    RedisCall(call, "hset", {first, call[4]});
    return RedisCall(call, "llen");
  }
  call.Require(script == kUndoneScript);
  return call.Fail("ERR value is out of range");
}

}  // namespace

std::span<const CommandRow> ScriptCommands() {
  static constexpr CommandRow kRows[] = {
      {"eval", kWrites, 4, 5, Eval},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
