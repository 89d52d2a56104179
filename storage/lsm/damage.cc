#include "storage/lsm/damage.h"

#include <optional>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "storage/damaged_object.h"
#include "storage/lsm/merging_cursor.h"
#include "storage/lsm/table_cursor.h"

namespace paxosstore::storage::lsm {
namespace {

std::vector<std::string> ObjectsHit(const ObjectDirectory& objects, const Loss& loss) {
  const std::optional<std::string> from = ObjectOfKey(loss.interval.from);
  const std::optional<std::string> to = ObjectOfKey(loss.interval.to);
  std::vector<std::string> hit;
  auto it = objects.all().lower_bound(from.value_or(std::string()));
  for (; it != objects.all().end() && (!to.has_value() || it->first <= *to); ++it) {
    if (it->second.meta.cleared <= loss.table.last) hit.push_back(it->first);
  }
  return hit;
}

}  // namespace

std::unique_ptr<RecordCursor> MetaRecords(Core* core, std::vector<Loss>* lost) {
  std::vector<std::unique_ptr<RecordCursor>> newest_first;
  const auto add = [&](std::vector<TablePtr> tables) {
    newest_first.push_back(std::make_unique<TableCursor>(
        &core->cache, std::move(tables),
        OnGap([lost](const TableInfo& table, const KeyInterval& interval) {
          lost->push_back({table, interval});
        })));
  };
  for (const TablePtr& table : core->version->level(Family::kMeta, 0)) add({table});
  for (uint32_t level = 1; level < kLevels; ++level) {
    const Version::Level& tables = core->version->level(Family::kMeta, level);
    if (!tables.empty()) add(tables);
  }
  return std::make_unique<MergingCursor>(std::move(newest_first));
}

void GiveUp(Core* core, BatchWriter* writer, const Loss& loss) {
  core->damaged.insert(loss.table.number);
  for (const std::string& object : ObjectsHit(core->objects, loss)) {
    if (core->objects.Find(object) == nullptr) continue;
    if (core->options.keep_damaged) {
      ObjectMeta& meta = core->objects.Change(object).meta;
      MarkAsDamaged(&meta.applied, &meta.progress);
      continue;
    }
    DECISION(object, "gives up its elements: table {} is damaged", loss.table.number);
    writer->Drop(object);
    ++core->counted.damaged_objects;
  }
}

// Memory knows the meta records of all objects that there are: they were read when they were sound,
// or the objects were given up. Of an object that was dropped long ago it knows nothing; if the
// record that says so is lost, an older one of a lower level would bring the object back.
absl::Status WriteMetaAgain(Core* core, BatchWriter* writer, const Loss& loss) {
  core->damaged.insert(loss.table.number);
  std::vector<std::string> again = ObjectsHit(core->objects, loss);
  std::vector<Loss> known;  // this one among them
  const std::unique_ptr<RecordCursor> records = MetaRecords(core, &known);
  for (records->Seek(loss.interval.from); records->Valid(); records->Next()) {
    if (records->key() > loss.interval.to || PLANTED_BUG(kLsmLostDeletionRevives)) break;
    std::optional<std::string> object = ObjectOfKey(records->key());
    if (!object.has_value() || records->key() != MetaKey(*object)) continue;
    // A deletion that can be read now may still be the record that the merge failed to read.
    if (core->objects.FindEvenDropped(*object) != nullptr) continue;
    SOMETIMES_IF(records->record().deleted, kUnreadDeletionRewritten);
    again.push_back(*std::move(object));
  }
  DECISION(kWholeNode, "rewrites the meta records of {}: table {} is damaged", again,
           loss.table.number);
  for (const std::string& object : again) writer->Rewrite(object);
  return records->status();
}

}  // namespace paxosstore::storage::lsm
