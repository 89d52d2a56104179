#include "storage/bitcask/record.h"

#include <utility>

#include "core/base/crc32c.h"
#include "core/base/planted_bug.h"

namespace paxosstore::storage::bitcask {
namespace {

constexpr uint64_t kOpLeadBytes = 8;

uint32_t Load32(std::string_view bytes) { return Decoder(bytes).Fixed32(); }

// Of what an operation and a record say of their own lengths; 0 if that cannot be.
uint64_t OpLength(std::string_view bytes) {
  if (bytes.size() < kOpLeadBytes) return 0;
  const uint64_t length = Load32(bytes.substr(4));
  return length < kOpLeadBytes || length > bytes.size() ? 0 : length;
}
uint64_t RecordLength(std::string_view bytes) {
  if (bytes.size() < kRecordLeadBytes) return 0;
  const uint64_t ops = Load32(bytes.substr(4));
  const uint64_t foot = Load32(bytes.substr(8));
  const uint64_t length = kRecordLeadBytes + ops + foot;
  return length > bytes.size() ? 0 : length;
}

uint32_t RecordCrc(std::string_view lengths, std::string_view foot, Place place) {
  std::string both(lengths);
  both += foot;
  return Crc32c(both) ^ PlaceNumber(place);
}

// REQUIRES: `bytes` are as long as they say.
std::optional<Record> DecodeRecord(std::string_view bytes, Place place) {
  const uint64_t ops = Load32(bytes.substr(4));
  const std::string_view foot = bytes.substr(kRecordLeadBytes + ops);
  if (Load32(bytes) != RecordCrc(bytes.substr(4, 8), foot, place)) return std::nullopt;
  Record record{{}, place, bytes.substr(kRecordLeadBytes, ops), bytes.size()};
  Decoder in(foot);
  if (!ReadFoot(in, &record.foot) || !in.Finished()) return std::nullopt;
  return record;
}

}  // namespace

// --- Feet ---

void AppendFoot(const RecordFoot& foot, std::string& out) {
  PutVarint(out, static_cast<uint64_t>(foot.type));
  PutBytes(out, foot.object);
  PutVarint(out, MUTATE(kFootFieldsSwapped, foot.applied.value(), foot.version));
  PutVarint(out, MUTATE(kFootFieldsSwapped, foot.version, foot.applied.value()));
  PutVarint(out, foot.cleared);
  PutVarint(out, foot.known_since.value());
  PutFixed64(out, foot.digest);
  PutVarint(out, foot.deletions);
  PutVarint(out, foot.origin.value());
  PutBytes(out, foot.progress);
}

bool ReadFoot(Decoder& in, RecordFoot* foot) {
  const uint64_t type = in.Varint();
  foot->type = static_cast<RecordFoot::Type>(type);
  foot->object = in.Bytes();
  foot->applied = EntryId(in.Varint());
  foot->version = in.Varint();
  if (PLANTED_BUG(kFootFieldsSwapped)) {
    foot->applied = EntryId(std::exchange(foot->version, foot->applied.value()));
  }
  foot->cleared = in.Varint();
  foot->known_since = EntryId(in.Varint());
  foot->digest = in.Fixed64();
  foot->deletions = in.Varint();
  foot->origin = SegmentNumber(in.Varint32());
  foot->progress = in.Bytes();
  return in.ok() && type >= 1 && type <= 3;
}

// --- Operations ---

PlacedOp AppendOp(const Op& op, Place base, std::string& out) {
  const size_t begun = out.size();
  out.append(kOpLeadBytes, '\0');
  PutVarint(out, op.put ? 1 : 0);
  PutVarint(out, op.version);
  PutBytes(out, op.name);
  if (op.put) {
    out.append(op.value);
  } else {
    PutVarint(out, op.origin.value());
  }
  const uint32_t length = static_cast<uint32_t>(out.size() - begun);
  StoreFixed32(length, out.data() + begun + 4);
  const Place place{base.segment, base.offset + begun};
  const uint32_t crc = Crc32c(std::string_view(out).substr(begun + 4));
  StoreFixed32(crc ^ PlaceNumber(place), out.data() + begun);
  return {op, static_cast<uint32_t>(place.offset), length};
}

std::optional<Op> DecodeOp(std::string_view bytes, Place place) {
  if (bytes.empty() || OpLength(bytes) != bytes.size()) return std::nullopt;
  if (Load32(bytes) != (Crc32c(bytes.substr(4)) ^ PlaceNumber(place))) return std::nullopt;
  Decoder in(bytes.substr(kOpLeadBytes));
  Op op;
  const uint64_t put = in.Varint();
  op.put = put == 1;
  op.version = in.Varint();
  op.name = in.Bytes();
  if (put > 1 || !in.ok() || op.name.empty()) return std::nullopt;
  if (op.put) {
    op.value = in.rest();
    return op;
  }
  op.origin = SegmentNumber(static_cast<uint32_t>(in.Varint()));
  if (!in.Finished()) return std::nullopt;
  return op;
}

bool ReadOps(const Record& record, absl::FunctionRef<void(const PlacedOp&)> tell) {
  Place place{record.place.segment, record.place.offset + kRecordLeadBytes};
  bool sound = true;
  for (std::string_view rest = record.ops; !rest.empty();) {
    const uint64_t length = OpLength(rest);
    if (length == 0) return false;
    const std::optional<Op> op = DecodeOp(rest.substr(0, length), place);
    sound = sound && op.has_value();
    if (op.has_value()) {
      tell({*op, static_cast<uint32_t>(place.offset), static_cast<uint32_t>(length)});
    }
    rest.remove_prefix(length);
    place.offset += length;
  }
  return sound;
}

// --- Records ---

size_t BeginRecord(std::string& out) {
  out.append(kRecordLeadBytes, '\0');
  return out.size() - kRecordLeadBytes;
}

void FinishRecord(const RecordFoot& foot, size_t begun, Place base, std::string& out) {
  const uint32_t ops = static_cast<uint32_t>(out.size() - begun - kRecordLeadBytes);
  const size_t foot_at = out.size();
  AppendFoot(foot, out);
  StoreFixed32(ops, out.data() + begun + 4);
  StoreFixed32(static_cast<uint32_t>(out.size() - foot_at), out.data() + begun + 8);
  const std::string_view all = out;
  const uint32_t crc =
      RecordCrc(all.substr(begun + 4, 8), all.substr(foot_at), {base.segment, base.offset + begun});
  StoreFixed32(crc, out.data() + begun);
}

bool ReadRecords(std::string_view payload, Place place,
                 absl::FunctionRef<void(const Record&)> tell) {
  bool sound = true;
  while (!payload.empty()) {
    const uint64_t length = RecordLength(payload);
    if (length == 0) return false;
    const std::optional<Record> record = DecodeRecord(payload.substr(0, length), place);
    sound = sound && record.has_value();
    if (record.has_value()) tell(*record);
    payload.remove_prefix(length);
    place.offset += length;
  }
  return sound;
}

}  // namespace paxosstore::storage::bitcask
