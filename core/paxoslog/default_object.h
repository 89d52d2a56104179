// Each hash slot has a *default object*. Its log is the log of every object of that slot for which
// a replica has no record, so the record of a deleted object can be removed without losing its
// version. docs/DESIGN.md ("Removing tombstones") has the argument. The rules are:
//
// 1. An object without a record has the state of the default object: its chosen entry, its promise
//    and its vote. The first write of the object copies that state into a record.
// 2. A message about the default object speaks for all objects without a record at its sender. It
//    names the others (Message::excluded), and the receiver gives each of them a record first.
// 3. The default object holds only skip values (Value::skip_to), which have no keys.
// 4. A replica removes a record only if rule 1 then gives the object the same state.
#ifndef PAXOSSTORE_CORE_PAXOSLOG_DEFAULT_OBJECT_H_
#define PAXOSSTORE_CORE_PAXOSLOG_DEFAULT_OBJECT_H_

#include <cstdint>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "core/paxoslog/entry_store.h"

namespace paxosstore {

// The first data format with default objects and skip values.
inline constexpr uint32_t kDataFormatOfDefaultObjects = 13;

// No client can reach such an object, because the object of a key never begins with a {tag}.
inline constexpr std::string_view kDefaultObjectPrefix = "{default}";
inline bool IsDefaultObject(std::string_view name) {
  return name.starts_with(kDefaultObjectPrefix);
}
// Returns the prefix and the smallest number that puts the name into `slot`.
std::string DefaultObjectOf(uint32_t slot);

// Visits the objects of `slot` that have a record, including the default object.
void VisitSlot(const StoredObjects& store, uint32_t slot,
               absl::FunctionRef<void(const StoredObjects::Summary&)> visit);

// Like EntryStore::Load, but applies rule 1 to an object without a record.
[[nodiscard]] absl::StatusOr<LogState> LoadOrInherit(const EntryStore& store,
                                                     std::string_view object);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOSLOG_DEFAULT_OBJECT_H_
