#include "core/paxoslog/default_object.h"

#include <vector>

#include "core/base/place.h"
#include "core/base/slots.h"

namespace paxosstore {
namespace {

std::vector<std::string> FindDefaultNames() {
  std::vector<std::string> names(kSlots);
  std::string name(kDefaultObjectPrefix);
  for (uint32_t number = 0, missing = kSlots; missing > 0; ++number) {
    name.replace(kDefaultObjectPrefix.size(), name.npos, std::to_string(number));
    std::string& first = names[SlotOfObject(name)];
    if (!first.empty()) continue;
    first = name;
    --missing;
  }
  return names;
}

}  // namespace

std::string DefaultObjectOf(uint32_t slot) {
  static const std::vector<std::string>& names = *new auto(FindDefaultNames());
  return names[slot];
}

void VisitSlot(const StoredObjects& store, uint32_t slot,
               absl::FunctionRef<void(const StoredObjects::Summary&)> visit) {
  store.VisitByPlace(slot * kPlacesOfSlot, [&](const StoredObjects::Summary& summary) {
    if (SlotOfObject(summary.object) != slot) return false;
    visit(summary);
    return true;
  });
}

absl::StatusOr<LogState> LoadOrInherit(const EntryStore& store, std::string_view object) {
  absl::StatusOr<LogState> state = store.Load(object);
  if (!state.ok() || !state->unrecorded || store.counts().defaults == 0) return state;
  state = store.Load(DefaultObjectOf(SlotOfObject(object)));
  if (state.ok()) state->unrecorded = true;
  return state;
}

}  // namespace paxosstore
