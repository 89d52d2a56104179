// Generates histories of one register, of any size, as input for the linearizability checker. A
// HistoryPlan determines the whole history. Each client starts its next operation when its last one
// has ended, so there are always as many open operations as clients.
#ifndef PAXOSSTORE_TOOLS_BENCH_CHECKER_GENERATOR_H_
#define PAXOSSTORE_TOOLS_BENCH_CHECKER_GENERATOR_H_

#include <paxsim/register_history.h>

#include <cstdint>

#include "sim/store/library.h"

namespace paxosstore::bench {

// The violation of linearizability that is appended to a history. kRight appends none.
enum class Ending : uint8_t {
  kRight,
  // A stale read: one client writes a value while no other writes. Then a read sees another value,
  // which nobody can have written in the meantime.
  kStale,
  // Reads alternate between two values, one more time than the unanswered writes of these values
  // can explain. To find this violation, a checker has to try which of those writes took effect.
  kUsedUp,
};

struct HistoryPlan {
  uint64_t seed = 1;
  // The number of operations, not counting those that `ending` adds.
  uint32_t operations = 1000;
  uint32_t clients = 10;
  // The number of operations that never get an answer, spread evenly over the history. About half
  // of them take effect, at once or much later.
  uint32_t unanswered = 0;
  // The number of distinct values. With 0, no value is written twice and there is no
  // compare-and-set.
  uint32_t values = 0;
  Ending ending = Ending::kRight;
};

// Returns the history that `plan` describes. REQUIRES: plan.values >= 2 for Ending::kUsedUp.
sim::RegisterHistories Generate(const HistoryPlan& plan);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_CHECKER_GENERATOR_H_
