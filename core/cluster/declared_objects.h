// The key prefixes and databases that are each declared to be one object (docs/SINGLE_OBJECTS.md).
#ifndef PAXOSSTORE_CORE_CLUSTER_DECLARED_OBJECTS_H_
#define PAXOSSTORE_CORE_CLUSTER_DECLARED_OBJECTS_H_

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "core/base/object_of_key.h"

namespace paxosstore {

// Databases have the numbers 0 to 15, as in Redis.
inline constexpr uint32_t kDatabases = 16;
// From this data format on, each of the databases 1 to 15 is one object, even if not declared.
inline constexpr uint32_t kDataFormatOfAllDatabases = 15;

// Returns the name of the object that holds `database`. Database 0 uses it only if it is declared.
// REQUIRES: database < kDatabases.
const std::string& ObjectOfDatabase(uint32_t database);
// Returns the number of the database to which the keys of `object` belong.
uint32_t DatabaseOfObject(std::string_view object);

class DeclaredObjects {
 public:
  static constexpr size_t kCountMax = 64, kPrefixBytesMax = 256;

  // Adds the declared object with the name `object`. Returns InvalidArgument, with a phrase for the
  // operator, if it is invalid or overlaps another one.
  [[nodiscard]] absl::Status Add(std::string object);

  // Returns the name of the object of `key`. The result is a view into `key` or into this table,
  // or is static. REQUIRES: database < kDatabases.
  std::string_view ObjectOf(uint32_t database, std::string_view key) const {
    if (database != 0) return ObjectOfDatabase(database);
    return names_.empty() ? ObjectOfKey(key) : Merged(ObjectOfKey(key));
  }
  // Returns whether this table assigns any key to `object`. That is false for a prefix or database
  // that is not in it, and for an ordinary object whose name has a declared prefix.
  bool Uses(std::string_view object) const;

  bool empty() const { return names_.empty(); }
  // Returns the names of the declared objects in ascending order.
  const std::vector<std::string>& names() const { return names_; }
  friend bool operator==(const DeclaredObjects&, const DeclaredObjects&) = default;

 private:
  // Returns the declared object that takes the place of the ordinary `object`, or else `object`.
  std::string_view Merged(std::string_view object) const;

  std::vector<std::string> names_;
};

// Formats the table as in a configuration file: { databases: 1 prefixes: "rq:" }.
std::string ToString(const DeclaredObjects& declared);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_CLUSTER_DECLARED_OBJECTS_H_
