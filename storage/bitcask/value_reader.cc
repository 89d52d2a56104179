#include "storage/bitcask/value_reader.h"

#include <algorithm>
#include <optional>

#include "core/base/status_macros.h"
#include "core/base/threshold.h"

namespace paxosstore::storage::bitcask {
namespace {

constexpr auto kBlockBytes = THRESHOLD(kBitcaskBlockBytes, uint64_t{4096});
// A value of more blocks would push out many others, and cost little more to read than to copy.
constexpr uint64_t kCachedBlocksMax = 4;
constexpr uint64_t kEntryBytes = 128;  // about what the cache takes beside the block

uint64_t LastBlock(uint64_t offset, uint64_t length) { return (offset + length - 1) / kBlockBytes; }

// Some reads go astray once.
constexpr int kTries = 3;

// Whether `*bytes` are the element's; then only its value is left of them.
bool TakeValue(std::string_view name, const Element::State& state, std::string* bytes) {
  const std::optional<Op> op = DecodeOp(*bytes, {state.segment, state.offset});
  if (!op.has_value() || !op->put || op->name != name || op->version != state.version) return false;
  bytes->erase(0, bytes->size() - op->value.size());
  return true;
}

}  // namespace

bool BlockCache::Keeps(SegmentNumber number, uint64_t offset, uint64_t length) const {
  const Segment* segment = CROSSES(kBitcaskBlockBytes, length > kCachedBlocksMax * kBlockBytes)
                               ? nullptr
                               : segments_->Find(number);
  return segment != nullptr && (LastBlock(offset, length) + 1) * kBlockBytes <= segment->end;
}

absl::Status BlockCache::Read(SegmentNumber number, uint64_t offset, uint64_t length,
                              std::string* out) {
  if (!Keeps(number, offset, length)) return segments_->Read(number, offset, length, out);
  out->clear();
  for (uint64_t at = offset; at < offset + length;) {
    ASSIGN_OR_RETURN(const BlockPtr block, ReadBlock(number, at / kBlockBytes));
    const uint64_t piece = std::min(offset + length - at, kBlockBytes - at % kBlockBytes);
    out->append(*block, at % kBlockBytes, piece);
    at += piece;
  }
  return absl::OkStatus();
}

absl::StatusOr<BlockCache::BlockPtr> BlockCache::ReadBlock(SegmentNumber number, uint64_t block) {
  BlockPtr cached = blocks_.Find({number, block});
  if (cached != nullptr) return cached;
  std::string bytes;
  RETURN_IF_ERROR(segments_->Read(number, block * kBlockBytes, kBlockBytes, &bytes));
  if (bytes.size() < kBlockBytes)
    return segments_->Damage(number, block * kBlockBytes, "cut short");
  cached = std::make_shared<const std::string>(std::move(bytes));
  blocks_.Insert({number, block}, cached, kBlockBytes + kEntryBytes);
  return cached;
}

void BlockCache::Forget(SegmentNumber number, uint64_t offset, uint64_t length) {
  for (uint64_t block = offset / kBlockBytes; block <= LastBlock(offset, length); ++block) {
    blocks_.Erase({number, block});
  }
}

absl::Status ValueReader::Read(std::string_view name, const Element::State& state,
                               std::string* value) const {
  const bool here = writer_->ReadPending(state.segment, state.offset, state.length, value) ||
                    cache_.Read(state.segment, state.offset, state.length, value).ok();
  if (here && TakeValue(name, state, value)) return absl::OkStatus();
  cache_.Forget(state.segment, state.offset, state.length);
  return ReadFromDisk(name, state, value);
}

absl::Status ValueReader::ReadFromDisk(std::string_view name, const Element::State& state,
                                       std::string* value) const {
  absl::Status read;
  for (int tries = 0; tries < kTries; ++tries) {
    read = absl::OkStatus();
    if (!writer_->ReadPending(state.segment, state.offset, state.length, value)) {
      read = segments_->Read(state.segment, state.offset, state.length, value);
    }
    if (read.ok() && TakeValue(name, state, value)) return read;
  }
  // If the host now drops the object, no merge reads the damage before the segment is freed.
  if (Segment* const segment = segments_->Find(state.segment)) segment->damaged = true;
  return segments_->Damage(state.segment, state.offset,
                           read.ok() ? "element: checksum mismatch" : std::string(read.message()));
}

}  // namespace paxosstore::storage::bitcask
