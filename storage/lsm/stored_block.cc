#include "storage/lsm/stored_block.h"

#include <lz4.h>
#include <zstd.h>

#include <climits>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/check.h"
#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "storage/lsm/options.h"

namespace paxosstore::storage::lsm {
namespace {

constexpr int kZstdLevel = 1;

// Each thread keeps its contexts, because creating one takes longer than a small block does.
struct ZstdContexts {
  ZstdContexts() { CHECK(compress != nullptr && decompress != nullptr); }
  std::unique_ptr<ZSTD_CCtx, size_t (*)(ZSTD_CCtx*)> compress{ZSTD_createCCtx(), ZSTD_freeCCtx};
  std::unique_ptr<ZSTD_DCtx, size_t (*)(ZSTD_DCtx*)> decompress{ZSTD_createDCtx(), ZSTD_freeDCtx};
};

ZstdContexts& Zstd() {
  thread_local ZstdContexts contexts;
  return contexts;
}

// The number of bytes written to `out`; 0 if they do not fit.
size_t CompressInto(LsmCompression compression, std::string_view raw, std::string& out) {
  if (compression == LsmCompression::kLz4) {
    const int written = LZ4_compress_default(raw.data(), out.data(), static_cast<int>(raw.size()),
                                             static_cast<int>(out.size()));
    return written > 0 ? static_cast<size_t>(written) : 0;
  }
  const size_t written = ZSTD_compressCCtx(Zstd().compress.get(), out.data(), out.size(),
                                           raw.data(), raw.size(), kZstdLevel);
  return ZSTD_isError(written) != 0 ? 0 : written;
}

// Compresses one block. Returns nullopt if the data cannot be compressed or does not become
// smaller.
std::optional<std::string> Compress(LsmCompression compression, std::string_view raw) {
  if (compression == LsmCompression::kNone || raw.size() < 16 || raw.size() > LZ4_MAX_INPUT_SIZE) {
    return std::nullopt;
  }
  // Less than an eighth saved is not worth decompressing for.
  std::string out(raw.size() - raw.size() / 8, '\0');
  const size_t written = CompressInto(compression, raw, out);
  if (written == 0) return std::nullopt;
  out.resize(written);
  return out;
}

// Decompresses one block. Returns nullopt unless the result has exactly `raw_length` bytes.
// Allocates that much.
std::optional<std::string> Decompress(LsmCompression compression, std::string_view stored,
                                      size_t raw_length) {
  if (stored.size() > INT_MAX || raw_length > INT_MAX) return std::nullopt;
  std::string out(raw_length, '\0');
  size_t written = 0;
  if (compression == LsmCompression::kLz4) {
    const int result = LZ4_decompress_safe(
        stored.data(), out.data(), static_cast<int>(stored.size()), static_cast<int>(raw_length));
    if (result < 0) return std::nullopt;
    written = static_cast<size_t>(result);
  } else {
    written = ZSTD_decompressDCtx(Zstd().decompress.get(), out.data(), out.size(), stored.data(),
                                  stored.size());
    if (ZSTD_isError(written) != 0) return std::nullopt;
  }
  if (written != raw_length) return std::nullopt;
  return out;
}

bool Bounded(const BlockHeader& header) {
  if (header.compression == LsmCompression::kNone) {
    return header.raw_length == header.stored_length;
  }
  return header.raw_length <= kCompressedRawMax &&
         header.raw_length <= kCompressionRatioMax * header.stored_length;
}

}  // namespace

uint32_t PlaceNumber(BlockPlace place) {
  const uint64_t mixed = (place.file.value() * 0x9e3779b97f4a7c15u) ^
                         (place.offset * 0xc2b2ae3d27d4eb4fu + 0x165667b19e3779f9u);
  return static_cast<uint32_t>(mixed >> 32) ^ static_cast<uint32_t>(mixed);
}

void AppendStoredBlock(BlockKind kind, std::string_view raw, LsmCompression compression,
                       BlockPlace place, std::string& out) {
  std::optional<std::string> compressed;
  if (raw.size() <= kCompressedRawMax) compressed = Compress(compression, raw);
  if (compressed.has_value() && raw.size() > kCompressionRatioMax * compressed->size()) {
    compressed.reset();
  }
  const std::string_view stored = compressed.has_value() ? std::string_view(*compressed) : raw;
  const LsmCompression used = compressed.has_value() ? compression : LsmCompression::kNone;
  std::string header;
  PutFixed32(header, Crc32c(stored));
  PutFixed32(header, static_cast<uint32_t>(stored.size()));
  PutFixed32(header, static_cast<uint32_t>(raw.size()));
  header.push_back(static_cast<char>(static_cast<uint8_t>(kind) | static_cast<uint8_t>(used) << 4));
  PutFixed32(out, Crc32c(header) ^ PlaceNumber(place));
  out.append(header);
  out.append(stored);
}

std::optional<BlockHeader> DecodeBlockHeader(std::string_view bytes, BlockPlace place) {
  if (bytes.size() < kBlockHeaderBytes) return std::nullopt;
  Decoder in(bytes);
  const uint32_t crc = in.Fixed32() ^ PlaceNumber(place);
  if (crc != Crc32c(bytes.substr(4, kBlockHeaderBytes - 4))) return std::nullopt;
  BlockHeader header;
  header.crc = in.Fixed32();
  header.stored_length = in.Fixed32();
  header.raw_length = in.Fixed32();
  const auto kinds = static_cast<uint8_t>(bytes[kBlockHeaderBytes - 1]);
  if ((kinds & 15) < 1 || (kinds & 15) > 3 || kinds >> 4 > 2) return std::nullopt;
  header.kind = static_cast<BlockKind>(kinds & 15);
  header.compression = static_cast<LsmCompression>(kinds >> 4);
  if (!Bounded(header)) return std::nullopt;
  return header;
}

std::optional<std::string> DecodeStoredBlock(std::string_view bytes, BlockKind kind,
                                             BlockPlace place) {
  const std::optional<BlockHeader> header = DecodeBlockHeader(bytes, place);
  if (!header.has_value() || header->kind != kind) return std::nullopt;
  const std::string_view stored = bytes.substr(kBlockHeaderBytes);
  if (stored.size() != header->stored_length) return std::nullopt;
  if (Crc32c(stored) != header->crc && !PLANTED_BUG(kLsmBlockNotCompared)) {
    DECISION(kWholeNode, "rejects the block at offset {} of table {}: its checksum is wrong",
             place.offset, place.file);
    return std::nullopt;
  }
  if (header->compression == LsmCompression::kNone) return std::string(stored);
  return Decompress(header->compression, stored, header->raw_length);
}

}  // namespace paxosstore::storage::lsm
