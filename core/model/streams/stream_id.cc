#include "core/model/streams/stream_id.h"

#include <algorithm>

#include "core/base/codec.h"
#include "core/model/number.h"

namespace paxosstore::model {
namespace {

constexpr uint64_t kUint64Max = std::numeric_limits<uint64_t>::max();

}  // namespace

StreamId StreamId::Next() const {
  return sequence == kUint64Max ? StreamId{ms + 1, 0} : StreamId{ms, sequence + 1};
}

StreamId StreamId::Previous() const {
  return sequence == 0 ? StreamId{ms - 1, kUint64Max} : StreamId{ms, sequence - 1};
}

std::string ToString(StreamId id) {
  return std::to_string(id.ms) + "-" + std::to_string(id.sequence);
}

std::optional<StreamId> ParseStreamId(std::string_view text, uint64_t sequence_if_missing) {
  const size_t dash = text.find('-');
  const std::optional<uint64_t> ms = ParseUint64(text.substr(0, dash));
  std::optional<uint64_t> sequence = sequence_if_missing;
  if (dash != std::string_view::npos) sequence = ParseUint64(text.substr(dash + 1));
  if (!ms.has_value() || !sequence.has_value()) return std::nullopt;
  return StreamId{*ms, *sequence};
}

std::optional<StreamId> ParseRangeStart(std::string_view text) {
  if (text == "-") return StreamId();
  if (text == "+") return kStreamIdMax;
  const bool open = text.starts_with('(');
  const std::optional<StreamId> id = ParseStreamId(text.substr(open ? 1 : 0), 0);
  if (!open || !id.has_value()) return id;
  return *id == kStreamIdMax ? std::nullopt : std::optional(id->Next());
}

std::optional<StreamId> ParseRangeEnd(std::string_view text) {
  if (text == "-") return StreamId();
  if (text == "+") return kStreamIdMax;
  const bool open = text.starts_with('(');
  const std::optional<StreamId> id = ParseStreamId(text.substr(open ? 1 : 0), kUint64Max);
  if (!open || !id.has_value()) return id;
  return *id == StreamId() ? std::nullopt : std::optional(id->Previous());
}

std::string Encode(StreamId id) { return ToBigEndian(id.ms) + ToBigEndian(id.sequence); }

StreamId DecodeStreamId(std::string_view bytes) {
  return {FromBigEndian(bytes), FromBigEndian(bytes.substr(std::min<size_t>(bytes.size(), 8)))};
}

}  // namespace paxosstore::model
