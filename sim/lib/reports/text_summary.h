// Reports as plain text, for people.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_TEXT_SUMMARY_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_TEXT_SUMMARY_H_

#include <paxsim/run_result.h>

#include <cstdint>
#include <string>

namespace paxsim::reports {

// The results of one run, in several lines. `replay` is the command that repeats it.
std::string RunSummary(const std::string& name, const RunResult& result, uint64_t seed,
                       const std::string& replay);
// The last lines of every summary: the trace hash, which the determinism check reads, and the
// verdict.
std::string OutcomeText(const RunResult& result, uint64_t seed, const std::string& replay);

// One failure of a campaign: what, where, and the command that repeats it.
std::string FailureText(const Failure& failure, uint64_t seed, const std::string& replay);

// 12345678 as "12.3 M".
std::string Thousands(uint64_t number);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_TEXT_SUMMARY_H_
