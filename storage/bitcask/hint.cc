#include "storage/bitcask/hint.h"

#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore::storage::bitcask {
namespace {

constexpr uint64_t kHintVersion = 1;
constexpr uint64_t kBlockHeaderBytes = 8;

uint32_t BlockCrc(SegmentNumber segment, uint64_t at, std::string_view payload) {
  return Crc32c(payload) ^ PlaceNumber({segment, at + 1});
}

// The payload of the block at `*at`, which moves on.
std::optional<std::string_view> NextBlock(std::string_view file, SegmentNumber segment,
                                          uint64_t* at) {
  Decoder in(file.substr(*at));
  const uint32_t crc = in.Fixed32();
  const std::string_view payload = in.BytesFixed32();
  if (!in.ok()) return std::nullopt;
  const bool sound = crc == BlockCrc(segment, *at, payload);
  DECISION_IF(!sound, kWholeNode, "finds a wrong checksum at offset {} of the hint of segment {}",
              *at, segment);
  if (!sound && !PLANTED_BUG(kBitcaskHintUnchecked)) return std::nullopt;
  *at += kBlockHeaderBytes + payload.size();
  return payload;
}

std::optional<HintHeader> DecodeHintHeader(std::string_view payload) {
  Decoder in(payload);
  HintHeader header;
  const uint64_t version = in.Varint();
  header.segment = SegmentNumber(static_cast<uint32_t>(in.Varint()));
  header.end = in.Varint();
  header.bytes = in.Varint();
  if (!in.Finished() || version != kHintVersion) return std::nullopt;
  return header;
}

// Whether all of them are well-formed: whoever is told of one has been told of all.
bool TellAll(std::string_view entries, TellHintEntry tell) {
  Decoder in(entries);
  HintEntry entry;
  while (!in.rest().empty()) {
    if (!ReadHintEntry(in, &entry)) return false;
    tell(entry);
  }
  return true;
}

}  // namespace

std::string EncodeHintBlock(SegmentNumber segment, uint64_t at, std::string_view payload) {
  std::string block;
  PutFixed32(block, BlockCrc(segment, at, payload));
  PutFixed32(block, static_cast<uint32_t>(payload.size()));
  block += payload;
  return block;
}

std::string EncodeHintHeader(const HintHeader& header) {
  std::string payload;
  PutVarint(payload, kHintVersion);
  PutVarint(payload, header.segment.value());
  PutVarint(payload, header.end);
  PutVarint(payload, header.bytes);
  return EncodeHintBlock(header.segment, 0, payload);
}

std::optional<HintHeader> ReadHint(std::string_view file, SegmentNumber segment,
                                   TellHintEntry tell) {
  uint64_t at = 0;
  const std::optional<std::string_view> first = NextBlock(file, segment, &at);
  const auto header = first.has_value() ? DecodeHintHeader(*first) : std::nullopt;
  if (!header.has_value() || header->segment != segment) return std::nullopt;
  std::string entries;
  while (at < file.size()) {
    const std::optional<std::string_view> block = NextBlock(file, segment, &at);
    if (!block.has_value()) return std::nullopt;
    entries += *block;
  }
  if (entries.size() != header->bytes) return std::nullopt;
  if (!TellAll(entries, [](const HintEntry&) {})) return std::nullopt;
  TellAll(entries, tell);
  return header;
}

}  // namespace paxosstore::storage::bitcask
