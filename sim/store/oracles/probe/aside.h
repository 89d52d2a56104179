// A scope guard that lets a probe run store code without affecting the simulated run. While it
// exists, buggify (core/base/buggify.h) is disabled, and the rare branches that the code reaches do
// not count for coverage. Its decisions are not recorded.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ASIDE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ASIDE_H_

#include <utility>

#include "core/base/buggify.h"
#include "core/base/decision.h"
#include "core/base/sometimes.h"

namespace paxosstore::sim {

class Aside {
 public:
  Aside()
      : source_(std::exchange(paxsim::internal_buggify::source, nullptr)),
        sink_(std::exchange(paxsim::internal_sometimes::sink, nullptr)) {}
  ~Aside() {
    paxsim::internal_buggify::source = source_;
    paxsim::internal_sometimes::sink = sink_;
  }
  Aside(const Aside&) = delete;
  Aside& operator=(const Aside&) = delete;

 private:
  BuggifySource* const source_;
  SometimesSink* const sink_;
  const ScopedDecisionSink muted_{nullptr};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ASIDE_H_
