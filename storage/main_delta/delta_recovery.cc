#include "storage/main_delta/delta_recovery.h"

#include <utility>

#include "core/base/status_macros.h"
#include "storage/engine_log/careful_read.h"
#include "storage/engine_log/segment_scan.h"

namespace paxosstore::storage::main_delta {
namespace {

using engine_log::Inventory;
using engine_log::Segment;
using RecoveredTables = absl::btree_map<std::string, RecoveredTable>;

class RecordReader final : public engine_log::GroupReader {
 public:
  explicit RecordReader(RecoveredTables& tables) : tables_(tables) {}

  bool Read(std::string_view payload, engine_log::Place place) override {
    records_.clear();
    return ReadFramed(payload, place, [&](const Lsn& lsn, LogRecord record) {
      records_.emplace_back(lsn, std::move(record));
    });
  }
  void Take() override {
    for (const auto& [lsn, record] : records_) Replay(record, lsn, tables_);
  }

 private:
  RecoveredTables& tables_;
  std::vector<std::pair<Lsn, LogRecord>> records_;
};

class LogReader {
 public:
  LogReader(Disk* disk, const MainDeltaOptions& options) : disk_(disk), options_(options) {}

  absl::StatusOr<RecoveredLog> Read() {
    ASSIGN_OR_RETURN(Inventory inventory, engine_log::TakeInventory(disk_, LogOptions(options_)));
    found_.log.next = inventory.next;
    found_.log.segments =
        std::make_unique<engine_log::Segments>(disk_, LogOptions(options_), std::move(inventory));
    for (auto& [number, segment] : found_.log.segments->table()) ReadFile(number, segment);
    return std::move(found_);
  }

 private:
  void ReadFile(SegmentNumber number, Segment& segment) {
    const std::string bytes = engine_log::ReadCarefully(*segment.file, segment.bytes);
    found_.read_bytes += bytes.size();
    RecordReader reader(found_.tables);
    const engine_log::SegmentScan scan =
        engine_log::ScanSegment(bytes, found_.log.segments->mark(), number, reader);
    segment.damaged = scan.damaged;
    segment.end = scan.end;
    found_.log.tail = {{number, scan.last_group}, {}};
    if (scan.last_group == 0) return;
    found_.log.tail.bytes = bytes.substr(scan.last_group, segment.end - scan.last_group);
  }

  Disk* const disk_;
  const MainDeltaOptions& options_;
  RecoveredLog found_;
};

}  // namespace

engine_log::Options LogOptions(const MainDeltaOptions& options) {
  engine_log::Options log;
  log.prefix = "md-log-";
  log.magic = "\x89PXSMDL2";
  log.version = 2;
  log.segment_bytes = options.log_file_bytes;
  log.flush_bytes = options.flush_bytes;
  log.flush_after = options.flush_after;
  log.retry_after = options.retry_after;
  log.salt = options.salt;
  return log;
}

absl::StatusOr<RecoveredLog> RecoverLog(Disk* disk, const MainDeltaOptions& options) {
  return LogReader(disk, options).Read();
}

}  // namespace paxosstore::storage::main_delta
