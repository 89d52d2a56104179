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

// A cluster can declare a prefix or a database to be one object (docs/SINGLE_OBJECTS.md). The name
// of such a *declared object* is one of these markers, followed by the prefix or by the number of
// the database. ObjectOfKey never returns such a name. Database 0 is the empty prefix.
inline constexpr std::string_view kPrefixMarker = "{prefix}", kDatabaseMarker = "{db}";

constexpr bool IsDeclaredObject(std::string_view object) {
  return object.starts_with(kPrefixMarker) || object.starts_with(kDatabaseMarker);
}

// Returns whether `object` may hold `key`. A prefix is compared with the key's {tag} if it has one,
// so a declaration only merges objects, and never separates keys that share a tag.
constexpr bool BelongsTo(std::string_view key, std::string_view object) {
  if (object.starts_with(kDatabaseMarker)) return true;
  if (!object.starts_with(kPrefixMarker)) return ObjectOfKey(key) == object;
  return ObjectOfKey(key).starts_with(object.substr(kPrefixMarker.size()));
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_OBJECT_OF_KEY_H_
