// Finds the objects with records in damaged bytes. Each record has its own checksum, so most of the
// objects can be named.
#ifndef PAXOSSTORE_STORAGE_INSPECT_GAP_OBJECTS_H_
#define PAXOSSTORE_STORAGE_INSPECT_GAP_OBJECTS_H_

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "storage/log/record.h"

namespace paxosstore::admin {

// Returns the name of the record's object, or nullopt if the record has none or is malformed.
std::optional<std::string_view> ObjectOf(const storage::RecordView& record);

// Maps an object's name to whether one of its records is damaged. If so, the name may be wrong too.
using Objects = std::map<std::string, bool>;
// Returns the objects with records in `bytes`, which begin at `offset` in the segment.
Objects ObjectsIn(std::string_view bytes, storage::SegmentNumber segment, uint64_t offset);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_STORAGE_INSPECT_GAP_OBJECTS_H_
