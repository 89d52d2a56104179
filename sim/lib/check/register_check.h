// Checks whether the history of a register is linearizable: first with a fast check, then, if that
// is undecided, with an exhaustive search.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_REGISTER_CHECK_H_
#define PAXOSSTORE_SIM_LIB_CHECK_REGISTER_CHECK_H_

#include <paxsim/register_history.h>
#include <paxsim/search.h>

#include <cstdint>
#include <string_view>
#include <vector>

namespace paxsim {

struct RegisterVerdict {
  Verdict verdict = Verdict::kUndecided;
  // Which check gave the verdict: "values" for the fast one (chain_monitor.h), or "search".
  std::string_view layer;
  // The resource that the search ran out of, if the verdict is kUndecided.
  Shortage shortage = Shortage::kBudget;
};

// Checks whether the register's `operations` are linearizable. `budget` limits the number of
// situations that the search examines. If it is not enough, the verdict is undecided, never a pass.
RegisterVerdict CheckRegister(const std::vector<RegisterOperation>& operations, Values* values,
                              uint64_t budget);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_REGISTER_CHECK_H_
