#include "core/model/streams/stream_lag.h"

namespace paxosstore::model {
namespace {

bool MayHaveGapsBehind(const Stream& stream, StreamId id) {
  const StreamId deleted = stream.head().greatest_deleted;
  return stream.head().length > 0 && deleted != StreamId() && id <= deleted;
}

}  // namespace

std::optional<uint64_t> AddedUpTo(const Stream& stream, StreamId id) {
  const StreamHead& head = stream.head();
  if (head.added == 0) return 0;
  if (head.length == 0 && id <= head.last) return head.added;
  if (id == head.last) return head.added;
  if (id > head.last) return std::nullopt;
  const StreamId first = stream.First().value_or(StreamId());
  const bool whole = head.greatest_deleted == StreamId() || head.greatest_deleted < first;
  if (whole && id < first) return head.added - head.length;
  if (whole && id == first) return head.added - head.length + 1;
  return std::nullopt;
}

std::optional<uint64_t> EntriesReadAfterOne(const Stream& stream, const GroupHead& head) {
  if (head.entries_read.has_value() && !MayHaveGapsBehind(stream, head.last)) {
    return *head.entries_read + 1;
  }
  return AddedUpTo(stream, head.last);
}

std::optional<uint64_t> LagOf(const Stream& stream, const GroupHead& head) {
  const uint64_t added = stream.head().added;
  if (added == 0) return 0;
  std::optional<uint64_t> read = head.entries_read;
  if (!read.has_value() || MayHaveGapsBehind(stream, head.last))
    read = AddedUpTo(stream, head.last);
  if (!read.has_value()) return std::nullopt;
  return added - *read;
}

}  // namespace paxosstore::model
