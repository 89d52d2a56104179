// How far a consumer group is behind its stream. Where entries were deleted, this may not be known.
#ifndef PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_LAG_H_
#define PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_LAG_H_

#include <cstdint>
#include <optional>

#include "core/model/streams/stream_group.h"

namespace paxosstore::model {

// Returns how many entries were ever added up to and including `id`, or nullopt if unknown.
std::optional<uint64_t> AddedUpTo(const Stream& stream, StreamId id);
// Returns the consumer group's count of entries read (GroupHead::entries_read) after one more
// entry, `head.last`, was delivered to it. Returns nullopt if the count is unknown.
std::optional<uint64_t> EntriesReadAfterOne(const Stream& stream, const GroupHead& head);
// Returns the number of entries that the group has not read, or nullopt if unknown.
std::optional<uint64_t> LagOf(const Stream& stream, const GroupHead& head);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_LAG_H_
