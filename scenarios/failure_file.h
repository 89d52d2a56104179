// Reads and writes stored failures. Each is one text file, which is enough to reproduce it.
#ifndef PAXOSSTORE_SCENARIOS_FAILURE_FILE_H_
#define PAXOSSTORE_SCENARIOS_FAILURE_FILE_H_

#include <paxsim/case.h>
#include <paxsim/judge.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/store/library.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::scenarios {

inline constexpr char kFailureEnding[] = ".failure.textproto";

// The contents of a stored failure: a sim::FailureCase (paxsim/case.h) of the store.
struct FailureFile {
  sim::Scenario scenario;
  uint64_t seed = 0;
  std::optional<Instant> until;  // the virtual time at which the run stops; nullopt: no limit
  // A run continues past each violation that contains one of these texts (--continue-past).
  std::vector<std::string> continue_past;
  std::string bug;  // the name of the planted (deliberate) bug to activate; empty: none
  sim::Failure failure;
  uint64_t trace_hash = 0;
  std::string commit = {};  // the commit of the program that stored the failure; may be empty
  sim::Robustness robustness = {};
};

// Returns the text of the file: `remarks` as comment lines, then the part that ParseFailure reads.
std::string WriteFailure(const FailureFile& failing, const std::vector<std::string>& remarks);

// Errors name `file`, the line and the field.
absl::StatusOr<FailureFile> ParseFailure(std::string_view text, const std::string& file);
absl::StatusOr<FailureFile> LoadFailure(const std::string& path);

}  // namespace paxosstore::scenarios

#endif  // PAXOSSTORE_SCENARIOS_FAILURE_FILE_H_
