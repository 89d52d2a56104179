#include "net/server/script_cache.h"

#include <mutex>
#include <utility>

#include "absl/strings/ascii.h"
#include "core/model/script/script.h"
#include "net/server/server_command.h"

namespace paxosstore::net {
namespace {

// The cache is bounded, because clients may generate a new script for each call.
constexpr size_t kBytesMax = 16 << 20;

}  // namespace

std::string ScriptCache::Add(std::string source) {
  const std::string name = model::Sha1Hex(source);
  const size_t size = source.size() + 2 * name.size();
  const std::lock_guard lock(mutex_);
  const auto [added, is_new] = sources_.emplace(name, std::move(source));
  if (!is_new) return name;
  known_.insert(added->second);
  names_.push_back(name);
  bytes_ += size;
  while (bytes_ > kBytesMax && names_.size() > 1) {
    const auto oldest = sources_.find(names_.front());
    bytes_ -= oldest->second.size() + 2 * oldest->first.size();
    known_.erase(oldest->second);
    sources_.erase(oldest);
    names_.pop_front();
  }
  return name;
}

bool ScriptCache::Has(std::string_view name) const {
  const std::shared_lock lock(mutex_);
  return sources_.contains(absl::AsciiStrToLower(std::string(name)));
}

void ScriptCache::Clear() {
  const std::lock_guard lock(mutex_);
  known_.clear();
  sources_.clear();
  names_.clear();
  bytes_ = 0;
}

void ScriptCache::Resolve(std::vector<std::string>& argv) {
  if (argv.size() < 3 || (argv[0][0] | 0x20) != 'e') return;
  const bool by_name = SameWord(argv[0], "evalsha") || SameWord(argv[0], "evalsha_ro");
  if (!by_name && !SameWord(argv[0], "eval") && !SameWord(argv[0], "eval_ro")) return;
  std::shared_lock lock(mutex_);
  if (!by_name) {
    if (known_.contains(argv[1])) return;
    lock.unlock();
    Add(argv[1]);
    return;
  }
  const auto found = sources_.find(absl::AsciiStrToLower(argv[1]));
  if (found == sources_.end()) return;
  argv[0].erase(4, 3);  // removes "sha"
  argv[1] = found->second;
}

}  // namespace paxosstore::net
