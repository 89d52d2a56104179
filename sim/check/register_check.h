// Checks whether the history of a register is linearizable, and says which layer decided.
#ifndef PAXOSSTORE_SIM_CHECK_REGISTER_CHECK_H_
#define PAXOSSTORE_SIM_CHECK_REGISTER_CHECK_H_

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/check/register_history.h"
#include "sim/check/search.h"

namespace paxosstore::sim {

struct RegisterVerdict {
  Verdict verdict = Verdict::kUndecided;
  std::string_view layer;  // the layer that decided: "values" (chain_monitor.h) or "search"
  Shortage shortage = Shortage::kBudget;  // of kUndecided
};

// `budget` limits the search. If it is not enough, the result is undecided, never a pass.
RegisterVerdict CheckRegister(const std::vector<RegisterOperation>& operations, Values* values,
                              uint64_t budget);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_CHECK_REGISTER_CHECK_H_
