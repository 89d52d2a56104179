#include "storage/main_delta/delta_recovery.h"

#include <algorithm>
#include <utility>

#include "core/base/decision.h"
#include "core/base/status_macros.h"
#include "core/elements/element_batch.h"
#include "storage/engine_log/careful_read.h"
#include "storage/engine_log/segment_scan.h"
#include "storage/main_delta/changes.h"

namespace paxosstore::storage::main_delta {
namespace {

using engine_log::Inventory;
using engine_log::Segment;

using RecoveredTables = absl::btree_map<std::string, RecoveredTable>;

class RecordReader final : public engine_log::GroupReader {
 public:
  RecordReader(RecoveredTables& tables, bool keep_damaged)
      : tables_(tables), keep_damaged_(keep_damaged) {}

  bool Read(std::string_view payload, engine_log::Place place) override {
    records_.clear();
    return ReadFramed(payload, place, [&](const Lsn& lsn, LogRecord record) {
      records_.emplace_back(lsn, std::move(record));
    });
  }
  void Take() override {
    for (const auto& [lsn, record] : records_) Replay(record, lsn, tables_, keep_damaged_);
  }

 private:
  RecoveredTables& tables_;
  const bool keep_damaged_;
  std::vector<std::pair<Lsn, LogRecord>> records_;
};

void ReadLogFile(SegmentNumber number, Segment& segment, bool keep_damaged, RecoveredLog& found) {
  const std::string bytes = engine_log::ReadCarefully(*segment.file, segment.bytes);
  found.read_bytes += bytes.size();
  RecordReader reader(found.tables, keep_damaged);
  const engine_log::SegmentScan scan =
      engine_log::ScanSegment(bytes, found.log.segments->mark(), number, reader);
  segment.damaged = scan.damaged;
  segment.end = scan.end;
  found.log.tail = {{number, scan.last_group}, {}};
  if (scan.last_group == 0) return;
  found.log.tail.bytes = bytes.substr(scan.last_group, segment.end - scan.last_group);
}

using Kind = LogRecord::Kind;

// Only a batch that skips entries has to be looked into.
bool Hides(const LogRecord& record, EntryId applied) {
  if (applied != EntryId() && record.entry == applied.Next()) return false;
  const absl::StatusOr<ElementBatch> batch = DecodeElementBatch(record.batch);
  return !batch.ok() || HidesChanges(applied, record.entry, *batch);
}

void ReplayChange(const LogRecord& record, const Lsn& lsn, bool keep_damaged,
                  RecoveredTable& table) {
  if (record.before.none()) {
    table = RecoveredTable();
  } else if (table.head != record.before) {
    if (!keep_damaged) table = RecoveredTable();
    std::erase_if(table.unmerged, [&](const auto& change) { return change.lsn > record.before; });
    table.rootless = true;
    table.root = record.before;
  }
  if (record.kind == Kind::kApply && Hides(record, table.applied)) {
    table.known_since = record.entry;
  }
  table.applied = record.entry;
  table.progress = record.progress;
  table.head = lsn;
  table.unmerged.push_back({lsn, record.entry, record.batch});
}

bool Contains(const RecoveredTable& table, const Lsn& lsn) {
  if (!table.rootless) return table.head >= lsn;
  // With keep_damaged, the table also has the changes from before its gap.
  if (lsn < table.root) return false;
  return table.root == lsn || std::any_of(table.unmerged.begin(), table.unmerged.end(),
                                          [&](const auto& change) { return change.lsn == lsn; });
}

// Where what was merged is not known up to there, the object is as the merge left it.
void ReplaySwitch(const LogRecord& record, const Lsn& lsn, RecoveredTable& table) {
  if (!Contains(table, record.before)) {
    table = RecoveredTable();
    table.head = record.before;
    table.applied = record.entry;
    table.progress = record.progress;
  }
  std::erase_if(table.unmerged, [&](const auto& change) { return change.lsn <= record.before; });
  table.rootless = false;
  table.known_since = std::max(table.known_since, record.known_since);
  table.runs = record.runs;
  table.base_file = lsn.file;
}

void ReplayState(const LogRecord& record, const Lsn& lsn, RecoveredTable& table) {
  table = RecoveredTable();
  table.head = lsn;
  table.applied = record.entry;
  table.progress = record.progress;
  table.known_since = record.known_since;
  table.runs = record.runs;
  table.base_file = lsn.file;
  if (!record.batch.empty()) table.unmerged.push_back({lsn, record.entry, record.batch});
}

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
  ASSIGN_OR_RETURN(Inventory inventory, engine_log::TakeInventory(disk, LogOptions(options)));
  RecoveredLog found;
  found.log.next = inventory.next;
  found.log.segments =
      std::make_unique<engine_log::Segments>(disk, LogOptions(options), std::move(inventory));
  for (auto& [number, segment] : found.log.segments->table())
    ReadLogFile(number, segment, options.keep_damaged, found);
  DECISION_IF(!found.tables.empty(), kWholeNode, "recovers {} objects from the delta log",
              found.tables.size());
  return found;
}

void Replay(const LogRecord& record, const Lsn& lsn,
            absl::btree_map<std::string, RecoveredTable>& tables, bool keep_damaged) {
  if (record.kind == Kind::kDrop) {
    tables.erase(record.object);
    return;
  }
  RecoveredTable& table = tables[record.object];
  if (record.kind == Kind::kSwitch) return ReplaySwitch(record, lsn, table);
  if (record.kind == Kind::kState) return ReplayState(record, lsn, table);
  ReplayChange(record, lsn, keep_damaged, table);
}

}  // namespace paxosstore::storage::main_delta
