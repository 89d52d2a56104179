// The ids of stream entries: two numbers, "1526919030474-55". The first is a time in milliseconds.
#ifndef PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_ID_H_
#define PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_ID_H_

#include <compare>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>

namespace paxosstore::model {

struct StreamId {
  uint64_t ms = 0;
  uint64_t sequence = 0;
  friend auto operator<=>(const StreamId&, const StreamId&) = default;

  // These return the next greater and the next smaller possible id. REQUIRES: this is not the
  // greatest id (for Next) or the least id (for Previous).
  StreamId Next() const;
  StreamId Previous() const;
};
inline constexpr StreamId kStreamIdMax{std::numeric_limits<uint64_t>::max(),
                                       std::numeric_limits<uint64_t>::max()};

std::string ToString(StreamId id);
// Parses a stream id such as "5-1". An id without a sequence number, such as "5", gets
// `sequence_if_missing`. Returns nullopt if `text` is malformed.
std::optional<StreamId> ParseStreamId(std::string_view text, uint64_t sequence_if_missing);
// These parse the start and the end of an id range, as in XRANGE, and return nullopt if it is
// invalid. "-" and "+" are the least and the greatest id, and a leading "(" excludes the id itself.
std::optional<StreamId> ParseRangeStart(std::string_view text);
std::optional<StreamId> ParseRangeEnd(std::string_view text);

// Encode returns 16 bytes that sort like the ids. DecodeStreamId reads the first 16 bytes of
// `bytes`.
std::string Encode(StreamId id);
StreamId DecodeStreamId(std::string_view bytes);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_ID_H_
