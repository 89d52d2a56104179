#include "storage/main_delta/log_record.h"

#include <utility>

#include "core/base/codec.h"
#include "core/base/crc32c.h"

namespace paxosstore::storage::main_delta {
namespace {

using Kind = LogRecord::Kind;

bool HasBefore(Kind kind) {
  return kind == Kind::kApply || kind == Kind::kImport || kind == Kind::kSwitch;
}
bool HasRuns(Kind kind) { return kind == Kind::kSwitch || kind == Kind::kState; }
bool HasBatch(Kind kind) { return kind != Kind::kDrop && kind != Kind::kSwitch; }

void PutRuns(std::string& out, const std::vector<RunPlace>& runs) {
  PutVarint(out, runs.size());
  for (const RunPlace& run : runs) PutRunPlace(out, run);
}

bool ReadRuns(Decoder& in, std::vector<RunPlace>& runs) {
  const uint64_t count = in.Varint();
  for (uint64_t i = 0; i < count && in.ok(); ++i) {
    runs.push_back(ReadRunPlace(in));
    if (i > 0 && runs[i].first <= runs[i - 1].first) return false;
  }
  return in.ok();
}

}  // namespace

std::string Encode(const LogRecord& record) {
  std::string out;
  PutVarint(out, static_cast<uint64_t>(record.kind));
  PutBytes(out, record.object);
  if (HasBefore(record.kind)) {
    PutVarint(out, record.before.file);
    PutVarint(out, record.before.at);
  }
  if (record.kind == Kind::kApply || HasRuns(record.kind)) PutVarint(out, record.entry.value());
  if (record.kind == Kind::kImport || HasRuns(record.kind)) PutBytes(out, record.progress);
  if (HasRuns(record.kind)) {
    PutVarint(out, record.known_since.value());
    PutRuns(out, record.runs);
  }
  if (HasBatch(record.kind)) PutBytes(out, record.batch);
  return out;
}

std::optional<LogRecord> DecodeLogRecord(std::string_view bytes) {
  Decoder in(bytes);
  const uint64_t kind = in.Varint();
  if (kind < static_cast<uint64_t>(Kind::kApply) || kind > static_cast<uint64_t>(Kind::kState)) {
    return std::nullopt;
  }
  LogRecord record;
  record.kind = static_cast<Kind>(kind);
  record.object = in.Bytes();
  if (HasBefore(record.kind)) {
    record.before.file = in.Varint();
    const uint64_t at = in.Varint();
    if (at > UINT32_MAX) return std::nullopt;
    record.before.at = static_cast<uint32_t>(at);
  }
  if (record.kind == Kind::kApply || HasRuns(record.kind)) record.entry = EntryId(in.Varint());
  if (record.kind == Kind::kImport || HasRuns(record.kind)) record.progress = in.Bytes();
  if (HasRuns(record.kind)) {
    record.known_since = EntryId(in.Varint());
    if (!ReadRuns(in, record.runs)) return std::nullopt;
  }
  if (HasBatch(record.kind)) record.batch = in.Bytes();
  if (!in.Finished()) return std::nullopt;
  return record;
}

void AppendFramed(std::string_view record, engine_log::Place place, std::string& out) {
  PutFixed32(out, Crc32c(record) ^ PlaceNumber(place));
  PutFixed32(out, static_cast<uint32_t>(record.size()));
  out += record;
}

bool ReadFramed(std::string_view bytes, engine_log::Place place, TellRecord tell) {
  bool sound = true;
  while (!bytes.empty()) {
    Decoder in(bytes);
    const uint32_t crc = in.Fixed32();
    const std::string_view record = in.BytesFixed32();
    if (!in.ok()) return false;
    std::optional<LogRecord> decoded;
    if ((Crc32c(record) ^ PlaceNumber(place)) == crc) decoded = DecodeLogRecord(record);
    if (decoded.has_value()) {
      tell({place.segment.value(), static_cast<uint32_t>(place.offset)}, *std::move(decoded));
    } else {
      sound = false;
    }
    bytes.remove_prefix(kRecordLeadBytes + record.size());
    place.offset += kRecordLeadBytes + record.size();
  }
  return sound;
}

}  // namespace paxosstore::storage::main_delta
