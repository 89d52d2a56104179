// Describes the fields of a struct of counters with a table of names and member pointers. Generic
// code uses such tables to add up the structs and to print them for INFO and reports.
#ifndef PAXOSSTORE_CORE_BASE_COUNTER_H_
#define PAXOSSTORE_CORE_BASE_COUNTER_H_

#include <cstddef>
#include <cstdint>
#include <iterator>

namespace paxosstore {

template <typename Counters>
struct Counter {
  const char* name;  // the counter's name in INFO and in reports
  uint64_t Counters::*value;
};

// Returns whether `tables` together have as many rows as the struct Counters has fields. Used in a
// static_assert, it detects a counter that is missing from the tables.
template <typename Counters, size_t... N>
constexpr bool AreWhole(const Counter<Counters> (&... tables)[N]) {
  return sizeof(Counters) == (std::size(tables) + ...) * sizeof(uint64_t);
}

// Adds each counter listed in `table` from `from` to `*to`. Row is Counter<Counters> or a type
// derived from it.
template <typename Counters, typename Row, size_t N>
void AddAll(const Row (&table)[N], const Counters& from, Counters* to) {
  for (const Counter<Counters>& counter : table) to->*counter.value += from.*counter.value;
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_COUNTER_H_
