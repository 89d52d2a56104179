// CONFIG. It covers the few settings that can be changed at run time, those that clients read when
// they start, and those that tune features which only Redis has.
#include <fnmatch.h>

#include <algorithm>
#include <functional>
#include <utility>

#include "net/server/loops.h"
#include "net/server/server_command.h"

namespace paxosstore::net {

using model::Reply;

namespace {

struct Setting {
  const char* name;
  std::function<std::string(const ServerCore&)> get;
  // If `set` is null, the setting is immutable and accepts only its current value.
  std::function<void(ServerCore&, int64_t)> set;
  // Returns whether `set` may be called with the value.
  std::function<bool(const ServerCore&, int64_t)> accepts = nullptr;
};

std::function<std::string(const ServerCore&)> Fixed(std::string value) {
  return [value](const ServerCore&) { return value; };
}

auto InRange(int64_t least, int64_t most) {
  return [=](const ServerCore&, int64_t value) { return value >= least && value <= most; };
}

// The settings, sorted by name. The Fixed values describe this store in Redis's vocabulary.
const std::vector<Setting>& Settings() {
  static const auto* const settings = new std::vector<Setting>{
      {"appendfsync", Fixed("always"), nullptr},
      {"appendonly", Fixed("yes"), nullptr},
      {"cluster-enabled", Fixed("no"), nullptr},
      {"databases", Fixed(std::to_string(kDatabases)), nullptr},
      {"dir", [](const ServerCore& core) { return core.node.data_dir; }, nullptr},
      {"maxclients",
       [](const ServerCore& core) { return std::to_string(core.shared->clients_max); },
       [](ServerCore& core, int64_t value) {
         core.shared->clients_max = static_cast<uint32_t>(value);
       },
       [](const ServerCore& core, int64_t value) {
         return value >= 1 && value <= core.options.clients_limit;
       }},
      {"maxmemory", Fixed("0"), nullptr},
      {"maxmemory-policy", Fixed("noeviction"), nullptr},
      {"port", [](const ServerCore& core) { return std::to_string(core.node.port); }, nullptr},
      {"proto-max-bulk-len",
       [](const ServerCore& core) { return std::to_string(core.options.bulk_bytes_max); }, nullptr},
      {"save", Fixed(""), nullptr},
      {"slowlog-log-slower-than",
       [](const ServerCore& core) {
         const int64_t ns = core.shared->slow_above.load().ns;
         return std::to_string(ns < 0 ? -1 : ns / 1000);
       },
       [](ServerCore& core, int64_t value) {
         core.shared->slow_above = value < 0 ? Duration() - Seconds(1) : Microseconds(value);
       },
       InRange(-1, 1'000'000'000'000)},
      {"slowlog-max-len",
       [](const ServerCore& core) {
         return std::to_string(core.shared->slow_log.Lock()->size_max);
       },
       [](ServerCore& core, int64_t value) {
         core.shared->slow_log.Lock()->size_max = static_cast<size_t>(value);
       },
       InRange(0, 100'000)},
      {"timeout",
       [](const ServerCore& core) {
         return std::to_string(core.shared->idle_timeout.load().ns / 1'000'000'000);
       },
       [](ServerCore& core, int64_t value) { core.shared->idle_timeout = Seconds(value); },
       InRange(0, 1'000'000'000)},
  };
  return *settings;
}

// These settings tune how Redis keeps its data in memory and have no effect here. Any value is
// stored and returned, so that scripts written for Redis keep working.
struct KeptSetting {
  const char* name;
  const char* usual;
};
constexpr KeptSetting kKept[] = {
    {"active-expire-effort", "1"},
    {"activedefrag", "no"},
    {"activerehashing", "yes"},
    {"dynamic-hz", "yes"},
    {"hash-max-listpack-entries", "512"},
    {"hash-max-listpack-value", "64"},
    {"hash-max-ziplist-entries", "512"},
    {"hash-max-ziplist-value", "64"},
    {"hz", "10"},
    {"jemalloc-bg-thread", "yes"},
    {"lazyfree-lazy-eviction", "no"},
    {"lazyfree-lazy-expire", "no"},
    {"lazyfree-lazy-server-del", "no"},
    {"lazyfree-lazy-user-del", "no"},
    {"lazyfree-lazy-user-flush", "no"},
    {"lfu-decay-time", "1"},
    {"lfu-log-factor", "10"},
    {"list-compress-depth", "0"},
    {"list-max-listpack-size", "-2"},
    {"list-max-ziplist-size", "-2"},
    {"maxmemory-samples", "5"},
    {"proto-inline-max-size", "65536"},
    {"set-max-intset-entries", "512"},
    {"stream-node-max-bytes", "4096"},
    {"stream-node-max-entries", "100"},
    {"zset-max-listpack-entries", "128"},
    {"zset-max-listpack-value", "64"},
    {"zset-max-ziplist-entries", "128"},
    {"zset-max-ziplist-value", "64"},
};

const KeptSetting* FindKept(std::string_view name) {
  for (const KeptSetting& setting : kKept) {
    if (SameWord(setting.name, name)) return &setting;
  }
  return nullptr;
}

const Setting* FindSetting(std::string_view name) {
  for (const Setting& setting : Settings()) {
    if (SameWord(setting.name, name)) return &setting;
  }
  return nullptr;
}

Reply SetFailed(std::string_view name, const std::string& why) {
  return Reply::Error("ERR CONFIG SET failed (possibly related to argument '" + std::string(name) +
                      "') - " + why);
}

// Returns the error for an invalid name or value, if any. Changes nothing.
std::optional<Reply> SetFault(const ServerCore& core, const std::string& name,
                              const std::string& value) {
  if (FindKept(name) != nullptr) return std::nullopt;
  const Setting* setting = FindSetting(name);
  if (setting == nullptr) {
    return Reply::Error("ERR Unknown option or number of arguments for CONFIG SET - '" + name +
                        "'");
  }
  if (setting->set == nullptr) {
    if (SameWord(setting->get(core), value)) return std::nullopt;
    return SetFailed(name, "can't set immutable config");
  }
  const std::optional<int64_t> number = ParseInteger(value);
  if (!number.has_value()) return SetFailed(name, "argument couldn't be parsed into an integer");
  if (!setting->accepts(core, *number)) return SetFailed(name, "argument is out of range");
  return std::nullopt;
}

}  // namespace

OptionalReply ConfigGet(ServerCall& call) {
  auto all = call.core.shared->kept_settings.Lock().value;
  for (const KeptSetting& setting : kKept) all.emplace(setting.name, setting.usual);
  for (const Setting& setting : Settings()) all.emplace(setting.name, setting.get(call.core));
  std::vector<Reply> found;
  for (auto& [name, value] : all) {
    const bool wanted = std::any_of(
        call.argv.begin() + 2, call.argv.end(), [&name = name](const std::string& pattern) {
          return fnmatch(pattern.c_str(), name.c_str(), FNM_CASEFOLD) == 0;
        });
    if (!wanted) continue;
    found.push_back(Reply::Bulk(name));
    found.push_back(Reply::Bulk(std::move(value)));
  }
  return Reply::Map(std::move(found));
}

OptionalReply ConfigSet(ServerCall& call) {
  const std::vector<std::string>& argv = call.argv;
  if (argv.size() % 2 != 0) return model::WrongArityError("config|set");
  // Validate all names and values before changing anything.
  for (size_t i = 2; i < argv.size(); i += 2) {
    if (auto fault = SetFault(call.core, argv[i], argv[i + 1])) return fault;
  }
  for (size_t i = 2; i < argv.size(); i += 2) {
    if (const KeptSetting* const kept = FindKept(argv[i])) {
      call.core.shared->kept_settings.Lock().value[kept->name] = argv[i + 1];
      continue;
    }
    const Setting& setting = *FindSetting(argv[i]);
    if (setting.set != nullptr) setting.set(call.core, *ParseInteger(argv[i + 1]));
  }
  return Reply::Ok();
}

OptionalReply ConfigResetStat(ServerCall& call) {
  for (ServerCore& there : call.core.shared->cores) {
    NotifyLoop(call.core, call.client, there, [](ServerCore& core) {
      core.counters = {};
      core.command_stats.Reset();
    });
  }
  return Reply::Ok();
}

}  // namespace paxosstore::net
