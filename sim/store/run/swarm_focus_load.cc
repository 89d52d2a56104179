// The focuses whose runs end with a load phase (load/load_phase.h). A slower processor reaches its
// limits with less work, so these runs are cheap to simulate.
#include "core/replica/context/shard_options.h"
#include "sim/store/run/swarm_focus.h"

namespace paxosstore::sim {
namespace {

// The promises about load hold for the settings of a real node.
void PrepareForLoad(RandomStream& random, Scenario* scenario) {
  constexpr uint32_t kNodes[] = {3, 3, 3, 5, 6};
  SetShape(scenario, kNodes[random.Below(std::size(kNodes))]);
  WorldOptions& world = scenario->world;
  *world.shard = {};
  scenario->thresholds.clear();
  world.store = {};
  world.store.repair = true;
  world.store.segment_bytes = 1 << 20;
  world.engines.bitcask = {};
  world.engines.lsm = {};
  world.engines.main_delta = {};
  world.disk = {};
  world.link = {};
  world.link.latency.base = Microseconds(50 << random.Below(6));
  world.read_one_batch_in = 0;
  scenario->probe = {};
  scenario->workload = {
      .clients = 4, .objects = 8, .mix = {{"get", 1}, {"set", 1}}, .think = Milliseconds(50)};
  scenario->fault_time = Seconds(1);
}

}  // namespace

void DrawOverloadedRun(RandomStream& random, Scenario* scenario) {
  PrepareForLoad(random, scenario);
  LoadSpec& load = scenario->load;
  load.burst = static_cast<LoadSpec::Burst>(1 + random.Below(3));
  // The queues take as long as those of a real node whose processor is twenty times slower.
  const uint32_t scale = 8u << random.Below(2);
  load.slowness = 20 * scale;
  load.in_flight = LoadSpec().in_flight / scale;
}

void DrawExpensiveRun(RandomStream& random, Scenario* scenario) {
  PrepareForLoad(random, scenario);
  LoadSpec& load = scenario->load;
  load.expensive = static_cast<LoadSpec::Expensive>(1 + random.Below(5));
  load.slowness = 1u << random.Below(5);
  load.elements = 16'000 / load.slowness;
}

}  // namespace paxosstore::sim
