#include "storage/lsm/manifest_format.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/base/status_macros.h"
#include "storage/log/bad_sectors.h"
#include "storage/log/file_format.h"
#include "storage/lsm/stored_block.h"

namespace paxosstore::storage::lsm {
namespace {

constexpr std::string_view kManifestMagic = "\x89PXLSMM\n";
constexpr int kManifestAttempts = 3;

struct EditHeader {
  uint32_t length;
  EditNumber number;
};

// Copies have places of their own, far from those of tables.
BlockPlace Place(uint32_t copy, uint64_t offset) { return {FileNumber(UINT64_MAX - copy), offset}; }

// The edit at `offset`, if a sound one is there.
std::optional<EditHeader> EditAt(std::string_view bytes, uint32_t copy, uint64_t offset) {
  const std::string_view rest = bytes.substr(offset);
  Decoder in(rest);
  const uint32_t crc = in.Fixed32();
  const uint32_t length = in.Fixed32();
  const EditNumber number(in.Fixed64());
  if (!in.ok() || length > in.rest().size()) return std::nullopt;
  const std::string_view covered = rest.substr(4, kEditHeaderBytes - 4 + length);
  if ((Crc32c(covered) ^ PlaceNumber(Place(copy, offset))) != crc) return std::nullopt;
  return EditHeader{length, number};
}

// They may begin anywhere: the one at `end` does not say how long it is.
EditNumber NewestBehind(std::string_view bytes, uint32_t copy, uint64_t end) {
  EditNumber newest;
  for (uint64_t offset = end; offset + kEditHeaderBytes <= bytes.size(); ++offset) {
    const std::optional<EditHeader> edit = EditAt(bytes, copy, offset);
    if (edit.has_value()) newest = std::max(newest, edit->number);
  }
  return newest;
}

// nullopt if there is no such file.
absl::StatusOr<std::optional<std::string>> ReadFile(Disk* disk, const std::string& name,
                                                    IoCounters* counters) {
  absl::StatusOr<std::unique_ptr<File>> file = disk->Open(name, OpenMode::kExisting);
  if (absl::IsNotFound(file.status())) return std::nullopt;
  RETURN_IF_ERROR(file.status());
  ASSIGN_OR_RETURN(const uint64_t size, (*file)->Size());
  std::string bytes;
  RETURN_IF_ERROR((*file)->ReadAt(0, size, &bytes));
  counters->read_bytes += bytes.size();
  RETURN_IF_ERROR(CheckFormat(name, bytes));
  return bytes;
}

// The best of several attempts: a second look tells a read that went wrong from a file that is.
// nullopt if there is no such file.
absl::StatusOr<std::optional<ParsedManifest>> ReadCopy(Disk* disk, uint32_t copy,
                                                       IoCounters* counters) {
  std::optional<ParsedManifest> best;
  absl::Status error;
  for (int attempt = 0; attempt < kManifestAttempts && !(best.has_value() && best->whole);
       ++attempt) {
    const absl::StatusOr<std::optional<std::string>> bytes =
        ReadFile(disk, ManifestName(copy), counters);
    error.Update(bytes.status());
    if (!bytes.ok()) continue;
    if (!bytes->has_value()) return std::nullopt;
    ParsedManifest parsed = ParseManifest(**bytes, copy);
    if (!best.has_value() || parsed.last > best->last) best = std::move(parsed);
  }
  if (best.has_value()) return best;
  if (!absl::IsDataLoss(error)) return error;
  // With a bad sector it is of no use: what is missing would pass for a torn end.
  ASSIGN_OR_RETURN(const std::unique_ptr<File> file,
                   disk->Open(ManifestName(copy), OpenMode::kExisting));
  ASSIGN_OR_RETURN(const uint64_t size, file->Size());
  ParsedManifest parsed = ParseManifest(ReadWhatIsReadable(*file, 0, size), copy);
  return parsed.whole ? std::move(parsed) : ParsedManifest();
}

}  // namespace

std::string ManifestName(uint32_t copy) { return "lsm-manifest-" + std::to_string(copy); }
std::string NewManifestName() { return "lsm-manifest-new"; }

std::string EncodeManifestHeader(uint32_t copy) {
  std::string rest;
  PutFixed32(rest, kManifestFormatVersion);
  PutFixed64(rest, copy);
  PutFixed64(rest, 0);
  std::string out(kManifestMagic);
  PutFixed32(out, Crc32c(rest));
  return out + rest;
}

std::string EncodeEdit(const VersionEdit& edit, EditNumber number, uint32_t copy, uint64_t offset) {
  const std::string payload = Encode(edit);
  std::string rest;
  PutFixed32(rest, static_cast<uint32_t>(payload.size()));
  PutFixed64(rest, number.value());
  rest += payload;
  std::string out;
  PutFixed32(out, Crc32c(rest) ^ PlaceNumber(Place(copy, offset)));
  return out + rest;
}

ParsedManifest ParseManifest(std::string_view bytes, uint32_t copy) {
  ParsedManifest parsed;
  if (bytes.starts_with(EncodeManifestHeader(copy))) parsed.end = kManifestHeaderBytes;
  while (parsed.end > 0 && parsed.end < bytes.size()) {
    const std::optional<EditHeader> edit = EditAt(bytes, copy, parsed.end);
    const bool first = parsed.last == EditNumber();
    if (!edit.has_value() || (!first && edit->number != parsed.last.Next())) break;
    VersionEdit step;
    const std::string_view payload = bytes.substr(parsed.end + kEditHeaderBytes, edit->length);
    if (!DecodeVersionEdit(payload, step) || !parsed.tables.Apply(step)) break;
    parsed.last = edit->number;
    parsed.end += kEditHeaderBytes + edit->length;
  }
  parsed.whole = parsed.last > EditNumber() && parsed.end == bytes.size();
  parsed.newest = parsed.last;
  if (!parsed.whole) parsed.newest = std::max(parsed.last, NewestBehind(bytes, copy, parsed.end));
  return parsed;
}

absl::StatusOr<RecoveredManifest> ReadManifests(Disk* disk, IoCounters* counters) {
  RecoveredManifest recovered;
  EditNumber newest;
  absl::Status unreadable;
  for (uint32_t copy = 1; copy <= kManifestCopies; ++copy) {
    absl::StatusOr<std::optional<ParsedManifest>> parsed = ReadCopy(disk, copy, counters);
    if (!parsed.ok()) unreadable = parsed.status();
    if (!parsed.ok() || !parsed->has_value()) continue;
    recovered.found = true;
    newest = std::max(newest, (*parsed)->newest);
    if ((*parsed)->last > recovered.best.last) recovered.best = **std::move(parsed);
  }
  if (recovered.best.last == newest && newest > EditNumber()) return recovered;
  // Perhaps the one that cannot be read now says what is what.
  RETURN_IF_ERROR(unreadable);
  recovered.best = ParsedManifest();
  recovered.best.last = newest;
  return recovered;
}

}  // namespace paxosstore::storage::lsm
