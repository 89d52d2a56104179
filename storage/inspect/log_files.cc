#include "storage/inspect/log_files.h"

#include <map>
#include <utility>

#include "core/base/status_macros.h"

namespace paxosstore::admin {

using storage::SegmentNumber;

absl::StatusOr<LogFile> ReadLogFile(Disk* disk, const std::string& name) {
  LogFile file;
  file.slot.name = name;
  file.slot.number = storage::ParseSlotName(name).value_or(0);
  ASSIGN_OR_RETURN(file.slot.file, disk->Open(name, OpenMode::kExisting));
  ASSIGN_OR_RETURN(file.slot.bytes, file.slot.file->Size());
  std::string headers;
  RETURN_IF_ERROR(file.slot.file->ReadAt(0, storage::kFirstGroupAt, &headers));
  const std::optional<storage::SlotHeader> slot = storage::DecodeSlotHeader(headers);
  if (!slot.has_value() || headers.size() < storage::kFirstGroupAt) return file;
  file.mark = slot->mark;
  file.segment = storage::DecodeSegmentHeader(
      std::string_view(headers).substr(storage::kSegmentHeaderAt), slot->mark);
  return file;
}

absl::StatusOr<std::vector<LogFile>> ReadLogFiles(Disk* disk) {
  std::vector<LogFile> files;
  ASSIGN_OR_RETURN(const std::vector<std::string> names, disk->List());
  for (const std::string& name : names) {
    if (!storage::ParseSlotName(name).has_value()) continue;
    ASSIGN_OR_RETURN(LogFile file, ReadLogFile(disk, name));
    files.push_back(std::move(file));
  }
  return files;
}

Segment SegmentOf(const LogFile& file, const std::vector<LogFile>& files) {
  for (const LogFile& other : files) {
    const bool next = other.segment.has_value() && other.mark == file.mark &&
                      other.segment->segment == file.segment->segment.Next();
    if (next) return {&file, other.segment->first};
  }
  return {&file, std::nullopt};
}

std::vector<Segment> SegmentsInUse(const std::vector<LogFile>& files) {
  std::map<SegmentNumber, const LogFile*> found;
  for (const LogFile& file : files) {
    if (file.segment.has_value()) found.emplace(file.segment->segment, &file);
  }
  std::vector<Segment> segments;
  for (const auto& [number, file] : found) {
    const SegmentNumber oldest = found.rbegin()->second->segment->oldest;
    if (number >= oldest) segments.push_back(SegmentOf(*file, files));
  }
  return segments;
}

}  // namespace paxosstore::admin
