// Delta debugging: finds a small part of a list with which a run still fails.
#ifndef PAXSIM_MINIMISE_H_
#define PAXSIM_MINIMISE_H_

#include <cstddef>
#include <vector>

#include "absl/functional/function_ref.h"

namespace paxsim {

// Returns a sorted subset of [0, count) for which `fails` is true. No single index can be removed
// from it; if it has at most `pairs_max` indices, no pair can be removed either. REQUIRES: `fails`
// is true for the full set. To end the search early, `fails` can return false from some moment on.
// The result is then the best one so far.
std::vector<size_t> Minimise(size_t count,
                             absl::FunctionRef<bool(const std::vector<size_t>& kept)> fails,
                             size_t pairs_max = 0);

// Returns the elements of `list` at the indices `places`, in that order.
template <typename T>
std::vector<T> Pick(const std::vector<T>& list, const std::vector<size_t>& places) {
  std::vector<T> picked;
  for (const size_t place : places) picked.push_back(list[place]);
  return picked;
}

}  // namespace paxsim

#endif  // PAXSIM_MINIMISE_H_
