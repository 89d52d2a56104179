// A scope guard that lets a probe run store code without affecting the simulated run. While it
// exists, buggify (core/base/buggify.h) is disabled, and the rare branches that the code reaches do
// not count for coverage.
#ifndef PAXOSSTORE_SIM_STORE_PROBE_ASIDE_H_
#define PAXOSSTORE_SIM_STORE_PROBE_ASIDE_H_

#include <algorithm>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/sometimes.h"

namespace paxosstore::sim {

class Aside {
 public:
#ifdef PAXOSSTORE_PLANTED_BUGS
  Aside()
      : source_(std::exchange(internal_buggify::source, nullptr)),
        counts_(internal_sometimes::Counts().begin(), internal_sometimes::Counts().end()) {}
  ~Aside() {
    internal_buggify::source = source_;
    std::ranges::copy(counts_, internal_sometimes::Counts().begin());
  }
#else
  Aside() {}
#endif
  Aside(const Aside&) = delete;
  Aside& operator=(const Aside&) = delete;

 private:
#ifdef PAXOSSTORE_PLANTED_BUGS
  BuggifySource* const source_;
  const SometimesCounts counts_;
#endif
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_PROBE_ASIDE_H_
