// Generates histories of one register, of any size. The plan decides the whole history. Each client
// starts its next operation when the last one has ended, so there are always as many open
// operations as clients.
#ifndef PAXOSSTORE_TOOLS_BENCH_CHECKER_GENERATOR_H_
#define PAXOSSTORE_TOOLS_BENCH_CHECKER_GENERATOR_H_

#include <cstdint>

#include "sim/check/register_history.h"

namespace paxosstore::bench {

enum class Ending : uint8_t {
  kRight,
  // One client writes a value while no other writes. Then a read sees another value, which nobody
  // can have written in the meantime.
  kStale,
  // Reads see two values alternately, once more often than unanswered operations could have written
  // them. To find this, a checker has to try which of them took effect.
  kUsedUp,
};

struct HistoryPlan {
  uint64_t seed = 1;
  uint32_t operations = 1000;  // not counting the operations that `ending` adds
  uint32_t clients = 10;
  uint32_t unanswered = 0;  // spread evenly; half of them take effect, now or much later
  uint32_t values = 0;      // 0: no value is written twice, and there is no compare-and-set
  Ending ending = Ending::kRight;
};

// REQUIRES: for kUsedUp, values repeat (at least two values).
sim::RegisterHistories Generate(const HistoryPlan& plan);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_CHECKER_GENERATOR_H_
