#include "storage/log/file_format.h"

#include <algorithm>

#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/base/status_macros.h"

namespace paxosstore::storage {
namespace {

constexpr size_t kMagicBytes = 8, kCheckedFrom = 12;
// Of the file `memory`, whose checksum covers all of it.
constexpr size_t kWholeFile = 0;

struct Kind {
  std::string_view what;
  std::string_view magic;
  size_t header_bytes;
  uint32_t version;  // that this program reads and writes
};

// The formats themselves are described where they are written. Version 1 of the delta log had a
// magic of its own, which is listed so that such a file is refused and not taken for damage.
constexpr Kind kKinds[] = {
    {"log segment", "\x89PXSLT01", 64, 3},    {"hint", "\x89PXHNT01", 96, 1},
    {"memory", "\x89PXMEM01", kWholeFile, 2}, {"bitcask segment", "\x89PXBIT01", 64, 1},
    {"lsm manifest", "\x89PXLSMM\n", 32, 1},  {"delta log", "\x89PXSMDL2", 64, 2},
    {"delta log", "\x89PXSMDL1", 32, 2},      {"main part", "\x89PXSMDM1", 32, 1},
};
constexpr size_t kHeaderBytesMax = 96;
constexpr Kind kTable = {"lsm table", "\x89PXLSMT\n", 48, 1};

absl::Status Unknown(std::string_view name, const Kind& kind, uint32_t version) {
  return absl::FailedPreconditionError(
      std::string(name) + ": is a " + std::string(kind.what) + " of format " +
      std::to_string(version) + ", and this version reads " + std::to_string(kind.version) +
      ": start the version that wrote it; nothing has been changed");
}

// At the end of a sorted table: the checksum, ..., the version, the magic.
absl::Status CheckTable(std::string_view name, std::string_view end) {
  if (end.size() != kTable.header_bytes || !end.ends_with(kTable.magic)) return absl::OkStatus();
  if (Decoder(end).Fixed32() != Crc32c(end.substr(4))) return absl::OkStatus();
  const uint32_t version = Decoder(end.substr(end.size() - kMagicBytes - 4)).Fixed32();
  return version == kTable.version ? absl::OkStatus() : Unknown(name, kTable, version);
}

absl::Status CheckFile(const std::string& name, const File& file) {
  ASSIGN_OR_RETURN(const uint64_t size, file.Size());
  std::string bytes;
  // What cannot be read now is for whoever opens it to judge.
  if (!file.ReadAt(0, kHeaderBytesMax, &bytes).ok()) return absl::OkStatus();
  const bool whole = bytes.starts_with("\x89PXMEM01");
  if (whole && !file.ReadAt(0, size, &bytes).ok()) return absl::OkStatus();
  RETURN_IF_ERROR(CheckFormat(name, bytes));
  if (size < kTable.header_bytes) return absl::OkStatus();
  if (!file.ReadAt(size - kTable.header_bytes, kTable.header_bytes, &bytes).ok()) {
    return absl::OkStatus();
  }
  return CheckTable(name, bytes);
}

}  // namespace

absl::Status CheckFormat(std::string_view name, std::string_view bytes) {
  const auto kind = std::ranges::find_if(
      kKinds, [bytes](const Kind& known) { return bytes.starts_with(known.magic); });
  if (kind == std::end(kKinds) || bytes.size() < std::max(kind->header_bytes, kCheckedFrom + 4)) {
    return absl::OkStatus();
  }
  // The checksum does not cover the magic, and one flipped bit turns that of a main part into that
  // of
  // an old delta log. The name shows that this is damage.
  if (name.starts_with("md-main-") && kind->what == "delta log") return absl::OkStatus();
  if (kind->header_bytes != kWholeFile) bytes = bytes.substr(0, kind->header_bytes);
  Decoder in(bytes.substr(kMagicBytes));
  if (in.Fixed32() != Crc32c(bytes.substr(kCheckedFrom))) return absl::OkStatus();
  const uint32_t version = in.Fixed32();
  return version == kind->version ? absl::OkStatus() : Unknown(name, *kind, version);
}

absl::Status CheckFormats(Disk* disk) {
  ASSIGN_OR_RETURN(const std::vector<std::string> names, disk->List());
  for (const std::string& name : names) {
    const absl::StatusOr<std::unique_ptr<File>> file = disk->Open(name, OpenMode::kExisting);
    if (file.ok()) RETURN_IF_ERROR(CheckFile(name, **file));
  }
  return absl::OkStatus();
}

std::string KnownFormats() {
  std::string text;
  for (const Kind& kind : kKinds) {
    if (text.find(kind.what) != std::string::npos) continue;  // it has two magics
    text += std::string(kind.what) + " " + std::to_string(kind.version) + ", ";
  }
  return text + std::string(kTable.what) + " " + std::to_string(kTable.version);
}

}  // namespace paxosstore::storage
