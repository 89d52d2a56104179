// The suite of stream_conformance.h in a process of a simulated machine.
#include <functional>

#include "sim/machines/simulation.h"
#include "sim/system/computer.h"
#include "tests/conformance/stream_conformance.h"

namespace paxosstore {
namespace {

struct SimulatedProcess {
  static void Run(const std::function<void(System&)>& test) {
    for (uint64_t seed = 1; seed <= 5; ++seed) {
      SCOPED_TRACE(seed);
      bool returned = false;
      sim::Simulation simulation(seed, {}, {});
      const NodeId machine = simulation.AddNode();
      sim::Computer computer(&simulation, machine, "machine");
      computer.set_command({"test", [&](System& system, const std::vector<std::string>&) {
                              test(system);
                              returned = true;
                              return 0;
                            }});
      simulation.Start(machine);
      EXPECT_TRUE(simulation.RunUntil([&] { return returned && !computer.busy(); }, Seconds(600)));
    }
  }
};

INSTANTIATE_TYPED_TEST_SUITE_P(Sim, StreamConformance, SimulatedProcess);

}  // namespace
}  // namespace paxosstore
