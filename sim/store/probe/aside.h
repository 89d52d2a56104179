// While this object exists, store code runs outside the run: it makes no rare choices, and the rare
// branches that it reaches do not count. Otherwise a probe would change the choices of the run.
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
