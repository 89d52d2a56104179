#include "sim/store/run/load/load_phase.h"

namespace paxosstore::sim {

void InjectSlowness(World& world, StoreInjector& injector, const std::vector<NodeId>& nodes,
                    uint32_t factor) {
  for (const NodeId node : nodes) {
    injector.Inject(
        {.at = world.now(), .kind = faults::kSlowProcessor, .node = node, .amount = factor});
  }
}

void RunLoadPhase(World& world, StoreInjector& injector, const LoadSpec& spec) {
  InjectSlowness(world, injector, world.nodes(), spec.slowness);
  if (spec.expensive != LoadSpec::Expensive::kNone) RunExpensiveRequest(world, spec);
  if (spec.burst != LoadSpec::Burst::kNone) RunOverload(world, injector, spec);
  InjectSlowness(world, injector, world.nodes(), 0);
}

}  // namespace paxosstore::sim
