// Captures a failing run as a FailureCase (paxsim/case.h), repeats it, and describes it.
#ifndef PAXOSSTORE_SIM_LIB_SHRINK_FAILURE_CASE_H_
#define PAXOSSTORE_SIM_LIB_SHRINK_FAILURE_CASE_H_

#include <paxsim/case.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/lib/shrink/signature.h"

namespace paxsim {

inline constexpr size_t kStoryLines = 80;

// Runs `scenario` with `seed` and returns its failure as a repeatable case, or nullopt if the run
// passes. The case lists the run's faults and client operations explicitly (Case::WrittenOut) if it
// then fails in the same oracle. Otherwise the case keeps them random. Of `settings`, only `until`
// and `continue_past` are used.
std::optional<FailureCase> Capture(const Case& scenario, uint64_t seed,
                                   const RunSettings& settings = {});

// Returns `settings` together with those that are needed to repeat `failing`.
RunSettings SettingsOf(const FailureCase& failing, RunSettings settings = {});
RunResult Rerun(const FailureCase& failing, RunSettings settings = {});

// Runs the case again and tells its story in at most `lines_max` events (Case::TellStory).
std::vector<std::string> TellStory(const FailureCase& failing, size_t lines_max = kStoryLines);

// The numbers of faults, client operations and random choices that a case lists explicitly.
struct CaseSize {
  size_t faults = 0, operations = 0, choices = 0;
};
CaseSize SizeOf(const Case& scenario);
// Describes the size of a case, as in "2 fault events, 3 operations of clients, 3 nodes, ...".
std::string DescribeSize(const Case& scenario);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_SHRINK_FAILURE_CASE_H_
