#include "storage/main_delta/run.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/crc32c.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"

namespace paxosstore::storage::main_delta {
namespace {

constexpr int kRunReadings = 3;

}  // namespace

void PutRunPlace(std::string& out, const RunPlace& place) {
  PutVarint(out, place.file);
  PutVarint(out, place.offset);
  PutVarint(out, place.blocks_bytes);
  PutVarint(out, place.index_bytes);
  PutFixed32(out, place.index_crc);
  PutVarint(out, place.elements);
  PutBytes(out, place.first);
}

RunPlace ReadRunPlace(Decoder& in) {
  RunPlace place;
  place.file = in.Varint();
  place.offset = in.Varint();
  place.blocks_bytes = in.Varint();
  place.index_bytes = in.Varint();
  place.index_crc = in.Fixed32();
  place.elements = in.Varint();
  place.first = in.Bytes();
  return place;
}

std::string EncodeIndex(const RunIndex& index) {
  std::string out;
  PutVarint(out, index.size());
  for (const BlockPlace& block : index) {
    PutBytes(out, block.first);
    PutVarint(out, block.bytes);
    PutFixed32(out, block.crc);
  }
  return out;
}

std::optional<RunIndex> DecodeIndex(std::string_view bytes, uint64_t blocks_bytes) {
  Decoder in(bytes);
  const uint64_t count = in.Varint();
  if (count == 0 || count > bytes.size()) return std::nullopt;
  RunIndex index;
  uint64_t offset = 0;
  for (uint64_t i = 0; i < count && in.ok(); ++i) {
    BlockPlace block;
    block.first = in.Bytes();
    block.offset = offset;
    block.bytes = in.Varint();
    block.crc = in.Fixed32();
    if (block.bytes > blocks_bytes - offset) return std::nullopt;
    offset += block.bytes;
    index.push_back(std::move(block));
  }
  if (!in.Finished() || offset != blocks_bytes) return std::nullopt;
  return index;
}

// Reads again before it calls anything damaged: a disk may for once fail, or give the wrong bytes.
absl::Status Run::ReadChecked(uint64_t offset, uint64_t length, uint32_t crc,
                              std::string* out) const {
  absl::Status wrong;
  for (int attempt = 0; attempt < kRunReadings; ++attempt) {
    wrong = file_->Read(place_.offset + offset, length, out);
    if (!wrong.ok()) continue;
    if (Crc32c(*out) == crc || PLANTED_BUG(kBlockChecksumIgnored)) return absl::OkStatus();
    wrong = file_->Damage(place_.offset + offset, "checksum mismatch");
    DECISION(kWholeNode, "rejects a block of a main file: {}", wrong);
  }
  // A file with a bad sector goes to quarantine too, because the rest of it can be salvaged.
  if (absl::IsDataLoss(wrong)) file_->damaged = true;
  return wrong;
}

absl::StatusOr<const RunIndex*> Run::Index() const {
  if (index_ != nullptr) return index_.get();
  std::string bytes;
  RETURN_IF_ERROR(ReadChecked(place_.blocks_bytes, place_.index_bytes, place_.index_crc, &bytes));
  std::optional<RunIndex> index = DecodeIndex(bytes, place_.blocks_bytes);
  if (!index.has_value()) {
    return file_->Damage(place_.offset + place_.blocks_bytes, "malformed index");
  }
  index_ = std::make_unique<RunIndex>(*std::move(index));
  return index_.get();
}

absl::StatusOr<Block> Run::ReadBlock(size_t i) const {
  ASSIGN_OR_RETURN(const RunIndex* index, Index());
  const BlockPlace& place = (*index)[i];
  std::string bytes;
  RETURN_IF_ERROR(ReadChecked(place.offset, place.bytes, place.crc, &bytes));
  std::optional<Block> block = Block::Parse(std::move(bytes));
  if (!block.has_value()) return Malformed(i);
  return *std::move(block);
}

absl::Status Run::Malformed(size_t block) const {
  return file_->Damage(place_.offset + (*index_)[block].offset, "malformed block");
}

size_t BlockOf(const RunIndex& index, std::string_view name) {
  const auto after = std::ranges::upper_bound(index, name, std::less<>(), &BlockPlace::first);
  return after == index.begin() ? 0 : static_cast<size_t>(after - index.begin()) - 1;
}

void RunBuilder::Add(std::string_view name, std::string_view value) {
  block_.Add(name, value);
  ++elements_;
  if (CROSSES(kMainBlockBytes, block_.bytes() >= block_bytes_) || BUGGIFY(kTinyBlock))
    FinishBlock();
}

void RunBuilder::FinishBlock() {
  BlockPlace place;
  place.first = block_.first();
  place.offset = blocks_.size();
  const std::string block = block_.Finish();
  place.bytes = block.size();
  place.crc = Crc32c(block);
  blocks_ += block;
  index_.push_back(std::move(place));
}

BuiltRun RunBuilder::Finish() {
  if (!block_.empty()) FinishBlock();
  BuiltRun built;
  const std::string index = EncodeIndex(index_);
  built.place.blocks_bytes = blocks_.size();
  built.place.index_bytes = index.size();
  built.place.index_crc = Crc32c(index);
  built.place.elements = std::exchange(elements_, 0);
  built.place.first = index_.front().first;
  built.bytes = std::exchange(blocks_, {}) + index;
  index_.clear();
  return built;
}

}  // namespace paxosstore::storage::main_delta
