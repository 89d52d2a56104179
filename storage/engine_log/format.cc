#include "storage/engine_log/format.h"

#include <cstring>

#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "storage/log/store_files.h"

namespace paxosstore::storage::engine_log {
uint32_t PlaceNumber(Place place) {
  if (PLANTED_BUG(kEnginePlaceNotCompared)) return 0;
  if (PLANTED_BUG(kEngineStaleGroupRead)) place.segment = SegmentNumber();
  return place.segment.value() * 0x9e3779b1u + static_cast<uint32_t>(place.offset) * 0x85ebca77u;
}

std::string EncodeSegmentHeader(std::string_view magic, const SegmentHeader& header) {
  std::string rest;
  PutFixed32(rest, header.version);
  PutFixed64(rest, header.mark.value());
  PutFixed32(rest, header.segment.value());
  rest.resize(kSegmentHeaderBytes - magic.size() - 4);
  std::string out(magic);
  PutFixed32(out, Crc32c(rest));
  return out + rest;
}

std::optional<SegmentHeader> DecodeSegmentHeader(std::string_view magic, std::string_view bytes) {
  if (bytes.size() < kSegmentHeaderBytes || !bytes.starts_with(magic)) return std::nullopt;
  Decoder in(bytes.substr(magic.size(), kSegmentHeaderBytes - magic.size()));
  const uint32_t crc = in.Fixed32();
  if (crc != Crc32c(in.rest())) return std::nullopt;
  SegmentHeader header;
  header.version = in.Fixed32();
  header.mark = LogMark(in.Fixed64());
  header.segment = SegmentNumber(in.Fixed32());
  return header;
}

void EncodeGroupHeader(const GroupHeader& header, LogMark mark, char* out) {
  std::string rest;
  PutFixed32(rest, header.place.segment.value());
  PutFixed32(rest, static_cast<uint32_t>(header.place.offset));
  PutFixed32(rest, header.payload);
  std::string all;
  PutFixed64(all, mark.value());
  PutFixed32(all, Crc32c(rest));
  all += rest;
  std::memcpy(out, all.data(), kGroupHeaderBytes);
}

std::optional<GroupHeader> DecodeGroupHeader(std::string_view bytes, LogMark mark, Place place) {
  if (bytes.size() < kGroupHeaderBytes) return std::nullopt;
  Decoder in(bytes.substr(0, kGroupHeaderBytes));
  if (in.Fixed64() != mark.value()) return std::nullopt;
  const uint32_t crc = in.Fixed32();
  if (crc != Crc32c(in.rest())) return std::nullopt;
  const bool segment = SegmentNumber(in.Fixed32()) == place.segment;
  const bool offset = in.Fixed32() == place.offset;
  DECISION_IF(offset && !segment, kWholeNode,
              "finds a group of another segment at offset {} of engine segment {}", place.offset,
              place.segment);
  if (!offset || (!segment && !PLANTED_BUG(kEngineStaleGroupRead))) return std::nullopt;
  return GroupHeader{place, in.Fixed32()};
}

std::string FileName(std::string_view prefix, std::string_view kind, SegmentNumber segment) {
  return NumberedName(std::string(prefix).append(kind), segment.value());
}

std::optional<SegmentNumber> ParseFileName(std::string_view prefix, std::string_view kind,
                                           std::string_view name) {
  const auto number = ParseNumberedName(std::string(prefix).append(kind), name, UINT32_MAX);
  if (!number.has_value()) return std::nullopt;
  return SegmentNumber(static_cast<uint32_t>(*number));
}

}  // namespace paxosstore::storage::engine_log
