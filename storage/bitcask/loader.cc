#include "storage/bitcask/loader.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/decision.h"
#include "core/base/status_macros.h"
#include "storage/bitcask/hint.h"
#include "storage/damaged_object.h"
#include "storage/engine_log/careful_read.h"

namespace paxosstore::storage::bitcask {
namespace {

using engine_log::Inventory;

class Loader {
 public:
  Loader(Disk* disk, const BitcaskOptions& options, Directory* directory)
      : disk_(disk), options_(options), directory_(directory) {}

  absl::StatusOr<Loaded> Load() {
    const engine_log::Options log = LogOptions(options_);
    ASSIGN_OR_RETURN(Inventory inventory, engine_log::TakeInventory(disk_, log));
    FindHints(inventory);
    loaded_.keeps_damaged = options_.keep_damaged;
    loaded_.next = inventory.next;
    loaded_.segments = std::make_unique<Segments>(disk_, log, std::move(inventory));
    Segments::Table& table = loaded_.segments->table();
    if (!table.empty()) last_ = table.rbegin()->first;
    loaded_.tail.place.segment = last_;
    for (auto& [number, segment] : table) {
      if (number == last_ || !TakeHint(number, segment)) ReadSegment(number, segment);
    }
    for (Object* object : directory_->objects()) {
      if (directory_->FinishObject(*object)) continue;
      if (options_.keep_damaged) {
        MarkAsDamaged(&object->applied, &object->progress);
      } else {
        loaded_.given_up.emplace_back(object->name());
      }
    }
    DECISION_IF(!loaded_.given_up.empty(), kWholeNode,
                "gives up the objects {}, which are incomplete in Bitcask", loaded_.given_up);
    return std::move(loaded_);
  }

 private:
  void FindHints(Inventory& inventory) {
    for (const std::string& name : inventory.others) {
      const auto number = engine_log::ParseFileName(options_.prefix, kHintKind, name);
      if (!number.has_value()) continue;
      inventory.next = std::max(inventory.next, number->Next());
      if (inventory.segments.contains(*number)) {
        hints_.insert(*number);
      } else {
        inventory.rubbish.push_back(name);
      }
    }
  }

  bool TakeHint(SegmentNumber number, Segment& segment) {
    if (!hints_.contains(number)) return false;
    const auto file =
        disk_->Open(FileName(options_.prefix, kHintKind, number), OpenMode::kExisting);
    std::string bytes;
    if (!file.ok() || !(*file)->ReadAt(0, (*file)->Size().value_or(0), &bytes).ok()) return false;
    const auto header =
        ReadHint(bytes, number, [&](const HintEntry& record) { directory_->Load(number, record); });
    if (!header.has_value()) return false;
    DECISION(kWholeNode, "loads Bitcask segment {} from its hint", number);
    segment.end = header->end;
    loaded_.hints.files[number] = bytes.size();
    return true;
  }

  void ReadSegment(SegmentNumber number, Segment& segment) {
    const std::string bytes = engine_log::ReadCarefully(*segment.file, segment.bytes);
    std::string entries;
    const engine_log::SegmentScan scan =
        ScanSegment(bytes, loaded_.segments->mark(), number, [&](const HintEntry& record) {
          directory_->Load(number, record);
          AppendHintEntry(record, entries);
        });
    segment.end = scan.taken_end;
    segment.damaged = scan.damaged;
    if (!entries.empty()) loaded_.hints.entries[number] = std::move(entries);
    if (number != last_ || scan.last_group == 0) return;
    loaded_.tail.place.offset = scan.last_group;
    loaded_.tail.bytes = bytes.substr(scan.last_group, scan.end - scan.last_group);
  }

  Disk* const disk_;
  const BitcaskOptions& options_;
  Directory* const directory_;
  std::set<SegmentNumber> hints_;
  SegmentNumber last_;  // written last; 0: none
  Loaded loaded_;
};

}  // namespace

absl::StatusOr<Loaded> Load(Disk* disk, const BitcaskOptions& options, Directory* directory) {
  return Loader(disk, options, directory).Load();
}

}  // namespace paxosstore::storage::bitcask
