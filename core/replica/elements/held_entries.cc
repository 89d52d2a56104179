#include "core/replica/elements/held_entries.h"

#include <algorithm>
#include <utility>

namespace paxosstore {

ValuePtr LoadKept(ShardCore* core, const Object& object, EntryId entry) {
  absl::StatusOr<ValuePtr> kept = core->seam.store->LoadEntry(object.name, entry);
  if (kept.ok()) return *std::move(kept);
  if (!absl::IsDataLoss(kept.status())) core->Fail(kept.status());
  return nullptr;
}

// The store keeps nothing before an entry that does not depend on earlier ones. So only the first
// held entry can be such an entry.
bool HasGap(ShardCore* core, const Object& object, EntryId since, EntryId upto) {
  const std::vector<EntryId> held = core->seam.store->HeldEntries(object.name);
  const auto from = std::ranges::upper_bound(held, since);
  const auto count = static_cast<uint64_t>(std::ranges::upper_bound(held, upto) - from);
  if (count == upto.value() - since.value()) return false;
  if (count == 0 || count != upto.value() - from->value() + 1) return true;
  const ValuePtr first = LoadKept(core, object, *from);
  return first == nullptr || first->elements == Value::Elements::kChanged;
}

std::vector<ElementsReply::Entry> EntriesAfter(ShardCore* core, const Object& object, EntryId since,
                                               uint64_t bytes_max) {
  const EntryId chosen = object.log().chosen();
  std::vector<EntryId> held = core->seam.store->HeldEntries(object.name);
  // The store may not know yet that the newest entry is chosen.
  if (held.empty() || held.back() < chosen) held.push_back(chosen);
  std::vector<ElementsReply::Entry> entries;
  uint64_t bytes = 0;
  for (const EntryId entry : held) {
    if (entry <= since) continue;
    ValuePtr value = entry == chosen ? object.log().chosen_value() : LoadKept(core, object, entry);
    const EntryId before = entries.empty() ? since : entries.back().entry;
    if (value == nullptr) break;
    if (value->elements == Value::Elements::kChanged && entry != before.Next()) break;
    bytes += value->effects.size();
    entries.push_back({entry, std::move(value)});
    if (bytes > bytes_max) break;
  }
  return entries;
}

}  // namespace paxosstore
