#include "core/model/script/script.h"

#include <algorithm>
#include <boost/uuid/detail/sha1.hpp>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "absl/strings/escaping.h"
#include "absl/strings/str_split.h"
#include "core/base/decision.h"
#include "core/base/object_of_key.h"
#include "core/base/planted_bug.h"
#include "core/model/errors.h"
#include "core/model/reply_budget.h"
#include "core/model/script/lua_redis.h"
#include "core/model/script/lua_state.h"
#include "core/model/script/lua_values.h"

namespace paxosstore::model {
namespace {

// Parses the optional first line of a script, such as "#!lua flags=no-writes".
struct Shebang {
  // The source after the shebang. It includes the line break, so line numbers stay the same.
  std::string_view body;
  bool read_only = false;
  std::string error;  // why the shebang line is invalid; empty if it is valid or absent
};

// These flags are accepted, but have no effect in this store.
constexpr std::string_view kAllowances[] = {"allow-oom", "allow-stale", "no-cluster",
                                            "allow-cross-slot-keys"};

void ParseFlags(std::string_view flags, Shebang& shebang) {
  const std::vector<std::string> words =
      absl::StrSplit(absl::string_view(flags.data(), flags.size()), ',', absl::SkipEmpty());
  for (const std::string& flag : words) {
    if (flag == "no-writes") {
      shebang.read_only = true;
    } else if (std::ranges::find(kAllowances, flag) == std::end(kAllowances)) {
      shebang.error = "ERR Unexpected flag in script shebang: " + Quotable(flag);
    }
  }
}

Shebang ParseShebang(std::string_view source) {
  if (!source.starts_with("#!")) return {source, false, {}};
  const size_t end = source.find('\n');
  if (end == std::string_view::npos) return {{}, false, "ERR Invalid script shebang"};
  Shebang shebang{source.substr(end), false, {}};
  const std::vector<std::string> words =
      absl::StrSplit(absl::string_view(source.data() + 2, end - 2), ' ', absl::SkipEmpty());
  if (words.empty() || words[0] != "lua") {
    shebang.error = "ERR Unexpected engine in script shebang: #!" +
                    Quotable(words.empty() ? std::string() : words[0]);
    return shebang;
  }
  constexpr std::string_view kFlags = "flags=";
  for (size_t i = 1; i < words.size(); ++i) {
    const std::string_view word = words[i];
    if (word.starts_with(kFlags)) {
      ParseFlags(word.substr(kFlags.size()), shebang);
    } else {
      shebang.error = "ERR Unknown lua shebang option: " + Quotable(word);
    }
  }
  return shebang;
}

// The chunk name, with which Lua prefixes its error messages.
constexpr char kChunk[] = "@user_script";

int AppendCode(lua_State*, const void* bytes, size_t size, void* code) {
  static_cast<std::string*>(code)->append(static_cast<const char*>(bytes), size);
  return 0;
}

// Returns the bytecode of a script, or the compile error.
std::variant<std::string, Reply> Compile(std::string_view body) {
  const LuaState lua;
  if (LoadText(lua.get(), body, kChunk) != 0) {
    return Reply::Error("ERR Error compiling script (new function): " +
                        TextAt(lua.get(), -1).value_or(""));
  }
  std::string code;
  lua_dump(lua.get(), AppendCode, &code);
  return code;
}

// Returns the bytecode of a script from a cache, because parsing a long script takes a millisecond
// each time. A script always runs from bytecode, so a cache hit behaves exactly like a miss.
std::variant<std::string_view, Reply> CodeOf(std::string_view body) {
  constexpr size_t kCodeBytesMax = 16 << 20;
  struct Codes {
    std::map<std::string, std::string, std::less<>> by_body;
    size_t bytes = 0;
  };
  static thread_local Codes codes;
  const auto found = codes.by_body.find(body);
  if (found != codes.by_body.end()) return found->second;
  auto compiled = Compile(body);
  if (auto* error = std::get_if<Reply>(&compiled)) return std::move(*error);
  std::string& code = std::get<std::string>(compiled);
  if (codes.bytes > kCodeBytesMax) codes = {};
  codes.bytes += body.size() + code.size();
  return codes.by_body.emplace(body, std::move(code)).first->second;
}

void SetGlobal(lua_State* state, const char* name, std::span<const std::string> texts) {
  lua_createtable(state, static_cast<int>(texts.size()), 0);
  for (size_t i = 0; i < texts.size(); ++i) {
    lua_pushlstring(state, texts[i].data(), texts[i].size());
    lua_rawseti(state, -2, static_cast<int>(i + 1));
  }
  lua_setglobal(state, name);
}

// The error handler. It runs before the stack is unwound, and adds the line number to the error.
int AddLine(lua_State* state) {
  // An exceeded work limit is the real cause, whatever the error says.
  if (LuaState::Of(state).exhausted()) {
    lua_pushliteral(state, "the script takes too long");
    lua_replace(state, 1);
  }
  if (lua_type(state, 1) != LUA_TTABLE) {
    const char* const text = lua_tostring(state, 1);
    lua_createtable(state, 0, 2);
    lua_pushfstring(state, "ERR %s", text == nullptr ? "nil" : text);
    lua_setfield(state, -2, "err");
  }
  lua_Debug where;
  for (int level = 1; lua_getstack(state, level, &where) != 0; ++level) {
    lua_getinfo(state, "Sl", &where);
    // Skip C functions, which have no line numbers.
    if (where.currentline < 0) continue;
    lua_pushfstring(state, "%d", where.currentline);
    lua_setfield(state, -2, "line");
    break;
  }
  return 1;
}

// Converts the value on top of the stack to an error reply. This uses none of the script's memory,
// so it cannot fail itself.
Reply PlainFailure(lua_State* state) {
  return Reply::Error("ERR " + TextAt(state, -1).value_or("the script has failed"));
}

// Converts the value on top of the stack to an error reply. The value is the result of AddLine, or
// the text of an error without a line number.
Reply Failure(lua_State* state, std::string_view source) {
  if (lua_type(state, -1) != LUA_TTABLE) return PlainFailure(state);
  std::string text = FieldOf(state, "err").value_or("ERR unknown error");
  text += " script: " + Sha1Hex(source);
  if (const auto line = FieldOf(state, "line")) text += ", on " + (kChunk + (":" + *line)) + ".";
  return Reply::Error(std::move(text));
}

struct Job {
  const Script& script;
  // The code points into the cache, so it must be loaded before the script can pause.
  std::string_view code;
  ScriptRun* run;
  Reply reply;
};

// Runs the job. It is called through lua_cpcall, so out-of-memory errors are caught too.
int Do(lua_State* state) {
  Job& job = *static_cast<Job*>(lua_touserdata(state, 1));
  lua_pushcfunction(state, AddLine);
  const int handler = lua_gettop(state);
  OpenRedis(state, *job.run);
  const std::span<const std::string> keys = job.script.keys;
  SetGlobal(state, "KEYS", keys.size() == 1 && keys[0] == kPlaceholderKey ? keys.first(0) : keys);
  SetGlobal(state, "ARGV", job.script.args);
  CloseGlobals(state);
  if (luaL_loadbuffer(state, job.code.data(), job.code.size(), kChunk) != 0) lua_error(state);
  const bool failed = lua_pcall(state, 0, 1, handler) != 0;
  // An exceeded work limit can surface as an out-of-memory error, so check the limit again.
  if (failed && lua_type(state, -1) != LUA_TTABLE) LuaState::Of(state).Charge(state, 0);
  if (failed) {
    job.reply = Failure(state, job.script.source);
  } else {
    job.reply = PopReply(state, job.run->resp3);
  }
  return 0;
}

// Returns whether a command has failed at a limit of this store, where Redis would have gone on.
bool IsLimitError(const Reply& reply) {
  if (reply.kind != Reply::Kind::kError) return false;
  const std::string_view text =
      std::string_view(reply.text).substr(0, reply.text.find(" script: "));
  const Reply limits[] = {TooLongError(), ReplyBudget::Error(), OutOfRangeError(), NoTimeError()};
  return text.ends_with(kRestriction) ||
         std::ranges::any_of(limits, [&](const Reply& limit) { return text == limit.text; });
}

// Sets the reply of the job. Returns false if a limit of the store has ended the script.
bool RunJob(Job& job) {
  LuaState lua;
  if (lua_cpcall(lua.get(), Do, &job) != 0) job.reply = PlainFailure(lua.get());
  lua.SpendWork();
  const char* const limit = lua.exceeded();
  if (limit == nullptr) return !IsLimitError(job.reply);
  // A script that has caught the error may have skipped some of its writes.
  const bool names_limit =
      job.reply.kind == Reply::Kind::kError && job.reply.text.find(limit) != std::string::npos;
  if (!names_limit) job.reply = Reply::Error(std::string("ERR ") + limit);
  return false;
}

}  // namespace

Reply RunScript(Script script, Keyspace& keys) {
  KeyPrefixes key_prefixes = TakeScriptLimit(script.source);
  const Shebang shebang = ParseShebang(script.source);
  if (!shebang.error.empty()) return Reply::Error(shebang.error);
  const auto code = CodeOf(shebang.body);
  if (const auto* error = std::get_if<Reply>(&code)) return *error;
  const bool has_keys = !script.keys.empty();
  ScriptRun run{keys, has_keys ? keys.ObjectOf(script.keys[0]) : std::string_view(), has_keys,
                script.read_only || shebang.read_only, script.seed};
  Job job{script, std::get<std::string_view>(code), &run, {}};
  run.key_prefixes = std::move(key_prefixes);
  run.can_publish = script.submission != 0;
  bool takes_effect = false;
  keys.UndoUnless([&] { return takes_effect = RunJob(job); });
  if (!run.messages.empty() && (takes_effect || PLANTED_BUG(kUndoneScriptPublishes))) {
    DECISION(run.object, "attaches {} messages to the reply of a script (takes effect: {})",
             run.messages.size(), takes_effect);
    AttachMessages({script.submission, std::move(run.messages)}, job.reply);
  }
  return std::move(job.reply);
}

std::optional<Reply> CheckScript(std::string_view source) {
  const Shebang shebang = ParseShebang(source);
  if (!shebang.error.empty()) return Reply::Error(shebang.error);
  const auto code = CodeOf(shebang.body);
  if (const auto* error = std::get_if<Reply>(&code)) return *error;
  return std::nullopt;
}

std::string Sha1Hex(std::string_view bytes) {
  boost::uuids::detail::sha1 sha1;
  sha1.process_bytes(bytes.data(), bytes.size());
  unsigned int words[5];
  sha1.get_digest(words);
  std::string digest;
  for (const unsigned int word : words) {
    for (int shift = 24; shift >= 0; shift -= 8) digest += static_cast<char>(word >> shift);
  }
  return absl::BytesToHexString(digest);
}

}  // namespace paxosstore::model
