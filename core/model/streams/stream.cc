#include "core/model/streams/stream.h"

#include <algorithm>

#include "core/base/codec.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore::model {
namespace {

// The first byte of the element name of a stream entry. The elements of groups begin with other
// bytes (stream_group.cc).
constexpr char kStreamEntry = 'e';

std::string NameOf(StreamId id) { return kStreamEntry + Encode(id); }

std::string Pack(std::span<const std::string> fields) {
  std::string bytes;
  for (const std::string& field : fields) PutBytes(bytes, field);
  return bytes;
}

std::vector<std::string> Unpack(std::string_view bytes) {
  std::vector<std::string> fields;
  for (Decoder in(bytes); in.ok() && !in.rest().empty();) fields.emplace_back(in.Bytes());
  return fields;
}

}  // namespace

std::string Encode(const StreamHead& head) {
  std::string bytes;
  PutVarint(bytes, head.length);
  bytes += Encode(head.last);
  bytes += Encode(head.greatest_deleted);
  PutVarint(bytes, head.added);
  PutVarint(bytes, head.groups);
  return bytes;
}

std::optional<StreamHead> DecodeStreamHead(std::string_view bytes) {
  StreamHead head;
  Decoder in(bytes);
  head.length = in.Varint();
  std::string_view ids = in.rest();
  if (!in.ok() || ids.size() < 32) return std::nullopt;
  head.last = DecodeStreamId(ids);
  head.greatest_deleted = DecodeStreamId(ids.substr(16));
  Decoder rest(ids.substr(32));
  head.added = rest.Varint();
  head.groups = rest.Varint();
  return rest.Finished() ? std::optional(head) : std::nullopt;
}

Stream::Stream(Keyspace& keys, std::string_view key)
    : keys_(keys), key_(key), items_(keys, key, KeyType::kStream) {
  // The head is valid, because it was checked when the state was decoded.
  if (!wrong_type() && exists()) {
    head_ = DecodeStreamHead(items_.entry()->value).value_or(StreamHead());
  }
}

void Stream::SetHead(const StreamHead& head) {
  head_ = head;
  if (!exists()) {
    keys_.Create(key_, KeyType::kStream);
    items_.LookAgain();
  }
  keys_.FindForChange(key_)->value = Encode(head_);
}

void Stream::Append(StreamId id, std::span<const std::string> fields) {
  items_.Put(NameOf(id), Pack(fields), /*is_new=*/true);
  StreamHead head = head_;
  ++head.length;
  ++head.added;
  head.last = id;
  SetHead(head);
}

bool Stream::Delete(StreamId id) {
  if (!items_.Delete(NameOf(id))) return false;
  StreamHead head = head_;
  --head.length;
  head.greatest_deleted = std::max(head.greatest_deleted, id);
  SetHead(head);
  return true;
}

void Stream::Trim(std::span<const StreamId> ids) {
  if (ids.empty()) return;
  std::vector<std::string> names;
  for (const StreamId id : ids) names.push_back(NameOf(id));
  items_.RemoveRun(names);
  StreamHead head = head_;
  if (!PLANTED_BUG(kTrimKeepsLength)) head.length -= ids.size();
  DECISION(CurrentObject(), "trims a stream up to entry {}, so its length goes from {} to {}",
           ids.back(), head_.length, head.length);
  SetHead(head);
}

std::optional<std::vector<std::string>> Stream::Get(StreamId id) const {
  const std::optional<std::string> bytes = items_.Get(NameOf(id));
  if (!bytes.has_value()) return std::nullopt;
  return Unpack(*bytes);
}

void Stream::Scan(StreamId from, StreamId to, bool reverse, Visit visit) const {
  if (from > to) return;
  const std::string first = NameOf(from), end = NameOf(to) + '\0';
  items_.Scan({.from = first, .to = end, .reverse = reverse},
              [&](std::string_view name, std::string_view value) {
                return visit(DecodeStreamId(name.substr(1)), Unpack(value));
              });
}

std::optional<StreamId> Stream::FirstOfScan(bool reverse) const {
  std::optional<StreamId> first;
  Scan({}, kStreamIdMax, reverse, [&](StreamId id, const std::vector<std::string>&) {
    first = id;
    return false;
  });
  return first;
}

uint64_t Stream::CountAfter(StreamId id, uint64_t most) const {
  uint64_t count = 0;
  if (id >= head_.last || most == 0) return 0;
  Scan(id.Next(), kStreamIdMax, false,
       [&](StreamId, const std::vector<std::string>&) { return ++count < most; });
  return count;
}

}  // namespace paxosstore::model
