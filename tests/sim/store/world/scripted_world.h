// A World outside the phases of a run. The test starts its nodes and advances its time.
#ifndef PAXOSSTORE_TESTS_SIM_STORE_WORLD_SCRIPTED_WORLD_H_
#define PAXOSSTORE_TESTS_SIM_STORE_WORLD_SCRIPTED_WORLD_H_

#include "sim/store/shards/world.h"

namespace paxosstore::sim {

class ScriptedWorld : public World {
 public:
  using World::World;
  // Unlike those of Sim, these functions start nothing, and return false if an oracle has failed.
  using Simulation::RunFor;
  using Simulation::RunTo;
  using Simulation::RunUntil;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TESTS_SIM_STORE_WORLD_SCRIPTED_WORLD_H_
