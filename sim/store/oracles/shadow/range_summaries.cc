#include "sim/store/oracles/shadow/range_summaries.h"

#include <algorithm>

#include "core/base/place.h"

namespace paxosstore::sim {
namespace {

struct PlacedState {
  uint32_t place;
  std::string_view name;
  const LogState* log;
  uint64_t fingerprint;
};

const Value* NewestValueIn(const LogState& log) {
  return log.pending.value != nullptr ? log.pending.value.get() : log.chosen_value.get();
}

uint64_t SpecifiedFingerprint(std::string_view name, const LogState& log) {
  const Value* const value = NewestValueIn(log);
  if (value == nullptr) return 0;
  std::vector<uint64_t> words = {(uint64_t{value->id.proposer.value()} << 32) + name.size(),
                                 value->id.incarnation.value(), value->id.number,
                                 log.chosen.value() + (log.pending.value != nullptr), 0};
  for (size_t i = 0; i < name.size(); ++i) {
    if (i > 0 && i % 8 == 0) words.push_back(0);
    words.back() += uint64_t{static_cast<uint8_t>(name[i])} << (i % 8 * 8);
  }
  uint64_t hash = 0;
  for (const uint64_t word : words) hash = MixSeed(hash ^ word);
  return hash == 0 ? 1 : hash;
}

std::optional<std::string> FindWrongIn(const StoredObjects& store, Places range,
                                       const std::vector<PlacedState>& objects) {
  RangeSummary expected;
  std::vector<std::string_view> unsettled, listed;
  for (const auto& [place, name, log, fingerprint] : objects) {
    if (place < range.begin || place >= range.end) continue;
    const Value* const newest = NewestValueIn(*log);
    const bool is_unsettled = !log->pending.promised.IsNone() || log->recovering;
    expected.fingerprint += fingerprint;
    expected.objects += newest != nullptr || is_unsettled;
    expected.votes += log->pending.value != nullptr;
    expected.promises += log->pending.value == nullptr && !log->pending.promised.IsNone();
    expected.recovering += log->recovering;
    expected.unknown += newest != nullptr && fingerprint == 0;
    expected.with_elements += newest != nullptr && newest->elements != Value::Elements::kNone;
    if (is_unsettled) unsettled.push_back(name);
  }
  if (store.SummaryOfRange(range) != expected) return "the summary";
  store.VisitUnsettled(range, [&listed](const StoredObjects::Summary& one) {
    listed.push_back(one.object);
    return true;
  });
  const bool in_order = std::ranges::is_sorted(listed, {}, PlaceOfObject);
  std::ranges::sort(listed);
  std::ranges::sort(unsettled);
  if (!in_order || listed != unsettled) return "the list of unsettled objects";
  return std::nullopt;
}

}  // namespace

std::optional<std::string> FindWrongRange(const StoredObjects& store,
                                          const RecordedStates& states) {
  std::vector<PlacedState> objects;
  uint64_t seed = states.size();
  for (const auto& [name, log] : states) {
    const uint64_t kept = store.SummaryOf(name)->fingerprint;
    if (kept != 0 && kept != SpecifiedFingerprint(name, *log))
      return "the fingerprint of " + std::string(name) + " is wrong";
    objects.push_back({PlaceOfObject(name), name, log, kept});
    seed += kept;
  }
  // The ranges end at an object, beside it, and at its slot. The object varies from call to call.
  const uint32_t place = objects.empty() ? 0 : objects[seed % objects.size()].place;
  const uint32_t slot_begin = place - place % kPlacesOfSlot;
  for (const Places range :
       {Places(), Places{0, place}, Places{place, place + 1}, Places{place + 1, kObjectPlaces},
        Places{slot_begin, slot_begin + kPlacesOfSlot}}) {
    if (const std::optional<std::string> wrong = FindWrongIn(store, range, objects)) {
      return *wrong + " from place " + std::to_string(range.begin) + " up to " +
             std::to_string(range.end) + " is wrong";
    }
  }
  return std::nullopt;
}

}  // namespace paxosstore::sim
