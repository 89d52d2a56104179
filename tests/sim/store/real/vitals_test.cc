#include "sim/store/real/vitals.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <string>

#include "sim/store/real/process.h"

namespace paxosstore::sim::real {
namespace {

// Between fork and exec a node is a copy of paxsim, which holds the whole history.
TEST(Vitals, OfANewProcessAreNotThoseOfItsParent) {
  const std::string history(64 << 20, 'x');
  Vitals parent, children;
  parent.Look(::getpid());
  ASSERT_GT(parent.memory_bytes, history.size());
  for (int start = 0; start < 20; ++start) {
    const Process child({{"sleep", "60"}, {}, "/", "/dev/null"});
    children.Look(child.pid());
  }
  EXPECT_GT(children.open_files, 0);
  EXPECT_LT(children.memory_bytes, history.size());
}

}  // namespace
}  // namespace paxosstore::sim::real
