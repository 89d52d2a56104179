// Captures a failing run as a FailureCase (sim/run/subject.h), repeats it, and describes it.
#ifndef PAXOSSTORE_SIM_SHRINK_FAILURE_CASE_H_
#define PAXOSSTORE_SIM_SHRINK_FAILURE_CASE_H_

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/run/subject.h"

namespace paxosstore::sim {

// Runs `scenario` with `seed` and returns its failure as a repeatable case, or nullopt if the run
// passes. The case lists the run's faults and client operations explicitly (Case::WrittenOut) if it
// then fails in the same oracle. Otherwise the case keeps them random. Of `settings`, only `until`
// and `continue_past` are used.
std::optional<FailureCase> Capture(const Case& scenario, uint64_t seed,
                                   const RunSettings& settings = {});

// Returns `settings` together with those that are needed to repeat `failing`.
RunSettings SettingsOf(const FailureCase& failing, RunSettings settings = {});
RunResult Rerun(const FailureCase& failing, RunSettings settings = {});

// Runs the case again and describes its last `lines_max` events in words (Case::TellStory).
std::vector<std::string> TellStory(const FailureCase& failing, size_t lines_max = 60);

// The numbers of faults, client operations and random choices that a case lists explicitly.
struct CaseSize {
  size_t faults = 0, operations = 0, choices = 0;
};
CaseSize SizeOf(const Case& scenario);
// Describes the size of a case, as in "2 fault events, 3 operations of clients, 3 nodes, ...".
std::string DescribeSize(const Case& scenario);

// Returns a string that is equal for failures that seem to have the same cause: the oracle and its
// message, without numbers and numbered names (k3, n2).
std::string SignatureOf(const Failure& failure);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_SHRINK_FAILURE_CASE_H_
