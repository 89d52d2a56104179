#include <algorithm>

#include "core/elements/element_batch.h"
#include "storage/main_delta/changes.h"
#include "storage/main_delta/delta_recovery.h"

namespace paxosstore::storage::main_delta {
namespace {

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
