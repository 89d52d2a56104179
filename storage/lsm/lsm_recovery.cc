#include "storage/lsm/lsm_recovery.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <tuple>
#include <utility>

#include "core/base/decision.h"
#include "core/base/status_macros.h"
#include "storage/log/quarantine.h"
#include "storage/lsm/damage.h"
#include "storage/lsm/manifest_format.h"

namespace paxosstore::storage::lsm {
namespace {

absl::StatusOr<Recovered> ReadManifest(Core* core) {
  ASSIGN_OR_RETURN(const std::vector<std::string> names, core->disk->List());
  ASSIGN_OR_RETURN(const RecoveredManifest manifest, ReadManifests(core->disk, &core->io));
  core->manifest.Adopt(manifest.best);
  const TableSet& tables = core->manifest.tables();
  core->next_file = tables.next_file;
  core->last = tables.last;
  for (const auto& [number, table] : tables.tables) {
    core->last = std::max(core->last, table.info.last);
  }
  Recovered recovered;
  recovered.empty = !manifest.found;
  for (const std::string& name : names) {
    const std::optional<FileNumber> number = ParseTableName(name);
    if (!number.has_value()) continue;
    core->next_file = std::max(core->next_file, number->Next());
    if (tables.tables.contains(*number)) continue;
    recovered.strays.push_back(*number);
    // A merge that was interrupted leaves some; but without a manifest they are all there is.
    if (manifest.best.end == 0) core->damaged.insert(*number);
  }
  if (manifest.found && !core->damaged.empty()) {
    for (uint32_t copy = 1; copy <= kManifestCopies; ++copy)
      CopyToQuarantine(core->disk, ManifestName(copy));
  }
  recovered.empty = recovered.empty && recovered.strays.empty();
  core->InstallVersion();
  core->flushed = core->last;
  DECISION_IF(!recovered.empty, kWholeNode, "recovers {} LSM tables up to batch {}",
              tables.tables.size(), core->last);
  return recovered;
}

// False if the record is none that an engine writes. An object's meta comes before its ranges.
bool TakeMetaRecord(ObjectDirectory& objects, std::string_view key, const RecordView& record) {
  const std::optional<std::string> object = ObjectOfKey(key);
  if (!object.has_value()) return false;
  const std::optional<std::pair<BatchSeq, uint32_t>> place = ParseRangeKey(key);
  if (!place.has_value()) {
    if (key != MetaKey(*object)) return false;
    ObjectMeta meta;
    if (record.deleted) return true;
    if (!DecodeObjectMeta(record.value, meta)) return false;
    DirectoryEntry& state = objects.Change(*object);
    state.dropped = false;
    state.last = record.seq;
    state.durable_known_since = meta.known_since;
    state.retention = Retention::AfterRestart(meta.applied);
    state.meta = std::move(meta);
    return true;
  }
  RangeDelete range;
  const DirectoryEntry* state = objects.Find(*object);
  if (record.deleted || state == nullptr || place->first < state->meta.cleared) return true;
  if (!DecodeRange(record.value, range)) return false;
  std::tie(range.seq, range.index) = *place;
  objects.AddRange(*object, std::move(range));
  return true;
}

absl::Status LoadObjects(Core* core, std::vector<Loss>* lost) {
  const std::unique_ptr<RecordCursor> records = MetaRecords(core, lost);
  for (records->SeekToFirst(); records->Valid(); records->Next()) {
    const std::string key(records->key());
    if (TakeMetaRecord(core->objects, key, records->record())) continue;
    // Cannot be, unless a checksum has failed us.
    Loss loss;
    loss.table.last = core->last;
    loss.interval = {key, key};
    lost->push_back(std::move(loss));
  }
  return records->status();
}

// Not OK if the file is there and cannot be opened.
absl::StatusOr<bool> IsLongEnough(Disk* disk, const TableInfo& table) {
  const absl::StatusOr<std::unique_ptr<File>> file =
      disk->Open(TableName(table.number), OpenMode::kExisting);
  if (absl::IsNotFound(file.status())) return false;
  RETURN_IF_ERROR(file.status());
  ASSIGN_OR_RETURN(const uint64_t size, (*file)->Size());
  return size >= table.bytes;
}

// Only files that are missing or cut short. To look into each would take long; damage inside shows
// when it is read.
absl::Status FindLostElements(Core* core, std::vector<Loss>* lost) {
  for (uint32_t level = 0; level < kLevels; ++level) {
    for (const TablePtr& table : core->version->level(Family::kElements, level)) {
      ASSIGN_OR_RETURN(const bool long_enough, IsLongEnough(core->disk, table->info()));
      if (long_enough) continue;
      ASSIGN_OR_RETURN(const std::shared_ptr<TableReader> reader, core->cache.Open(*table));
      for (KeyInterval& gap : reader->Gaps()) lost->push_back({table->info(), std::move(gap)});
    }
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<Recovered> Recover(Core* core, BatchWriter* writer) {
  ASSIGN_OR_RETURN(Recovered recovered, ReadManifest(core));
  std::vector<Loss> lost;
  RETURN_IF_ERROR(LoadObjects(core, &lost));
  for (const Loss& loss : lost) core->unread.insert(loss.table.number);
  RETURN_IF_ERROR(FindLostElements(core, &lost));
  // They may be what a merge has made of the missing ones, and its edit is damaged.
  if (!lost.empty()) core->damaged.insert(recovered.strays.begin(), recovered.strays.end());
  for (const Loss& loss : lost) GiveUp(core, writer, loss);
  return recovered;
}

}  // namespace paxosstore::storage::lsm
