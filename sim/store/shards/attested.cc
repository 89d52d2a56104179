#include "sim/store/shards/attested.h"

#include <algorithm>
#include <optional>

#include "core/base/crc32c.h"
#include "storage/entries/memory_file.h"

namespace paxosstore::sim {

using storage::AlignGroup;
using storage::GroupHeader;
using storage::kFirstGroupAt;
using storage::kGroupAlignment;
using storage::kHeaderBytes;
using storage::SegmentHeader;

namespace {

bool IsLogFile(std::string_view path, std::string_view folder) {
  return path.starts_with(folder) && storage::ParseSlotName(path.substr(folder.size())).has_value();
}

std::optional<storage::LogMark> MarkOfFile(const DiskModel& disk, const std::string& path) {
  const auto bytes = disk.DurableContents(path, storage::kSlotHeaderAt, kHeaderBytes);
  const auto header = storage::DecodeSlotHeader(bytes.ok() ? *bytes : "");
  return header.has_value() ? std::optional(header->mark) : std::nullopt;
}

storage::LogMark MarkOfFolder(const DiskModel& disk, std::string_view folder) {
  for (const std::string& path : disk.DurableNames()) {
    if (!IsLogFile(path, folder)) continue;
    if (const auto mark = MarkOfFile(disk, path)) return *mark;
  }
  return {};
}

// Returns the end of the log according to the file `memory` at `path`.
storage::Sequence RecordedEndOfLog(const DiskModel& disk, const std::string& path) {
  const auto bytes = disk.DurableContents(path, 0, disk.DurableDataEnd(path));
  const auto memory = storage::DecodeMemory(bytes.ok() ? *bytes : "");
  return memory.ok() ? memory->log_end.upto : storage::Sequence();
}

}  // namespace

Attested::Attested(const DiskModel& disk, std::string_view folder)
    : Attested(disk, MarkOfFolder(disk, folder), folder) {}

Attested::Attested(const DiskModel& disk, storage::LogMark mark, std::string_view folder)
    : mark_(mark) {
  std::vector<Found> found;
  for (const std::string& name : disk.DurableNames()) {
    if (!IsLogFile(name, folder)) continue;
    ReadSlot(name, *disk.DurableContents(name, 0, disk.DurableDataEnd(name)), &found);
  }
  for (const Found& group : found) {
    if (group.segment < oldest_) continue;
    if (group.last > last_) last_file_ = group.place.file;
    last_ = std::max(last_, group.last);
    if (group.last <= durable_) groups_.push_back(group.place);
  }
}

void Attested::Hear(const GroupHeader& header) {
  durable_ = std::max(durable_, header.durable_upto);
  incarnation_ = std::max(incarnation_, header.incarnation);
}

void Attested::ReadSlot(const std::string& name, std::string_view bytes,
                        std::vector<Found>* found) {
  if (bytes.size() < kFirstGroupAt) return;
  const std::optional<SegmentHeader> segment =
      storage::DecodeSegmentHeader(bytes.substr(storage::kSegmentHeaderAt), mark_);
  if (!segment.has_value()) return HearRest(name, bytes, kFirstGroupAt);
  // A segment header is written only after all earlier records are durable.
  durable_ = std::max(durable_, segment->first.Previous());
  oldest_ = std::max(oldest_, segment->oldest);
  storage::Sequence next = segment->first;
  uint64_t at = kFirstGroupAt;
  while (at + kHeaderBytes <= bytes.size()) {
    const std::optional<GroupHeader> header = DecodeGroupHeader(bytes.substr(at), mark_);
    if (!header.has_value() || header->offset != at || header->segment != segment->segment ||
        header->first != next || header->end() > bytes.size()) {
      break;
    }
    const std::string_view payload = bytes.substr(at + kHeaderBytes, header->payload_length);
    if (Crc32c(payload) != header->payload_crc) break;
    Hear(*header);
    oldest_ = std::max(oldest_, header->oldest);
    found->push_back({{name, at, header->end() - at}, header->last(), header->segment});
    next = header->last().Next();
    at = AlignGroup(header->end());
  }
  HearRest(name, bytes, at);
}

void Attested::HearRest(const std::string& name, std::string_view bytes, uint64_t at) {
  for (; at + kHeaderBytes <= bytes.size(); at += kGroupAlignment) {
    const std::optional<GroupHeader> header = DecodeGroupHeader(bytes.substr(at), mark_);
    if (!header.has_value() || header->offset != at) continue;
    Hear(*header);
    behind_damage_[name] = std::max(behind_damage_[name], header->last());
  }
}

storage::Sequence Attested::LastSalvageable() const {
  storage::Sequence last = last_;
  for (const auto& [file, record] : behind_damage_) last = std::max(last, record);
  return last;
}

bool Attested::MayEndIn(const std::string& file) const {
  const auto damaged = behind_damage_.find(file);
  return file == last_file_ || (damaged != behind_damage_.end() && damaged->second > last_);
}

std::vector<DiskPlace> Attested::Runs() const {
  std::vector<DiskPlace> runs;
  for (const DiskPlace& group : groups_) {
    const bool follows = !runs.empty() && runs.back().file == group.file &&
                         AlignGroup(runs.back().offset + runs.back().length) == group.offset;
    if (follows) {
      runs.back().length = group.offset + group.length - runs.back().offset;
    } else {
      runs.push_back(group);
    }
  }
  return runs;
}

bool Attested::Covers(uint64_t offset, std::string_view bytes) const {
  for (uint64_t at = std::max<uint64_t>(offset, kFirstGroupAt); at < offset + bytes.size();) {
    const std::optional<GroupHeader> header = DecodeGroupHeader(bytes.substr(at - offset), mark_);
    // A write without a group header initializes a log file. The file's header reveals its loss.
    if (!header.has_value()) return true;
    if (header->last() > durable_) return false;
    at = AlignGroup(header->end());
  }
  return true;
}

std::vector<DiskPlace> FilesBesideLog(const DiskModel& disk, std::string_view folder) {
  std::vector<DiskPlace> files;
  for (const std::string& name : disk.DurableNames()) {
    const uint64_t end = disk.DurableDataEnd(name);
    if (end > 0 && name.starts_with(folder) && !IsLogFile(name, folder))
      files.push_back({name, 0, end});
  }
  return files;
}

std::optional<std::string> LoseFileDetectably(DiskModel& disk, storage::LogMark mark,
                                              const std::string& folder, uint32_t which, bool old,
                                              bool repair) {
  std::vector<std::string> files = disk.DurableNames();
  std::erase_if(files,
                [&](const auto& name) { return !name.starts_with(folder) || name.ends_with('/'); });
  if (files.empty()) return std::nullopt;
  const std::string lost = files[which % files.size()];
  const std::string memory = folder + std::string(storage::MemoryFile::kName);
  const Attested before(disk, mark, folder);
  // If both the log and the file that records its end are lost, only the other replicas can detect
  // the loss. Without repair they are not asked, so one of the two files is kept.
  const bool is_log = IsLogFile(lost, folder);
  const bool other_one_is_gone = is_log ? std::ranges::count(files, memory) == 0
                                        : lost == memory && before.last() == storage::Sequence();
  if (other_one_is_gone && !repair) return std::nullopt;
  // The file `memory` records where the log ends. If the log is already older than that, an old
  // copy of this file would complete a rollback of the whole disk, which a node cannot detect by
  // itself. Rollbacks are injected as a separate fault.
  const storage::Sequence recorded = RecordedEndOfLog(disk, memory);
  if (lost == memory && before.last() < recorded) {
    if (!repair) return std::nullopt;
    old = false;
  }
  disk.LoseFile(lost, old);
  if (!old || !is_log) return lost;
  // A node cannot tell an old copy of its newest log file from the current one if the log still
  // reaches the recorded end. It refuses to start with a file of an earlier log. In both cases the
  // fault deletes the file instead.
  const bool looks_current =
      before.MayEndIn(lost) && Attested(disk, mark, folder).LastSalvageable() >= recorded;
  if (looks_current || MarkOfFile(disk, lost).value_or(mark) != mark) disk.LoseFile(lost, false);
  return lost;
}

}  // namespace paxosstore::sim
