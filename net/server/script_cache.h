// Caches the scripts that this node has seen, by their SHA1. The cache is thread-safe.
//
// A client whose script is missing gets NOSCRIPT, from which it cannot recover inside a pipeline or
// a transaction. Yet the cache must be bounded, because some clients generate a script for each
// call. So it has two parts, and each evicts its least recently used script. Scripts that clients
// refer to by SHA1 have their own part, and no number of EVAL commands can evict them.
#ifndef PAXOSSTORE_NET_SERVER_SCRIPT_CACHE_H_
#define PAXOSSTORE_NET_SERVER_SCRIPT_CACHE_H_

#include <cstddef>
#include <list>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

namespace paxosstore::net {

class ScriptCache {
 public:
  // Adds a script for SCRIPT LOAD, and returns its name, the SHA1 in 40 hexadecimal digits.
  std::string Add(std::string source);
  // Returns whether the script whose SHA1 is `name` is cached. `name` is case-insensitive.
  // This counts as a use of the script, because clients ask before they send a pipeline.
  bool Has(std::string_view name);
  void Clear();
  // Rewrites an EVALSHA of a cached script into an EVAL, and caches the script of an EVAL. Leaves
  // other commands unchanged. A queued command has its own copy of the script from then on.
  void Resolve(std::vector<std::string>& argv);

 private:
  struct Part;
  struct Entry {
    std::string name;
    std::string source;
    Part* part;
  };
  struct Part {
    std::list<Entry> entries;  // The least recently used script is first.
    size_t bytes = 0;
  };
  using Position = std::list<Entry>::iterator;

  // These methods require that `mutex_` is held.
  Position Insert(const std::string& name, std::string source);
  void Use(Position entry, Part& part);
  const Entry* UseByName(std::string_view name);

  std::mutex mutex_;  // guards all fields below
  // The scripts that a client has loaded or referred to by SHA1, and those seen only in EVAL.
  Part named_, unnamed_;
  // The keys of these maps are views into the entries.
  std::map<std::string_view, Position> by_name_, by_source_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SCRIPT_CACHE_H_
