// The fast linearizability check, for registers in which each value identifies the write that made
// it. It takes O(n log n) time for any number of clients.
//
// A *cluster* is the operation that wrote a value, together with all operations that saw it. A
// compare-and-set or an append connects its cluster to the cluster of the value that it saw.
// Connected clusters form a *block*: nothing else can have taken effect in between. The order
// inside a block is known and only has to agree with real time. Block A must come before block B if
// an operation of A ended before an operation of B began. No two blocks may each have to come
// before the other (Gibbons and Korach 1997, for clusters).
#ifndef PAXOSSTORE_SIM_LIB_CHECK_CHAIN_MONITOR_H_
#define PAXOSSTORE_SIM_LIB_CHECK_CHAIN_MONITOR_H_

#include <paxsim/register_history.h>
#include <paxsim/search.h>

#include <string>
#include <vector>

namespace paxsim {

struct MonitorVerdict {
  Verdict verdict = Verdict::kUndecided;
  // If the verdict is kViolation, the few operations that show the violation, in the order of their
  // starts. `why` gives the reason.
  std::vector<RegisterOperation> guilty;
  std::string why;
  // The event number at which the check cut off the history. Only operations that started before it
  // were checked, and an operation that ended later counts as unanswered.
  uint64_t until = Span::kNever;
};

// Checks in O(n log n) time whether a register's history is linearizable, by tracing each value to
// the write that made it. The verdict is undecided if values repeat, if a refused compare-and-set
// would have to be placed, or if there are both appends and compare-and-sets. It is still a
// violation if the other operations alone are not linearizable.
MonitorVerdict MonitorChains(const std::vector<RegisterOperation>& operations,
                             const Values& values);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_CHAIN_MONITOR_H_
