// The fast layer for registers in which each value identifies the write that made it. O(n log n)
// for any number of clients.
//
// A *cluster* is the operation that wrote a value, together with all operations that saw it. A
// compare-and-set or an append connects its cluster to the cluster of the value that it saw.
// Connected clusters form a *block*: nothing else can have taken effect in between. The order
// inside a block is known and only has to agree with real time. Block A must come before block B if
// an operation of A ended before an operation of B began. No two blocks may each have to come
// before the other (Gibbons and Korach 1997, for clusters).
#ifndef PAXOSSTORE_SIM_CHECK_CHAIN_MONITOR_H_
#define PAXOSSTORE_SIM_CHECK_CHAIN_MONITOR_H_

#include <string>
#include <vector>

#include "sim/check/register_history.h"
#include "sim/check/search.h"

namespace paxosstore::sim {

struct MonitorVerdict {
  Verdict verdict = Verdict::kUndecided;
  // kViolation: the few operations that show it, in the order of their starts, and the reason.
  std::vector<RegisterOperation> guilty;
  std::string why;
  // Only operations that started before this event were checked. An operation that ended later
  // counts as unanswered.
  uint64_t until = Span::kNever;
};

// Undecided if values repeat, if a refused compare-and-set would have to be placed, or if there are
// both appends and compare-and-sets. It is still a violation if the other operations alone are
// wrong.
MonitorVerdict MonitorChains(const std::vector<RegisterOperation>& operations,
                             const Values& values);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_CHECK_CHAIN_MONITOR_H_
