// The scripts that this node has seen, by their SHA1. A client whose script is not here gets
// NOSCRIPT and sends it whole; so any of them may be forgotten. Any thread may use it; calls of
// scripts that are here do not wait for each other.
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
  // Returns the script's name: 40 hexadecimal digits.
  std::string Add(std::string source);
  // In any case of letters.
  bool Has(std::string_view name) const;
  void Clear();
  // Turns an EVALSHA of a script that is here into an EVAL, and adds the script of an EVAL. Leaves
  // other commands as they are.
  void Resolve(std::vector<std::string>& argv);

 private:
  mutable std::shared_mutex mutex_;  // for all below
  std::map<std::string, std::string> sources_;
  std::set<std::string_view> known_;  // the same, to find them without their names
  std::deque<std::string> names_;     // the oldest first
  size_t bytes_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SCRIPT_CACHE_H_
