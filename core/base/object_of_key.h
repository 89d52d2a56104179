// Maps a key to its object, the unit of replication. The keys of one object share one PaxosLog.
#ifndef PAXOSSTORE_CORE_BASE_OBJECT_OF_KEY_H_
#define PAXOSSTORE_CORE_BASE_OBJECT_OF_KEY_H_

#include <string_view>

namespace paxosstore {

// Returns the name of the object that `key` belongs to: the text between the first '{' and the next
// '}' if that is not empty, otherwise the whole key (the hash tag rule of Redis Cluster). The
// result is a view into `key`.
constexpr std::string_view ObjectOfKey(std::string_view key) {
  const size_t open = key.find('{');
  if (open == std::string_view::npos) return key;
  const size_t close = key.find('}', open + 1);
  if (close == std::string_view::npos || close == open + 1) return key;
  return key.substr(open + 1, close - open - 1);
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_OBJECT_OF_KEY_H_
