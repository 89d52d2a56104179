#include "core/model/strings/string_value.h"

#include <algorithm>
#include <bit>
#include <optional>
#include <utility>

#include "core/base/codec.h"
#include "core/base/threshold.h"
#include "core/model/element_name.h"
#include "core/model/key_versions.h"
#include "core/model/keyspace.h"

namespace paxosstore::model {
namespace {

// Data on disk depends on the size of a chunk, so it must not change.
constexpr int kChunkBits = 13;

uint64_t FirstChunkBytes() { return uint64_t{1} << THRESHOLD(kFirstChunkBits, kChunkBits).value(); }

// Returns the size of the chunk that holds `offset`. All chunks of a real node have the same size.
// If the simulator shrinks the first one, the next ones double until they reach that size.
uint64_t ChunkBytesAt(uint64_t offset) {
  return std::clamp(std::bit_floor(offset), FirstChunkBytes(), uint64_t{1} << kChunkBits);
}

uint64_t StartOfChunkAt(uint64_t offset) { return offset - offset % ChunkBytesAt(offset); }

std::string NameOfChunk(const KeyEntry& string, uint64_t start) {
  return ElementName(string.collection, ToBigEndian(start));
}

bool IsLargeLength(uint64_t length) { return length > 4 * FirstChunkBytes(); }

void OverwritePadded(std::string& text, uint64_t offset, std::string_view bytes) {
  if (text.size() < offset) text.resize(offset, '\0');
  text.replace(offset, bytes.size(), bytes);
}

void WriteChunks(ElementOverlay& elements, KeyEntry& string, uint64_t offset,
                 std::string_view bytes) {
  while (!bytes.empty()) {
    const uint64_t start = StartOfChunkAt(offset);
    const std::string_view part = bytes.substr(0, start + ChunkBytesAt(offset) - offset);
    const std::string name = NameOfChunk(string, start);
    std::optional<std::string> stored;
    if (start < string.chunked_bytes) stored = elements.Get(name);
    if (!stored.has_value()) ++string.elements;
    std::string chunk = std::move(stored).value_or("");
    OverwritePadded(chunk, offset - start, part);
    elements.Put(name, std::move(chunk));
    offset += part.size();
    bytes.remove_prefix(part.size());
  }
  string.chunked_bytes = std::max(string.chunked_bytes, static_cast<uint32_t>(offset));
}

}  // namespace

bool IsLargeString(const KeyEntry& entry) {
  return entry.type == KeyType::kString && IsLargeLength(LengthOf(entry));
}

std::string ReadString(ElementOverlay& elements, const KeyEntry& string, uint64_t offset,
                       uint64_t count) {
  if (offset >= LengthOf(string)) return {};
  if (string.layout == KeyLayout::kPlain) return string.value.substr(offset, count);
  if (!elements.status().ok()) return {};
  count = std::min(count, LengthOf(string) - offset);
  std::string bytes;
  bytes.reserve(count);
  while (bytes.size() < count && elements.status().ok()) {
    const uint64_t at = offset + bytes.size(), start = StartOfChunkAt(at);
    const uint64_t end = std::min(start + ChunkBytesAt(at), offset + count);
    const std::string chunk = elements.Get(NameOfChunk(string, start)).value_or("");
    if (at - start < chunk.size()) bytes.append(chunk, at - start, end - at);
    bytes.resize(end - offset, '\0');
  }
  return bytes;
}

bool StringEquals(ElementOverlay& elements, const KeyEntry& string, std::string_view value) {
  return LengthOf(string) == value.size() && ReadString(elements, string) == value;
}

void WriteString(Keyspace& keys, std::string_view key, uint64_t offset, std::string_view bytes) {
  KeyEntry* const found = keys.FindForChange(key);
  KeyEntry& string = found != nullptr ? *found : keys.Put(key);
  keys.SplitIfLarge(string, offset + bytes.size());
  if (string.layout == KeyLayout::kPlain) return OverwritePadded(string.value, offset, bytes);
  WriteChunks(keys.elements(), string, offset, bytes);
}

void SplitIfLarge(ObjectState& state, ElementOverlay& elements, KeyEntry& entry,
                  uint64_t new_length) {
  if (entry.type != KeyType::kString || entry.layout != KeyLayout::kPlain) return;
  if (!CROSSES(kFirstChunkBits, IsLargeLength(std::max(LengthOf(entry), new_length)))) return;
  if (state.next.keeps_strings_whole || !EnableLayouts(state)) return;
  entry.layout = KeyLayout::kChunked;
  entry.collection = ++state.last_collection;
  WriteChunks(elements, entry, 0, std::exchange(entry.value, {}));
}

}  // namespace paxosstore::model
