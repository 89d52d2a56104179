#include "storage/inspect/verify_log.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "absl/functional/function_ref.h"
#include "core/base/status_macros.h"
#include "storage/entries/memory_file.h"
#include "storage/inspect/log_files.h"
#include "storage/inspect/segment_walk.h"
#include "storage/log/entry_codec.h"
#include "storage/log/log_end.h"
#include "storage/log/log_recovery.h"

namespace paxosstore::admin {
namespace {

using storage::RecordView;

absl::Status Inspect(const Segment& segment, LogReport& report) {
  const storage::Slot& slot = segment.file->slot;
  SegmentReport row;
  row.segment = segment.file->segment->segment;
  row.file = slot.name;
  absl::Status read;
  const auto add_gap = [&](const Gap& gap) {
    row.damaged = true;
    std::string bytes;
    read.Update(slot.file->ReadAt(gap.from, gap.until - gap.from, &bytes));
    report.damages.push_back(
        {slot.name, gap.from, gap.until, gap.why, ObjectsIn(bytes, row.segment, gap.from)});
  };
  const auto any = [](const RecordView&, storage::Sequence) { return true; };
  ASSIGN_OR_RETURN(const SegmentEnd end, WalkSegment(segment, any, add_gap));
  row.records = end.records;
  row.end = end.offset;
  row.torn = end.torn;
  report.segments.push_back(std::move(row));
  return read;
}

// Returns the status that recovery would return if it read every segment instead of its hint.
absl::Status AskRecovery(Disk* disk) {
  const auto replay = [](const RecordView& record) {
    return ObjectOf(record).has_value() ? absl::OkStatus()
                                        : absl::DataLossError("record is malformed");
  };
  const auto read_whole = [](const storage::Slot&, const storage::SegmentHeader&,
                             storage::Sequence) -> std::optional<storage::SegmentSummary> {
    return std::nullopt;
  };
  // Losses that an earlier start has recorded are not reported again.
  ASSIGN_OR_RETURN(const storage::StoredMemory memory, storage::MemoryFile(disk).Read());
  const storage::WholeLog whole{memory.whole_from, replay};
  ASSIGN_OR_RETURN(const storage::RecoveredLog log,
                   storage::RecoverLog(disk, storage::LogMark(), whole, replay, read_whole, [] {}));
  // A running node may have replaced the file while the log was read.
  ASSIGN_OR_RETURN(const storage::StoredMemory now, storage::MemoryFile(disk).Read());
  if (now.number < log.memory)
    return absl::DataLossError("memory: is missing or stale: the log refers to a newer one");
  return storage::CheckLogEnd(disk, memory.log_end, log);
}

bool Tells(const LogReport& report, const absl::Status& status) {
  return std::any_of(report.damages.begin(), report.damages.end(), [&](const Damage& damage) {
    const absl::Status same = storage::DamageError(damage.file, damage.from, damage.what);
    return std::string(status.message()).rfind(std::string(same.message()), 0) == 0;
  });
}

absl::StatusOr<LogReport> ReadLog(Disk* disk) {
  LogReport report;
  ASSIGN_OR_RETURN(const std::vector<LogFile> files, ReadLogFiles(disk));
  for (const Segment& segment : SegmentsInUse(files)) RETURN_IF_ERROR(Inspect(segment, report));
  const absl::Status judged = AskRecovery(disk);
  if (judged.ok()) report.damages.clear();
  if (!judged.ok() && !absl::IsDataLoss(judged)) return judged;
  if (!judged.ok() && !Tells(report, judged)) {
    report.damages.push_back({"", 0, 0, std::string(judged.message()), {}});
  }
  return report;
}

absl::StatusOr<LogReport> ReadSegment(Disk* disk, const std::string& name) {
  LogReport report;
  ASSIGN_OR_RETURN(const LogFile file, ReadLogFile(disk, name));
  if (!file.mark.has_value()) {
    if (!storage::ParseSlotName(name).has_value()) {
      return absl::InvalidArgumentError(name + ": is not a log segment");
    }
    report.damages.push_back({name, 0, storage::kHeaderBytes, "slot header is damaged", {}});
    return report;
  }
  if (!file.segment.has_value()) {
    std::string header;
    RETURN_IF_ERROR(
        file.slot.file->ReadAt(storage::kSegmentHeaderAt, storage::kHeaderBytes, &header));
    const bool fresh = header.find_first_not_of('\0') == std::string::npos;
    if (!fresh) {
      report.damages.push_back({name,
                                storage::kSegmentHeaderAt,
                                storage::kFirstGroupAt,
                                "segment header is damaged",
                                {}});
    }
    return report;
  }
  ASSIGN_OR_RETURN(const std::vector<LogFile> files, ReadLogFiles(disk));
  RETURN_IF_ERROR(Inspect(SegmentOf(file, files), report));
  return report;
}

using ReadFn = absl::FunctionRef<absl::StatusOr<LogReport>()>;

absl::StatusOr<LogReport> ReadTwiceIfDamaged(ReadFn read) {
  absl::StatusOr<LogReport> first = read();
  if (!first.ok() || first->damages.empty()) return first;
  ASSIGN_OR_RETURN(LogReport second, read());
  const auto only_now = [&](const Damage& damage) {
    return std::none_of(first->damages.begin(), first->damages.end(), [&](const Damage& before) {
      return before.file == damage.file && before.from == damage.from && before.what == damage.what;
    });
  };
  std::erase_if(second.damages, only_now);
  return second;
}

}  // namespace

std::optional<std::string_view> ObjectOf(const RecordView& record) {
  if (record.type == storage::RecordType::kIncarnation) return std::nullopt;
  if (record.type == storage::RecordType::kKept) {
    const std::optional<storage::KeptRecord> kept = storage::DecodeKept(record.payload);
    return kept.has_value() ? std::optional(kept->object) : std::nullopt;
  }
  const std::optional<storage::StateRecord> state = storage::DecodeState(record.payload);
  return state.has_value() ? std::optional(state->object) : std::nullopt;
}

Objects ObjectsIn(std::string_view bytes, storage::SegmentNumber segment, uint64_t offset) {
  Objects objects;
  while (!bytes.empty()) {
    size_t step = 1;  // after damage, a record may begin at any byte
    const std::optional<RecordView> record = storage::RecordCursor(bytes, segment, offset).Next();
    const std::optional<std::string_view> object =
        record.has_value() ? ObjectOf(*record) : std::nullopt;
    if (object.has_value()) {
      step = record->location.length;
      const bool sound = storage::DecodeRecord(bytes.substr(0, step), record->location).has_value();
      objects[std::string(*object)] |= !sound;
    }
    bytes.remove_prefix(step);
    offset += step;
  }
  return objects;
}

absl::StatusOr<LogReport> VerifyLog(Disk* disk) {
  return ReadTwiceIfDamaged([&] { return ReadLog(disk); });
}

absl::StatusOr<LogReport> VerifySegment(Disk* disk, const std::string& file) {
  return ReadTwiceIfDamaged([&] { return ReadSegment(disk, file); });
}

}  // namespace paxosstore::admin
