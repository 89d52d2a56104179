// Sets of small numbers, with a bit for each.
#ifndef PAXOSSTORE_SIM_STORE_EXPLORE_BITS_H_
#define PAXOSSTORE_SIM_STORE_EXPLORE_BITS_H_

#include <bit>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace paxosstore::sim {

using Bits = std::vector<uint64_t>;

inline void Insert(uint32_t number, Bits* bits) {
  if (number / 64 >= bits->size()) bits->resize(number / 64 + 1);
  (*bits)[number / 64] |= uint64_t{1} << number % 64;
}

// Returns true if `some` is a subset of `all`.
inline bool IsWithin(const Bits& some, const Bits& all) {
  if (some.size() > all.size()) return false;
  for (size_t i = 0; i < some.size(); ++i) {
    if ((some[i] & ~all[i]) != 0) return false;
  }
  return true;
}

// Calls `visit` for each number that is in `bits` but not in `but`, in ascending order. `visit` may
// change `but`.
template <typename Visit>
void ForEachIn(const Bits& bits, const Bits& but, Visit visit) {
  for (size_t i = 0; i < bits.size(); ++i) {
    uint64_t rest = i < but.size() ? bits[i] & ~but[i] : bits[i];
    for (; rest != 0; rest &= rest - 1) {
      visit(static_cast<uint32_t>(i * 64 + static_cast<size_t>(std::countr_zero(rest))));
    }
  }
}

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_EXPLORE_BITS_H_
