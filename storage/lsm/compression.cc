#include "storage/lsm/compression.h"

#include <lz4.h>
#include <zstd.h>

#include <climits>

namespace paxosstore::storage::lsm {
namespace {

constexpr int kZstdLevel = 1;

// The number of bytes written to `out`; 0 if they do not fit.
size_t CompressInto(LsmCompression compression, std::string_view raw, std::string& out) {
  if (compression == LsmCompression::kLz4) {
    const int written = LZ4_compress_default(raw.data(), out.data(), static_cast<int>(raw.size()),
                                             static_cast<int>(out.size()));
    return written > 0 ? static_cast<size_t>(written) : 0;
  }
  const size_t written = ZSTD_compress(out.data(), out.size(), raw.data(), raw.size(), kZstdLevel);
  return ZSTD_isError(written) != 0 ? 0 : written;
}

}  // namespace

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
    written = ZSTD_decompress(out.data(), out.size(), stored.data(), stored.size());
    if (ZSTD_isError(written) != 0) return std::nullopt;
  }
  if (written != raw_length) return std::nullopt;
  return out;
}

}  // namespace paxosstore::storage::lsm
