// The meter on which a program declares how much processor time its work takes.
//
// Costs are declared and not measured, so a run is the same in every build and on every computer.
// A simulated machine that has a speed keeps its thread busy for what each event has declared. The
// meter works without a simulator too, so a program can use it to divide long work into slices.
#ifndef PAXSIM_RUNTIME_COST_H_
#define PAXSIM_RUNTIME_COST_H_

#include <paxsim/runtime/time.h>

#include <cstdint>

namespace paxsim {
namespace internal_cost {
// The sum of the costs that this thread has declared, in nanoseconds.
inline constinit thread_local uint64_t spent = 0;
}  // namespace internal_cost

// Declares `count` pieces of work, each of which takes `each` at normal speed. The arguments must
// not depend on state that outlives a simulated run, such as a static cache.
inline void Spend(Duration each, uint64_t count = 1) {
  internal_cost::spent += static_cast<uint64_t>(each.ns) * count;
}

// Measures the costs that this thread declares after the meter's construction. A meter is valid
// only within one event, because simulated machines share a thread.
class CostMeter {
 public:
  Duration spent() const { return {static_cast<int64_t>(internal_cost::spent - start_)}; }

 private:
  uint64_t start_ = internal_cost::spent;
};

// Discards the costs that this thread declares while the object exists. A check that calls code of
// the program under test uses it, so that the check takes no virtual time.
class ScopedFreeWork {
 public:
  ScopedFreeWork() = default;
  ~ScopedFreeWork() { internal_cost::spent = start_; }
  ScopedFreeWork(const ScopedFreeWork&) = delete;
  ScopedFreeWork& operator=(const ScopedFreeWork&) = delete;

 private:
  const uint64_t start_ = internal_cost::spent;
};

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_COST_H_
