#include "core/model/script/script_call.h"

#include <algorithm>
#include <utility>

#include "core/base/imports.h"
#include "core/base/object_of_key.h"
#include "core/model/command_table.h"
#include "core/model/errors.h"
#include "core/model/limits.h"
#include "core/model/number.h"
#include "core/model/script/script_scans.h"
#include "core/model/seed.h"

namespace paxosstore::model {
namespace {

Reply ScriptArityError() {
  return Reply::Error("ERR Wrong number of args calling Redis command from script");
}

Reply ReadOnlyScriptError() {
  return Reply::Error("ERR Write commands are not allowed from read-only scripts.");
}

// A script is one atomic step, so TIME returns the same value throughout it.
Reply TimeInScript(ScriptRun& run, std::vector<std::string>&) {
  if (!run.time_us.has_value()) run.time_us = run.keys.NextScriptTimeUs();
  if (!run.time_us.has_value()) return NoTimeError();
  return Reply::Array({Reply::Bulk(std::to_string(*run.time_us / 1'000'000)),
                       Reply::Bulk(std::to_string(*run.time_us % 1'000'000))});
}

// Implements both PING and ECHO.
Reply PingInScript(ScriptRun&, std::vector<std::string>& argv) {
  if (argv.size() > 2) return WrongArityError("ping");
  return argv.size() == 1 ? Reply::Simple("PONG") : Reply::Bulk(std::move(argv[1]));
}

// The message is sent after the script has taken effect, so its receivers cannot be counted.
Reply PublishInScript(ScriptRun& run, std::vector<std::string>& argv) {
  if (run.read_only) return ReadOnlyScriptError();
  if (auto refusal = CheckNameWithin(run.key_prefixes, argv[1])) return *std::move(refusal);
  if (!run.can_publish) {
    return Reply::Error(std::string("ERR scripts cannot publish until all nodes are upgraded") +
                        kRestriction);
  }
  constexpr uint64_t kBytesOfMessage = 100;
  const uint64_t bytes = run.message_bytes + kBytesOfMessage + argv[1].size() + argv[2].size();
  if (bytes > kValueBytesMax) {
    return Reply::Error("ERR a script can publish at most " + std::to_string(kValueBytesMax) +
                        " bytes" + kRestriction);
  }
  run.message_bytes = bytes;
  run.messages.push_back(
      {EqualsIgnoreCase(argv[0], "spublish"), std::move(argv[1]), std::move(argv[2])});
  return Reply::Integer(0);
}

// A command that the server implements for clients, and that scripts have their own form of.
struct ScriptCommand {
  std::string_view name;
  size_t words_min, words_max;  // These counts include the name.
  Reply (*run)(ScriptRun&, std::vector<std::string>& argv);
};
constexpr ScriptCommand kScriptCommands[] = {
    {"echo", 2, 2, PingInScript},        {"hscan", 3, SIZE_MAX, HashScanInScript},
    {"keys", 2, 2, KeysInScript},        {"ping", 1, SIZE_MAX, PingInScript},
    {"publish", 3, 3, PublishInScript},  {"scan", 2, SIZE_MAX, ScanInScript},
    {"spublish", 3, 3, PublishInScript}, {"time", 1, 1, TimeInScript},
};

// Returns whether `name` is a command, such as DBSIZE, that scripts may call in Redis but not in
// this store. REQUIRES: `name` was not found among the data commands.
bool IsOnlyInRedis(std::string_view name) {
  constexpr std::string_view kNames[] = {"bgsave",
                                         "cluster",
                                         "command",
                                         "dbsize",
                                         "flushall",
                                         "flushdb",
                                         "geoadd",
                                         "geodist",
                                         "geohash",
                                         "geopos",
                                         "georadius",
                                         "georadius_ro",
                                         "georadiusbymember",
                                         "georadiusbymember_ro",
                                         "geosearch",
                                         "geosearchstore",
                                         "info",
                                         "lastsave",
                                         "memory",
                                         "migrate",
                                         "move",
                                         "pfadd",
                                         "pfcount",
                                         "pfmerge",
                                         "pubsub",
                                         "randomkey",
                                         "select",
                                         "slowlog",
                                         "swapdb"};
  return std::ranges::any_of(kNames,
                             [&](std::string_view one) { return EqualsIgnoreCase(name, one); });
}

Reply CallScriptCommand(ScriptRun& run, std::vector<std::string>& argv) {
  for (const ScriptCommand& command : kScriptCommands) {
    if (!EqualsIgnoreCase(argv[0], command.name)) continue;
    const bool fits = argv.size() >= command.words_min && argv.size() <= command.words_max;
    return fits ? command.run(run, argv) : ScriptArityError();
  }
  const std::string unknown = "ERR Unknown Redis command called from script";
  return Reply::Error(IsOnlyInRedis(argv[0]) ? unknown + kRestriction : unknown);
}

}  // namespace

Reply CallFromScript(ScriptRun& run, std::vector<std::string> argv) {
  const CommandSpec* const spec = FindCommand(argv[0]);
  if (spec == nullptr) return CallScriptCommand(run, argv);
  if (spec->group == CommandGroup::kScripting) {
    return Reply::Error("ERR This Redis command is not allowed from script");
  }
  if (!ArityFits(*spec, argv.size())) return ScriptArityError();
  argv.erase(argv.begin());
  Command command{spec, std::move(argv)};
  if (run.read_only && command.MayWrite()) return ReadOnlyScriptError();
  if (auto refusal = CheckCommandWithin(run.key_prefixes, command)) return *std::move(refusal);
  for (const std::string_view key : command.Keys()) {
    if (!MayUseKey(run, key)) return ForeignKeyError();
  }
  if (NeedsSeed(command)) AddSeed(command, NextRandom(run));
  return run.keys.Run(command);
}

bool MayUseKey(const ScriptRun& run, std::string_view key) {
  return run.has_keys && BelongsTo(key, run.object);
}

Reply ForeignKeyError() {
  return Reply::Error(
      std::string("ERR Script attempted to access keys that do not hash to the same slot as its "
                  "KEYS: give all of them the same {tag}, or declare their prefix or database in "
                  "single_objects") +
      kRestriction);
}

uint64_t NextRandom(ScriptRun& run) { return run.random = MixSeed(run.random); }

}  // namespace paxosstore::model
