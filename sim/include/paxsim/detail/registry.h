// What PAXSIM_TEST expands to: the list of a program's tests, and the search through their seeds.
#ifndef PAXSIM_DETAIL_REGISTRY_H_
#define PAXSIM_DETAIL_REGISTRY_H_

#include <paxsim/case.h>
#include <paxsim/test_case.h>

#include <string>
#include <vector>

namespace paxsim {

// The simulated tests of this program, as the Subject of the commands run, campaign, shrink and
// replay.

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

// Runs the seeds of one simulated test, as GoogleTest does.

// Runs the seeds that the test's Options name, until one fails. The first seed runs twice, to check
// determinism. With Options::thorough, so does every 50th, and the second run of a PAXSIM_TEST is
// in a newly started process. Returns "" if the test passes. Otherwise returns a report with the
// failure, its shrunk story, and the commands that replay it. The environment variables
// PAXSIM_SEEDS and PAXSIM_FIRST_SEED override the options of the same names.
std::string SearchSeeds(const TestCase& test);

// Makes reports name the commands of paxsim::main, which `program` offers.
void SetCommandProgram(std::string program);

}  // namespace paxsim

#endif  // PAXSIM_DETAIL_REGISTRY_H_
