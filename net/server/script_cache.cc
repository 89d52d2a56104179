#include "net/server/script_cache.h"

#include <mutex>
#include <utility>

#include "absl/strings/ascii.h"
#include "core/base/threshold.h"
#include "core/model/script/script.h"
#include "net/server/server_command.h"

namespace paxosstore::net {
namespace {

constexpr auto kScriptPartBytesMax = THRESHOLD(kCachedScriptBytes, size_t{16} << 20);

// Returns the approximate memory of a cached script, with its name and its index entries.
size_t CachedBytesOf(const std::string& source) { return source.size() + 256; }

}  // namespace

ScriptCache::Position ScriptCache::Insert(const std::string& name, std::string source) {
  if (const auto found = by_name_.find(name); found != by_name_.end()) return found->second;
  unnamed_.bytes += CachedBytesOf(source);
  const auto entry =
      unnamed_.entries.insert(unnamed_.entries.end(), Entry{name, std::move(source), &unnamed_});
  by_name_.emplace(entry->name, entry);
  by_source_.emplace(entry->source, entry);
  return entry;
}

// Makes `entry` the most recently used script of `part`, and evicts others if the part is too
// large.
void ScriptCache::Use(Position entry, Part& part) {
  Part& before = *std::exchange(entry->part, &part);
  before.bytes -= CachedBytesOf(entry->source);
  part.bytes += CachedBytesOf(entry->source);
  part.entries.splice(part.entries.end(), before.entries, entry);
  while (part.bytes > kScriptPartBytesMax && part.entries.size() > 1) {
    const Entry& oldest = part.entries.front();
    part.bytes -= CachedBytesOf(oldest.source);
    by_name_.erase(oldest.name);
    by_source_.erase(oldest.source);
    part.entries.pop_front();
  }
}

const ScriptCache::Entry* ScriptCache::UseByName(std::string_view name) {
  const auto found = by_name_.find(absl::AsciiStrToLower(std::string(name)));
  if (found == by_name_.end()) return nullptr;
  Use(found->second, named_);
  return &*found->second;
}

std::string ScriptCache::Add(std::string source) {
  const std::string name = model::Sha1Hex(source);
  const std::lock_guard lock(mutex_);
  Use(Insert(name, std::move(source)), named_);
  return name;
}

bool ScriptCache::Has(std::string_view name) {
  const std::lock_guard lock(mutex_);
  return UseByName(name) != nullptr;
}

void ScriptCache::Clear() {
  const std::lock_guard lock(mutex_);
  by_name_.clear();
  by_source_.clear();
  named_ = {};
  unnamed_ = {};
}

void ScriptCache::Resolve(std::vector<std::string>& argv) {
  if (argv.size() < 3 || (argv[0][0] | 0x20) != 'e') return;
  const bool by_name = SameWord(argv[0], "evalsha") || SameWord(argv[0], "evalsha_ro");
  if (!by_name && !SameWord(argv[0], "eval") && !SameWord(argv[0], "eval_ro")) return;
  std::unique_lock lock(mutex_);
  if (by_name) {
    const Entry* const entry = UseByName(argv[1]);
    if (entry == nullptr) return;
    argv[0].erase(4, 3);  // removes "sha"
    argv[1] = entry->source;
    return;
  }
  if (const auto found = by_source_.find(argv[1]); found != by_source_.end())
    return Use(found->second, *found->second->part);
  lock.unlock();  // Other loops need not wait for the digest of a long script.
  const std::string name = model::Sha1Hex(argv[1]);
  lock.lock();
  const auto entry = Insert(name, argv[1]);
  Use(entry, *entry->part);
}

}  // namespace paxosstore::net
