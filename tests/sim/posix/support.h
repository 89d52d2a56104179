// Helpers for the tests of paxsim::posix.
#ifndef PAXOSSTORE_TESTS_SIM_POSIX_SUPPORT_H_
#define PAXOSSTORE_TESTS_SIM_POSIX_SUPPORT_H_

#include <paxsim/posix.h>
#include <paxsim/test.h>

#include <functional>
#include <string>

#include "tests/sim/test/support.h"

namespace paxsim {

// Runs `main(node, PathOf(node))` to its end on one node. Returns the failure of the run, or "".
inline std::string FailureInNode(std::function<void(Node&, const std::string&)> main) {
  return FailureOf(WithAssertions([main](Sim& sim) {
    sim.Nodes(1, [main](Node& node) { main(node, PathOf(node)); });
    sim.Run();
    EXPECT_TRUE(sim.serving(n1));
  }));
}

}  // namespace paxsim

#endif  // PAXOSSTORE_TESTS_SIM_POSIX_SUPPORT_H_
