// The simulated tests of this program, as the Subject of the commands run, campaign, shrink and
// replay.
#ifndef PAXOSSTORE_SIM_LIB_TEST_REGISTRY_H_
#define PAXOSSTORE_SIM_LIB_TEST_REGISTRY_H_

#include <string>
#include <vector>

#include "sim/lib/run/subject.h"
#include "sim/lib/test/test_case.h"

namespace paxsim {

// Adds a test under a name such as "Suite.Name", and returns it. PAXSIM_TEST calls this.
const TestCase& RegisterTest(std::string name, SimBody body, Options options);

class RegisteredTests final : public Subject {
 public:
  // A name selects the test of that name, or all tests of the suite of that name.
  absl::StatusOr<std::vector<NamedCase>> Find(const std::vector<std::string>& names) const override;
  // Returns the names of all PAXSIM_SOMETIMES points in the executable.
  std::vector<PointInfo> RareBranches() const override;
  std::string FailureEnding() const override { return ".failure.json"; }
  // failure_file.cc defines these two functions.
  std::string WriteFailure(const FailureCase& failing,
                           const std::vector<std::string>& remarks) const override;
  absl::StatusOr<FailureCase> ParseFailure(std::string_view text,
                                           const std::string& file) const override;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_TEST_REGISTRY_H_
