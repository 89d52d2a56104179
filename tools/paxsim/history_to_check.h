// The input of `paxsim check`: a history split into keys, each of which is checked for
// linearizability separately.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_HISTORY_TO_CHECK_H_
#define PAXOSSTORE_TOOLS_PAXSIM_HISTORY_TO_CHECK_H_

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "reports/check_report.h"

namespace paxosstore::paxsim {

struct CheckFlags {
  std::string file;
  std::string format;
  std::string html;
  std::string initial;  // The value with which each register starts; empty if it starts unwritten.
  std::string time;     // The limit on the duration of all searches; empty if there is none.
  uint64_t budget = 20'000'000;
  bool ignore_versions = false;
};

// The maximum number of search steps for finding the evidence of a violation, which is a small set
// of operations that proves it.
inline constexpr uint64_t kEvidenceBudget = 2'000'000;

struct KeyToCheck {
  // Checks whether the key's history is linearizable. The caller adds the elapsed time and the
  // evidence of a violation to the result.
  std::function<reports::CheckedKey()> judge;
  // Returns a small set of operations that proves that the key's history is not linearizable.
  std::function<sim::Evidence()> find_evidence;
  // Returns Bar::lines for the operation of this key whose Span::start is `start`.
  std::function<std::string(uint64_t start)> lines_of;
};

struct HistoryToCheck {
  std::vector<KeyToCheck> keys;
  std::string about;  // Describes the run that produced the history, if the file names it.
};

// Returns the contents of the file, or NotFound if it cannot be read.
absl::StatusOr<std::string> ReadWhole(const std::string& path);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_HISTORY_TO_CHECK_H_
