#include "sim/lib/check/register_check.h"

#include "sim/lib/check/chain_monitor.h"
#include "sim/lib/check/register_steps.h"

namespace paxsim {

RegisterVerdict CheckRegister(const std::vector<RegisterOperation>& operations, Values* values,
                              uint64_t budget) {
  const Verdict quick = MonitorChains(operations, *values).verdict;
  if (quick != Verdict::kUndecided) return {quick, "values"};
  RegisterSteps steps(operations, values);
  const SearchResult searched = SearchLinearization(steps, budget);
  return {searched.verdict, "search", searched.shortage};
}

}  // namespace paxsim
