// The input of `paxsim check`, ready to be checked by key.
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
  uint64_t budget = 20'000'000;
  bool ignore_versions = false;
};

// The budget for finding the small part that shows a violation. The verdict is already known then.
inline constexpr uint64_t kEvidenceBudget = 2'000'000;

struct KeyToCheck {
  // Checks the key. The result lacks only the elapsed time and the evidence.
  std::function<reports::CheckedKey()> judge;
  std::function<sim::Evidence()> find_evidence;  // Finds the evidence for a violation.
};

struct HistoryToCheck {
  std::vector<KeyToCheck> keys;
  std::string about;  // Describes the run that produced the history, if the file names it.
};

// Returns the contents of the file, or NotFound if it cannot be read.
absl::StatusOr<std::string> ReadWhole(const std::string& path);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_HISTORY_TO_CHECK_H_
