#include "storage/log/slot_inventory.h"

#include <algorithm>
#include <map>
#include <set>

#include "absl/strings/str_join.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "storage/log/file_format.h"

namespace paxosstore::storage {
namespace {

absl::StatusOr<Slot> OpenSlot(Disk* disk, const std::string& name, uint64_t number) {
  absl::StatusOr<std::unique_ptr<File>> file = disk->Open(name, OpenMode::kExisting);
  if (!file.ok()) return WithFile(name, file.status());
  absl::StatusOr<uint64_t> size = (*file)->Size();
  if (!size.ok()) return WithFile(name, size.status());
  return Slot{number, name, *std::move(file), *size};
}

absl::Status CheckSlotHeader(const Slot& slot, const std::optional<SlotHeader>& header) {
  if (!header.has_value()) {
    return DamageError(slot.name, kSlotHeaderAt, "slot header is damaged");
  }
  if (header->slot == slot.number) return absl::OkStatus();
  return DamageError(slot.name, kSlotHeaderAt, "slot header belongs to " + SlotName(header->slot));
}

// Nothing here tells which of them is this replica's. The entries of a stranger would pass for
// chosen ones, and spread to all replicas.
absl::Status CheckOneLog(const std::map<uint64_t, std::vector<std::string>>& names_by_mark) {
  if (names_by_mark.size() < 2 || PLANTED_BUG(kForeignSlotSalvaged)) return absl::OkStatus();
  std::set<std::string> logs;
  for (const auto& [mark, names] : names_by_mark) logs.insert(absl::StrJoin(names, ", "));
  return absl::FailedPreconditionError(
      "these files belong to different logs: (" + absl::StrJoin(logs, ") and (") +
      "). Move away the files that came from another directory, or all of them");
}

}  // namespace

absl::StatusOr<SlotInventory> TakeInventory(Disk* disk, LogMark fallback_mark, bool accept_damage) {
  SlotInventory inventory;
  inventory.mark = fallback_mark;
  inventory.accepts_damage = accept_damage;
  std::map<uint64_t, std::vector<std::string>> names_by_mark;
  ASSIGN_OR_RETURN(const std::vector<std::string> names, disk->List());
  for (const std::string& name : names) {
    if (std::optional<uint64_t> number = ParseUnfinishedSlotName(name); number.has_value()) {
      inventory.unfinished.push_back(name);
      inventory.next_slot = std::max(inventory.next_slot, *number + 1);
    }
    const std::optional<uint64_t> number = ParseSlotName(name);
    if (!number.has_value()) continue;
    inventory.next_slot = std::max(inventory.next_slot, *number + 1);
    FoundSlot found;
    ASSIGN_OR_RETURN(found.slot, OpenSlot(disk, name, *number));
    std::string headers;
    RETURN_IF_ERROR(found.slot.Read(0, kFirstGroupAt, accept_damage, &headers));
    RETURN_IF_ERROR(CheckFormat(name, headers));
    const std::optional<SlotHeader> header = DecodeSlotHeader(headers);
    if (header.has_value()) names_by_mark[header->mark.value()].push_back(name);
    const absl::Status sound = CheckSlotHeader(found.slot, header);
    if (!sound.ok() && accept_damage) {
      DECISION(kWholeNode, "sets a log file aside: {}", sound);
      inventory.damaged.push_back(name);
      continue;
    }
    if (!sound.ok()) return sound;
    if (inventory.slots.empty()) inventory.mark = header->mark;
    std::string_view segment_bytes = std::string_view(headers).substr(kSegmentHeaderAt);
    found.header = DecodeSegmentHeader(segment_bytes, inventory.mark);
    found.fresh =
        std::all_of(segment_bytes.begin(), segment_bytes.end(), [](char c) { return c == 0; });
    inventory.slots.push_back(std::move(found));
  }
  RETURN_IF_ERROR(CheckOneLog(names_by_mark));
  DECISION_IF(!inventory.slots.empty(), kWholeNode, "uses {} log files, which belong to {} logs",
              inventory.slots.size(), names_by_mark.size());
  return inventory;
}

}  // namespace paxosstore::storage
