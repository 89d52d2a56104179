#include "sim/store/model/reference/scripts.h"

#include <cstdio>
#include <cstdlib>
#include <set>
#include <string>
#include <vector>

#include "sim/store/model/reference/commands.h"
#include "sim/store/model/reference/interpreter.h"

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

// Returns what becomes of `reply` if a script gets it in RESP3 and returns it.
Reply ThroughResp3(Reply reply) {
  using enum Reply::Kind;
  if (reply.kind == kNullArray) return Reply::Null();
  if (reply.kind == kKeyed) reply.kind = kMap;
  // A nil ends a Lua array.
  reply.items.erase(std::ranges::find(reply.items, Reply::Null()), reply.items.end());
  if (reply.kind != kPairs) return reply;
  std::vector<Reply> pairs;
  for (size_t i = 0; i < reply.items.size(); i += 2) {
    char score[32];
    std::snprintf(score, sizeof(score), "%.17g", std::atof(reply.items[i + 1].text.c_str()));
    pairs.push_back(Reply::Array({reply.items[i], Reply::Double(score)}));
  }
  return Reply::Array(pairs);
}

// Turns the arrays of `seen` into maps where `expected` has maps.
void RestoreMaps(const Reply& expected, Reply& seen) {
  if (expected.kind == Reply::Kind::kMap && seen.kind == Reply::Kind::kArray)
    seen.kind = expected.kind;
  for (size_t i = 0; i < std::min(expected.items.size(), seen.items.size()); ++i)
    RestoreMaps(expected.items[i], seen.items[i]);
}

// Returns the client's reply if it differs from a script's `result` only in the form of its maps,
// and otherwise `result`. Lua does not keep their order, and in RESP2 they look like arrays.
Reply WithMapsAsSeen(Call& call, const Reply& result) {
  const bool is_direct = call.execution().transport == Transport::kDirect;
  if (call.seen() == nullptr || (is_direct && result.kind != Reply::Kind::kMap)) return result;
  Reply seen = *call.seen();
  if (!is_direct) RestoreMaps(result, seen);
  return Matches(result, seen, Transport::kResp3) ? *call.seen() : result;
}

Reply CallInResp3(Call& call) {
  const Reply reply = Execute(InLowerCase(call[3]), call.From(4), nullptr, &call.execution());
  return WithMapsAsSeen(call, ThroughResp3(reply));
}

// Returns a reply that stands for any error that contains `part`.
Reply ErrorWith(const Call& call, const std::string& part) {
  const bool fits = call.seen() == nullptr || call.seen()->text.find(part) != std::string::npos;
  return fits ? AnyError() : Reply::Error("... " + part + " ...");
}

// The equivalent of kScanScript.
Reply ScanInScript(Call& call) {
  std::string pattern = "*", type;
  for (size_t i = 3; i + 1 < call.size(); ++i) {
    if (call[i] == "KEYS" || call[i] == "MATCH") pattern = call[i + 1];
    if (call[i] == "TYPE") type = InLowerCase(call[i + 1]);
  }
  std::multiset<std::string> found;
  if (call[3] == "HSCAN") {
    for (const auto& [field, value] : call.Get<Hash>(call[4])) {
      if (FitsGlob(field, pattern)) found.insert(field + "=" + value);
    }
  } else if (call.Require(pattern.starts_with('{'))) {
    for (const auto& [key, entry] : State(call.execution().state)) {
      const bool has_type = type.empty() || type == TypeOf(*entry.value);
      if (has_type && FitsGlob(key, pattern) && call.Find(key) != nullptr) found.insert(key);
    }
  }
  return Reply::Array(AsBulks(found));
}

// The arguments are the script, the number of keys, the keys, and then ARGV.
template <Access kAccess>
Reply Eval(Call& call) {
  if (const auto words = CalledWords(call.From(0)); !words.empty())
    return CallAnyCommand(call, kAccess, words);
  const std::string& script = call[0];
  bool& unknown = call.execution().unknown_form;
  if (script == kResp3Script) return CallInResp3(call);
  if (script == kScanScript) return ScanInScript(call);
  if (script == kPicksScript) return Count(1);
  if (const size_t mark = script.rfind(kFailingMark); mark != script.npos)
    return ErrorWith(call, script.substr(mark + kFailingMark.size()));
  if (script.ends_with(kInterpretedMark)) {
    const std::optional<Reply> reply = Interpret(script);
    unknown |= !reply.has_value();
    return WithMapsAsSeen(call, reply.value_or(AnyError()));
  }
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
