#include "storage/engine_log/careful_read.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/threshold.h"

namespace paxosstore::storage::engine_log {
namespace {

constexpr auto kPieceBytes = THRESHOLD(kCarefulReadBytes, uint64_t{1} << 20);
constexpr int kReadingsMax = 8;

std::string ReadPiece(const File& file, uint64_t offset, uint64_t length) {
  std::optional<std::string> last;
  for (int readings = 0; readings < kReadingsMax; ++readings) {
    std::string bytes;
    if (!file.ReadAt(offset, length, &bytes).ok()) continue;
    if (last == bytes) return bytes;
    last = std::move(bytes);
  }
  return std::string(length, '\0');
}

}  // namespace

std::string ReadCarefully(const File& file, uint64_t length) {
  std::string all;
  while (all.size() < length) {
    const uint64_t wanted = kPieceBytes.Cap(length - all.size());
    const std::string piece = ReadPiece(file, all.size(), wanted);
    all += piece;
    if (piece.size() < wanted) break;
  }
  return all;
}

}  // namespace paxosstore::storage::engine_log
