#include "net/server/scan_cursor.h"

#include "core/model/cursor.h"

namespace paxosstore::net {
namespace {

constexpr uint64_t kCursorMark = uint64_t{1} << 52;
constexpr uint64_t kFieldCursorMark = 2 * kCursorMark - (uint64_t{1} << kFieldPlaceBits);

uint32_t ScanEpochs(uint32_t shards) {
  return static_cast<uint32_t>((kFieldCursorMark - kCursorMark) >> kFieldPlaceBits) / shards;
}

}  // namespace

uint32_t ScanEpochOf(uint64_t committed_moves, uint32_t shards) {
  return static_cast<uint32_t>(committed_moves % ScanEpochs(shards));
}

std::optional<ScanPosition> ParseScanCursor(std::string_view text, uint32_t shards) {
  const std::optional<uint64_t> cursor = model::ParseCursor(text);
  if (cursor == 0) return ScanPosition();
  if (cursor.value_or(0) < kCursorMark) return std::nullopt;
  const uint64_t bits = *cursor - kCursorMark;
  const uint64_t epoch = (bits >> kFieldPlaceBits) / shards;
  if (epoch >= ScanEpochs(shards)) return std::nullopt;
  return ScanPosition{static_cast<uint32_t>((bits >> kFieldPlaceBits) % shards),
                      static_cast<uint32_t>((bits >> kKeyPlaceBits) % kObjectPlaces),
                      static_cast<uint32_t>(bits % (1 << kKeyPlaceBits)),
                      static_cast<uint32_t>(epoch)};
}

std::optional<uint64_t> ParseFieldCursor(std::string_view text) {
  const std::optional<uint64_t> cursor = model::ParseCursor(text);
  if (cursor == 0) return 0;
  if (cursor.value_or(0) < kFieldCursorMark || *cursor >= 2 * kCursorMark) return std::nullopt;
  return *cursor - kFieldCursorMark;
}

uint64_t ScanCursorOf(ScanPosition next, uint32_t shards) {
  const uint64_t bits = (uint64_t{next.shard} << kFieldPlaceBits) +
                        (uint64_t{next.object_place} << kKeyPlaceBits) + next.key_place;
  if (bits >> kFieldPlaceBits >= shards) return 0;
  return kCursorMark + (uint64_t{next.epoch} * shards << kFieldPlaceBits) + bits;
}

uint64_t FieldCursorOf(std::optional<uint64_t> next_place) {
  return next_place.has_value() ? kFieldCursorMark + *next_place : 0;
}

}  // namespace paxosstore::net
