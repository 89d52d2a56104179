// A generator for lists of timed events, for properties in which every try costs a simulated run.
#ifndef PAXOSSTORE_SIM_LIB_PROPERTIES_TIMELINE_H_
#define PAXOSSTORE_SIM_LIB_PROPERTIES_TIMELINE_H_

#include <rapidcheck.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace paxosstore::sim {

// Generates a number in [least, bound) that shrinks towards `least`. Unlike rc::gen::inRange, it
// uses the whole range even in RapidCheck's first, small cases.
template <typename T>
rc::Gen<T> AnyBetween(T least, T bound) {
  return rc::gen::resize(rc::kNominalSize, rc::gen::inRange(least, bound));
}

// Generates up to `count_max` events, sorted by their field `at`. The count grows with RapidCheck's
// size. Shrinking removes halves, quarters and so on, as in delta debugging, and then shrinks
// single events. That is O(n) tries for a step, where rc::gen::container needs O(n^2).
template <typename Event>
rc::Gen<std::vector<Event>> AnyTimeline(rc::Gen<Event> any_event, uint32_t count_max) {
  using Events = std::vector<rc::Shrinkable<Event>>;
  const auto shrinks = [](const Events& events) {
    std::vector<std::pair<size_t, size_t>> ranges;
    for (size_t width = events.size(); width > 0; width /= 2) {
      for (size_t begin = 0; begin < events.size(); begin += width)
        ranges.emplace_back(begin, std::min(begin + width, events.size()));
    }
    const auto without = [events](const std::pair<size_t, size_t>& range) {
      Events rest = events;
      rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(range.first),
                 rest.begin() + static_cast<std::ptrdiff_t>(range.second));
      return rest;
    };
    return rc::seq::concat(rc::seq::map(rc::seq::fromContainer(std::move(ranges)), without),
                           rc::shrink::eachElement(
                               events, [](const rc::Shrinkable<Event>& e) { return e.shrinks(); }));
  };
  return [=](rc::Random random, int size) {
    const uint64_t most = uint64_t{count_max} *
                          static_cast<uint64_t>(std::min(size, rc::kNominalSize)) /
                          rc::kNominalSize;
    Events events;
    for (uint64_t left = random.split().next() % (most + 1); left > 0; --left)
      events.push_back(any_event(random.split(), size));
    // The events that cause a failure are often close in time, and should be removed last.
    std::ranges::stable_sort(events, {}, [](const auto& event) { return event.value().at; });
    return rc::shrinkable::map(rc::shrinkable::shrinkRecur(std::move(events), shrinks),
                               [](const Events& kept) {
                                 std::vector<Event> values;
                                 for (const rc::Shrinkable<Event>& event : kept)
                                   values.push_back(event.value());
                                 std::ranges::stable_sort(values, {}, &Event::at);
                                 return values;
                               });
  };
}

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_PROPERTIES_TIMELINE_H_
