#include "sim/store/oracles/shadow/log_listing.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/place.h"
#include "core/base/slots.h"
#include "core/paxoslog/default_object.h"
#include "sim/store/oracles/shadow/range_summaries.h"

namespace paxosstore::sim {
namespace {

using ObjectNameList = std::vector<std::string_view>;

// The results that the listing functions must return.
struct ExpectedListing {
  ObjectNameList names;  // ascending
  StoredObjects::Counts counts;
  RecordedStates states;
  std::set<uint32_t> slots_with_tombstones;
  std::vector<std::pair<uint32_t, std::string_view>> expiries;
};

// Returns false if the summary does not match the state.
bool AddToListing(std::string_view name, const LogState& log, const StoredObjects::Summary& summary,
                  ExpectedListing* listing) {
  static const Value& none = *new Value();
  const Value& chosen = log.chosen_value != nullptr ? *log.chosen_value : none;
  const Value& newest = log.pending.value != nullptr ? *log.pending.value : chosen;
  listing->names.push_back(name);
  listing->states.emplace_back(name, &log);
  StoredObjects::Counts& counts = listing->counts;
  ++counts.objects;
  counts.recovering += log.recovering;
  counts.live_keys += chosen.live_keys;
  counts.expiring_keys += newest.expiry.keys;
  counts.tombstones += summary.tombstone;
  counts.defaults += IsDefaultObject(name);
  if (summary.tombstone) listing->slots_with_tombstones.insert(SlotOfObject(name));
  std::set<uint32_t> expiries = {chosen.expiry.first_s, newest.expiry.first_s};
  expiries.erase(0);
  if (!expiries.empty()) listing->expiries.emplace_back(*expiries.begin(), name);
  return summary.chosen == log.chosen && summary.live_keys == chosen.live_keys &&
         summary.pending == !log.pending.promised.IsNone() && summary.elements == chosen.elements &&
         summary.voted == (log.pending.value != nullptr) && summary.recovering == log.recovering &&
         !(summary.tombstone && newest.live_keys > 0);
}

ObjectNameList ListInPages(const StoredObjects& store, size_t limit) {
  constexpr size_t kPageObjects = 3;
  ObjectNameList names;
  for (size_t before = SIZE_MAX; names.size() != before && names.size() <= limit;) {
    before = names.size();
    store.Visit(names.empty() ? "" : names.back(), kPageObjects,
                [&names](const StoredObjects::Summary& one) { names.push_back(one.object); });
    // A page ends with the empty name only if there is no other object. A visit after that name
    // would start at the first object again.
    if (!names.empty() && names.back().empty()) break;
  }
  return names;
}

std::optional<std::string> FindWrongList(const StoredObjects& store, ExpectedListing& expected) {
  if (ListInPages(store, expected.names.size()) != expected.names) return "the list by name";

  ObjectNameList names;
  store.VisitByPlace(0, [&names](const StoredObjects::Summary& one) {
    names.push_back(one.object);
    return true;
  });
  const bool in_order = std::ranges::is_sorted(names, {}, PlaceOfObject);
  std::ranges::sort(names);
  if (!in_order || names != expected.names) return "the list by place";

  for (size_t number = 0; number < names.size(); ++number) names[number] = store.NameOf(number);
  std::ranges::sort(names);
  if (names != expected.names) return "the list by number";

  std::vector<std::pair<uint32_t, std::string_view>> expiries;
  store.VisitExpired(UINT32_MAX, SIZE_MAX, [&expiries](std::string_view object, uint32_t first_s) {
    expiries.emplace_back(first_s, object);
  });
  std::ranges::sort(expected.expiries);
  if (expiries != expected.expiries) return "the list by expiry";

  uint32_t from = 0;
  for (const uint32_t slot : expected.slots_with_tombstones) {
    if (store.NextSlotWithTombstone(from) != slot) return "the list of slots with tombstones";
    from = slot + 1;
  }
  if (store.NextSlotWithTombstone(from).has_value()) return "the list of slots with tombstones";
  return std::nullopt;
}

}  // namespace

std::optional<std::string> FindWrongListing(const StoredObjects& store, const LogShadow& shadow) {
  ExpectedListing expected;
  for (const auto& [name, object] : shadow.objects()) {
    if (!object.known) return std::nullopt;
    const std::optional<StoredObjects::Summary> summary = store.SummaryOf(name);
    const bool right =
        summary.has_value()
            ? !object.log().unrecorded && AddToListing(name, object.log(), *summary, &expected)
            : object.log().unrecorded;
    if (!right) return "the summary of " + name + " does not say " + DescribeLogState(object.log());
  }
  const auto fields = [](const StoredObjects::Counts& c) {
    return std::tuple(c.objects, c.recovering, c.live_keys, c.expiring_keys, c.tombstones,
                      c.defaults);
  };
  if (fields(store.counts()) != fields(expected.counts)) return "the counts are wrong";
  const std::optional<std::string> list = FindWrongList(store, expected);
  return list.has_value() ? std::optional(*list + " is wrong")
                          : FindWrongRange(store, expected.states);
}

}  // namespace paxosstore::sim
