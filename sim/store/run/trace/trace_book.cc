#include "sim/store/run/trace/trace_book.h"

#include <paxsim/evidence.h>

#include "core/model/object_state.h"

namespace paxosstore::sim {
namespace {

// Returns a text such as "hash of 3". The elements themselves are not in the payload.
std::string OfCollection(const model::KeyEntry& entry) {
  return std::string(ToString(entry.type)) + " of " + std::to_string(entry.elements);
}

}  // namespace

TraceBook::TraceBook(Simulation* simulation, Recorder* recorder, const History* history,
                     const WorldOptions& world, Trace* trace)
    : simulation_(simulation), recorder_(recorder), history_(history), trace_(trace) {
  for (const std::string& object : world.objects) Number(object);
  if (!HasZones(world)) return;
  for (const auto& [node, zone] : ZonesOf(world)) trace->zones.push_back(zone);
}

Moment TraceBook::Now() const { return simulation_->moment(); }

std::string TraceBook::See(const Value& value) {
  std::string id = ToString(value.id);
  if (values_.insert(id).second) trace_->values.push_back({id, PayloadInWords(value.payload)});
  return id;
}

std::string PayloadInWords(std::string_view payload) {
  const absl::StatusOr<model::ObjectState> state = model::DecodeObjectState(payload);
  if (!state.ok()) return std::to_string(payload.size()) + " bytes that hold no state";
  if (const uint64_t keys = state->stored.count; keys > 0) return std::to_string(keys) + " keys";
  std::string text;
  for (const auto& [key, entry] : state->keys) {
    text += (text.empty() ? "" : ", ") + key + " = ";
    text += entry.collection == 0 ? "\"" + entry.value + "\"" : OfCollection(entry);
    if (entry.expires_at_ms != 0) text += " until " + std::to_string(entry.expires_at_ms) + " ms";
    if (text.size() > 8 * kShownMax) break;  // the rest would be cut anyway
  }
  return text.empty() ? "no key" : Shortened(text, kShownMax);
}

}  // namespace paxosstore::sim
