// Caches the scripts that this node has seen, by their SHA1. Any script may be evicted, because a
// client whose script is missing gets NOSCRIPT and sends the source again. The cache is
// thread-safe, and lookups of cached scripts do not block each other.
#ifndef PAXOSSTORE_NET_SERVER_SCRIPT_CACHE_H_
#define PAXOSSTORE_NET_SERVER_SCRIPT_CACHE_H_

#include <cstddef>
#include <deque>
#include <map>
#include <set>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <vector>

namespace paxosstore::net {

class ScriptCache {
 public:
  // Adds a script and returns its name, the SHA1 in 40 hexadecimal digits.
  std::string Add(std::string source);
  // Returns whether the script whose SHA1 is `name` is cached. `name` is case-insensitive.
  bool Has(std::string_view name) const;
  void Clear();
  // Rewrites an EVALSHA of a cached script into an EVAL, and caches the script of an EVAL. Leaves
  // other commands unchanged.
  void Resolve(std::vector<std::string>& argv);

 private:
  mutable std::shared_mutex mutex_;  // guards all fields below
  std::map<std::string, std::string> sources_;
  std::set<std::string_view> known_;  // the values of `sources_`, for lookup by source text
  // The SHA1 names of the cached scripts, oldest first.
  std::deque<std::string> names_;
  size_t bytes_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SCRIPT_CACHE_H_
