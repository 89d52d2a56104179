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
  StoredCase Store(const Case& scenario) const override;
  absl::StatusOr<std::shared_ptr<const Case>> Restore(const StoredCase& stored,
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
