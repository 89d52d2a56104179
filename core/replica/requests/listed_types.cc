#include "core/replica/requests/listed_types.h"

#include "core/base/cost.h"
#include "core/base/prefetch.h"
#include "core/base/slices.h"
#include "core/cluster/object_gate.h"
#include "core/model/command.h"
#include "core/model/object_state.h"

namespace paxosstore {
namespace {

// Returns the encoded state in the object's newest value. The result is empty if that value is not
// known to be chosen, or is not at hand.
std::string_view DecidedStateOf(const Objects& objects, std::string_view name,
                                StoreHandle* handle) {
  if (const Object* const object = objects.Peek(name)) {
    const ObjectLog& log = object->log();
    if (!log.vouches() || log.HoldsPendingValue() || log.chosen_value() == nullptr) return {};
    return log.chosen_value()->payload;
  }
  ValueView value;
  return objects.rows.TryRead(objects.rows.Find(name, handle), &value) ? value.payload
                                                                       : std::string_view();
}

}  // namespace

std::vector<std::string_view> ReadListedTypes(const Objects& objects, const ShardClock& clock,
                                              const std::vector<std::string>& names) {
  std::vector<std::string_view> types(names.size());
  model::ObjectState now, state;
  clock.Stamp(now);
  // The values are scattered in memory, so all of them are prefetched first.
  std::vector<StoreHandle> handles(names.size());
  for (size_t i = 0; i < names.size(); ++i) {
    const RowMemory* const memory = objects.rows.Find(names[i], &handles[i]).stored.memory;
    if (memory == nullptr || !memory->cached()) continue;
    for (const uint32_t at : {0u, memory->size / 2, memory->size - 1}) Prefetch(&memory->bytes[at]);
  }
  const CostMeter meter;
  for (size_t i = 0; i < names.size() && !FillsTask(meter.spent()); ++i) {
    const std::string_view encoded = DecidedStateOf(objects, names[i], &handles[i]);
    Spend(kByteCost, encoded.size());
    if (!model::DecodeObjectState(encoded, &state) || state.keys.size() != 1) continue;
    const auto& [key, entry] = *state.keys.begin();
    const bool may_have_expired =
        entry.expires_at_ms != 0 && (now.stamp_ms == model::kNoTime || HasExpired(entry, now));
    if (key == names[i] && !may_have_expired) types[i] = ToString(entry.type);
  }
  return types;
}

void ClearRefusedTypes(const ObjectGate* gate, const std::vector<std::string>& names,
                       std::vector<std::string_view>& types) {
  if (gate == nullptr) return;
  Request read;
  read.commands.push_back(model::LookAt(""));
  for (size_t i = 0; i < types.size(); ++i) {
    read.object = names[i];
    if (gate->Refusal(read) != nullptr) types[i] = {};
  }
}

}  // namespace paxosstore
