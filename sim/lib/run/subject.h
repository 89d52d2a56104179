// A program under test, as the commands of the simulator see it: its cases, and the format of its
// stored failures.
#ifndef PAXOSSTORE_SIM_LIB_RUN_SUBJECT_H_
#define PAXOSSTORE_SIM_LIB_RUN_SUBJECT_H_

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/lib/kernel/sometimes.h"
#include "sim/lib/run/case.h"

namespace paxosstore::sim {

struct NamedCase {
  std::string path;  // the name or path of the case, as a user would type it
  std::shared_ptr<const Case> scenario;
};

// How well a failure survives changes of timing: it shows in `failed` of `runs` runs whose
// latencies differ by up to 2 %. `runs` is 0 if this has not been measured.
struct Robustness {
  uint32_t failed = 0, runs = 0;
};

// One failure, with everything that is needed to repeat it.
struct FailureCase {
  std::shared_ptr<const Case> scenario;  // normally written out (Case::WrittenOut)
  uint64_t seed = 0;
  std::optional<Instant> until;  // the virtual time at which the run stops; nullopt: no limit
  // A run continues past each violation that contains one of these texts (--continue-past).
  std::vector<std::string> continue_past;
  Failure failure;
  uint64_t trace_hash = 0;
  std::string commit = {};  // the commit of the program that stored the failure; may be empty
  Robustness robustness = {};
};

class Subject {
 public:
  virtual ~Subject() = default;
  // Returns the cases that `names` select, or all cases if `names` is empty. The error for a name
  // that selects nothing says which names exist.
  virtual absl::StatusOr<std::vector<NamedCase>> Find(
      const std::vector<std::string>& names) const = 0;
  // Returns the code locations that some run of a campaign should reach.
  virtual std::vector<PointInfo> RareBranches() const = 0;
  // Returns a text that changes whenever the case changes without a change of the binary. A
  // campaign is resumed or merged only if the texts of its cases are the same.
  virtual std::string DefinitionOf(const Case& scenario) const { return scenario.name(); }

  // Returns the ending of the names of stored failures, such as ".failure.json".
  virtual std::string FailureEnding() const = 0;
  // Returns the text of a stored failure. `remarks` are lines for people, which ParseFailure
  // ignores.
  virtual std::string WriteFailure(const FailureCase& failing,
                                   const std::vector<std::string>& remarks) const = 0;
  // Reads the text of a stored failure. An error names `file` and the place in it.
  virtual absl::StatusOr<FailureCase> ParseFailure(std::string_view text,
                                                   const std::string& file) const = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_RUN_SUBJECT_H_
