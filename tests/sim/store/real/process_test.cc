#include "sim/store/real/process.h"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <cstdlib>

namespace paxosstore::sim::real {
namespace {

// The destructor never runs: if this test failed, it would kill every process of the user.
[[noreturn]] void StartWithoutDescriptors() {
  const rlimit none{};
  ::setrlimit(RLIMIT_NOFILE, &none);
  Process process({{"true"}, {}, ".", "/dev/null"});
  std::_Exit(process.HowItEnded() == "exit code 127" ? 0 : 1);
}

TEST(ProcessDeathTest, OneThatCannotStartHasEnded) {
  EXPECT_EXIT(StartWithoutDescriptors(), testing::ExitedWithCode(0), "true: cannot start");
}

}  // namespace
}  // namespace paxosstore::sim::real
