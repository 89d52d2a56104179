// The main function of paxsim::main: GoogleTest without arguments, and the simulator's commands
// otherwise.
#include <gtest/gtest.h>
#include <paxsim/commands.h>
#include <paxsim/detail/registry.h>

#include <string_view>

int main(int argc, char** argv) {
  if (argc > 1 && !std::string_view(argv[1]).starts_with("--gtest_")) {
    return paxsim::RunCommands(
        argc, argv, paxsim::RegisteredTests(),
        "Runs this program's PAXSIM_TESTs in a simulator, in which a seed decides all faults.\n"
        "Without a command, or with --gtest_ flags, it runs all tests with GoogleTest.");
  }
  paxsim::SetCommandProgram(argv[0]);
  testing::InitGoogleTest(&argc, argv);
  return RUN_ALL_TESTS();
}
