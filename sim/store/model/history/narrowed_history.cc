#include "sim/store/model/history/narrowed_history.h"

#include <algorithm>
#include <cstdint>
#include <tuple>

#include "sim/store/model/history/hints.h"

namespace paxosstore::sim {
namespace {

// A position in the order of events. Inserted positions lie just before `event`, ordered by
// `place`.
struct EventPosition {
  static constexpr uint64_t kEventItself = Operation::kNever;

  uint64_t event = 0;
  uint64_t place = kEventItself;
  friend bool operator<(const EventPosition& a, const EventPosition& b) {
    return std::tie(a.event, a.place) < std::tie(b.event, b.place);
  }
};

struct Narrowed {
  const Operation* operation;
  EventPosition start, end;
};

// Returns the event before which each version begins. A version begins as late as possible: before
// the first end of an operation that needs this version or a later one.
std::vector<uint64_t> BeginsOf(const std::vector<HintedVersion>& versions) {
  std::vector<uint64_t> begins(versions.size());
  uint64_t latest = Operation::kNever;
  for (size_t i = versions.size(); i-- > 0;) {
    for (const Operation* operation : versions[i].logged) latest = std::min(latest, operation->end);
    for (const Operation* operation : versions[i].loose) latest = std::min(latest, operation->end);
    begins[i] = latest;
  }
  return begins;
}

std::vector<Narrowed> Narrow(const std::vector<HintedVersion>& versions) {
  const std::vector<uint64_t> begins = BeginsOf(versions);
  std::vector<Narrowed> narrowed;
  uint64_t place = 0;
  for (size_t i = 0; i < versions.size(); ++i) {
    const EventPosition begin{begins[i], ++place};
    for (const Operation* operation : versions[i].logged) {
      const EventPosition start{begins[i], ++place};
      narrowed.push_back({operation, start, {begins[i], ++place}});
    }
    const bool last = i + 1 == versions.size();
    const EventPosition next =
        last ? EventPosition{Operation::kNever} : EventPosition{begins[i + 1], ++place};
    for (const Operation* operation : versions[i].loose) {
      narrowed.push_back({operation, std::max(begin, EventPosition{operation->start}),
                          std::min(next, EventPosition{operation->end})});
    }
  }
  return narrowed;
}

}  // namespace

std::optional<std::vector<Operation>> NarrowByVersions(const std::vector<Operation>& operations) {
  const std::vector<HintedVersion> versions = SortByHints(operations);
  if (versions.size() < 2) return std::nullopt;  // no span would get narrower
  std::vector<Narrowed> narrowed = Narrow(versions);
  for (const Narrowed& one : narrowed) {
    const bool fits = one.operation->fate != Fate::kNotDone && one.start < one.end &&
                      !(one.start < EventPosition{one.operation->start});
    if (!fits) return std::nullopt;
  }
  for (const Operation& operation : operations) {
    if (IsUnseenWrite(operation)) {
      narrowed.push_back({&operation, {operation.start}, {Operation::kNever}});
    }
  }
  // The search needs a distinct number for each event.
  std::vector<std::pair<EventPosition, uint64_t*>> events;
  std::vector<Operation> result;
  result.reserve(narrowed.size());
  for (const Narrowed& one : narrowed) {
    Operation& operation = result.emplace_back(*one.operation);
    events.emplace_back(one.start, &operation.start);
    if (!IsUnseenWrite(operation)) events.emplace_back(one.end, &operation.end);
  }
  std::stable_sort(events.begin(), events.end(),
                   [](const auto& a, const auto& b) { return a.first < b.first; });
  for (uint64_t i = 0; i < events.size(); ++i) *events[i].second = i + 1;
  std::sort(result.begin(), result.end(),
            [](const Operation& a, const Operation& b) { return a.start < b.start; });
  return result;
}

}  // namespace paxosstore::sim
