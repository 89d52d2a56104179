// Reports as plain text, for people.
#ifndef PAXOSSTORE_REPORTS_TEXT_SUMMARY_H_
#define PAXOSSTORE_REPORTS_TEXT_SUMMARY_H_

#include <cstdint>
#include <string>

#include "sim/lib/run/run_result.h"

namespace paxosstore::reports {

// The results of one run, in several lines. `replay` is the command that repeats it.
std::string RunSummary(const std::string& name, const sim::RunResult& result, uint64_t seed,
                       const std::string& replay);
// The last lines of every summary: the trace hash, which the determinism check reads, and the
// verdict.
std::string OutcomeText(const sim::RunResult& result, uint64_t seed, const std::string& replay);

// One failure of a campaign: what, where, and the command that repeats it.
std::string FailureText(const sim::Failure& failure, uint64_t seed, const std::string& replay);

// 12345678 as "12.3 M".
std::string Thousands(uint64_t number);

}  // namespace paxosstore::reports

#endif  // PAXOSSTORE_REPORTS_TEXT_SUMMARY_H_
