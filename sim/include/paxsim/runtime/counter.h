// Describes the fields of a struct of counters with a table of names and member pointers. Generic
// code uses such tables to add up the structs and to print them for INFO and reports.
#ifndef PAXSIM_RUNTIME_COUNTER_H_
#define PAXSIM_RUNTIME_COUNTER_H_

#include <cstddef>
#include <cstdint>
#include <iterator>

namespace paxsim {

template <typename Counters>
struct CounterField {
  const char* name;  // the counter's name in INFO and in reports
  uint64_t Counters::*value;
};

// Returns whether `tables` together have as many rows as the struct Counters has fields. Used in a
// static_assert, it detects a counter that is missing from the tables.
template <typename Counters, size_t... N>
constexpr bool AreWhole(const CounterField<Counters> (&... tables)[N]) {
  return sizeof(Counters) == (std::size(tables) + ...) * sizeof(uint64_t);
}

// Adds each counter listed in `table` from `from` to `*to`. Row is CounterField<Counters> or a type
// derived from it.
template <typename Counters, typename Row, size_t N>
void AddAll(const Row (&table)[N], const Counters& from, Counters* to) {
  for (const CounterField<Counters>& counter : table) to->*counter.value += from.*counter.value;
}

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_COUNTER_H_
