#include "sim/store/oracles/probe/inspection_probe.h"

#include <algorithm>

#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "sim/store/oracles/probe/image_recovery.h"
#include "storage/inspect/verify_log.h"
#include "storage/log/file_format.h"
#include "storage/log/record.h"

namespace paxosstore::sim {
namespace {

uint64_t RecordsIn(const admin::LogReport& report, const std::string& file) {
  const auto row = std::ranges::find(report.segments, file, &admin::SegmentReport::file);
  return row == report.segments.end() ? 0 : row->records;
}

// Judges the report on a bit at `offset` of the commit group `group`. `sound` is the report on the
// intact image.
std::optional<std::string> JudgeFlippedGroup(const DiskImage& intact, const DiskPlace& group,
                                             uint64_t offset, const admin::LogReport& sound,
                                             const admin::LogReport& report) {
  if (report.damages.empty()) return "reports no damage";
  // The damage may hide the later group that declares a removed segment free.
  for (size_t i = 1; i < report.damages.size(); ++i) {
    if (!report.damages[i].what.ends_with("is missing"))
      return "reports further damage: " + report.damages[i].what;
  }
  const admin::Damage& found = report.damages.front();
  const uint64_t payload_at = group.offset + storage::kHeaderBytes;
  const uint64_t end = group.offset + group.length;
  // Without its header, the end of a group is unknown.
  const bool has_header = offset >= payload_at;
  if (found.file != group.file || found.from != group.offset || found.until < end ||
      (has_header && found.until != storage::AlignGroup(end)))
    return "reports another place: " + found.what;
  std::string payload;
  intact.at(group.file)->Read(payload_at, end - payload_at, &payload);
  uint64_t records = 0;
  storage::RecordCursor cursor(payload, {}, payload_at);
  for (; const std::optional<storage::RecordView> record = cursor.Next(); ++records) {
    if (record->type == storage::RecordType::kIncarnation) continue;
    const uint64_t within = offset - record->location.offset;
    const bool is_hit = within < record->location.length;
    if (is_hit && within >= sizeof(uint32_t)) continue;  // The record may be unreadable.
    const std::string name(Decoder(record->payload).Bytes());
    if (!found.objects.contains(name) || (is_hit && !found.objects.at(name)))
      return "does not name the object " + name;
  }
  if (has_header &&
      std::ranges::count(found.objects, true, &admin::Objects::value_type::second) > 1)
    return "calls intact records damaged";
  if (RecordsIn(report, group.file) + records != RecordsIn(sound, group.file))
    return "does not count the records around the damage";
  return std::nullopt;
}

// The offsets in a file's header, as the documents of the formats give them.
struct VersionedHeader {
  size_t checksum, version, end;  // The checksum covers the bytes from behind it up to `end`.

  uint32_t Compute(std::string_view bytes) const {
    return Crc32c(bytes.substr(checksum + 4, end - checksum - 4));
  }
};

std::optional<VersionedHeader> FindVersionedHeader(std::string_view bytes) {
  const size_t size = bytes.size();
  if (bytes.ends_with("\x89PXLSMT\n")) return VersionedHeader{size - 48, size - 12, size};
  // The file `route` has no version.
  if (size < 16 || !bytes.starts_with("\x89PX") || bytes.starts_with("\x89PXRTE"))
    return std::nullopt;
  for (const size_t end : {size_t{32}, size_t{64}, size_t{96}, size}) {
    const VersionedHeader header{8, 12, end};
    if (Decoder(bytes.substr(header.checksum)).Fixed32() == header.Compute(bytes)) return header;
  }
  return std::nullopt;
}

}  // namespace

std::optional<std::string> JudgeVerification(const DiskImage& intact, const Attested& attested,
                                             const ImageDamage& damage, const DiskImage& damaged) {
  ImageDisk intact_disk(intact, nullptr), disk(damaged, nullptr);
  const absl::Status start = FindEndOfLog(damaged, /*hints=*/false).status();
  const absl::StatusOr<admin::LogReport> whole = admin::VerifyLog(&disk);
  if (whole.ok() ? whole->damages.empty() != start.ok() : whole.status() != start)
    return "disagrees with a start, which finds " + start.ToString();
  if (!absl::IsDataLoss(start)) return std::nullopt;
  if (!whole.ok()) return "fails instead of reporting the damage";
  for (const admin::Damage& found : whole->damages) {
    if (found.until < found.from) return "reports damage that ends before it begins";
  }
  if (damage.kind != ImageDamage::Kind::kFlippedBit || !storage::ParseSlotName(damage.file))
    return std::nullopt;

  const auto sound = admin::VerifySegment(&intact_disk, damage.file);
  const auto single = admin::VerifySegment(&disk, damage.file);
  if (!sound.ok() || !single.ok() || !sound->damages.empty() || single->damages.empty())
    return "does not tell the damaged file from the intact one";
  for (const DiskPlace& group : attested.groups()) {
    if (group.file != damage.file || damage.offset - group.offset >= group.length) continue;
    if (auto wrong = JudgeFlippedGroup(intact, group, damage.offset, *sound, *whole)) return wrong;
    return JudgeFlippedGroup(intact, group, damage.offset, *sound, *single);
  }
  return std::nullopt;
}

std::optional<std::string> JudgeNewerFormat(const DiskImage& image, RandomStream& random) {
  if (image.empty()) return std::nullopt;
  const auto& [name, original] =
      *std::next(image.begin(), static_cast<ptrdiff_t>(random.Below(image.size())));
  std::string bytes = original->Contents();
  const std::optional<VersionedHeader> header = FindVersionedHeader(bytes);
  if (!header.has_value()) return std::nullopt;
  ++bytes[header->version];
  const bool is_newer = random.Below(2) == 0;
  if (is_newer) StoreFixed32(header->Compute(bytes), bytes.data() + header->checksum);
  const DiskImage changed = {{name, std::make_shared<ImageFile>()}};
  changed.at(name)->Write(0, bytes);
  ImageDisk disk(changed, nullptr);
  const bool is_of_log = name == "memory" || storage::ParseSlotName(name).has_value();
  const auto is_right = [&](const absl::Status& s) { return IsFailedPrecondition(s) == is_newer; };
  if (is_right(storage::CheckFormats(&disk)) &&
      (!is_of_log || is_right(FindEndOfLog(changed, /*hints=*/false).status())))
    return std::nullopt;
  return name + (is_newer ? " has a newer format, and is not refused"
                          : " is damaged, and is refused as a file of a newer format");
}

}  // namespace paxosstore::sim
