// Runs the seeds of one simulated test, as GoogleTest does.
#ifndef PAXOSSTORE_SIM_LIB_TEST_SEED_SEARCH_H_
#define PAXOSSTORE_SIM_LIB_TEST_SEED_SEARCH_H_

#include <string>

#include "sim/lib/test/test_case.h"

namespace paxsim {

// Runs the seeds that the test's Options name, until one fails. The first seed runs twice, to check
// determinism. With Options::thorough, so does every 50th, and the second run of a PAXSIM_TEST is
// in a newly started process. Returns "" if the test passes. Otherwise returns a report with the
// failure, its shrunk story, and the commands that replay it. The environment variables
// PAXSIM_SEEDS and PAXSIM_FIRST_SEED override the options of the same names.
std::string SearchSeeds(const TestCase& test);

// Makes reports name the commands of paxsim::main, which `program` offers.
void SetCommandProgram(std::string program);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_TEST_SEED_SEARCH_H_
