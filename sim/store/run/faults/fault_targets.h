// The objects on which the handlers of faults act, at both levels and at each one.
#ifndef PAXOSSTORE_SIM_STORE_RUN_FAULTS_FAULT_TARGETS_H_
#define PAXOSSTORE_SIM_STORE_RUN_FAULTS_FAULT_TARGETS_H_

#include "sim/store/nodes/mistakes/mistakes.h"
#include "sim/store/nodes/operator/procedures.h"
#include "sim/store/run/faults/store_injector.h"
#include "sim/store/shards/operator.h"
#include "sim/store/shards/planned_stops.h"

namespace paxosstore::sim {

struct FaultTargets {
  Simulation& simulation;
  StoreInjector& injector;  // A handler may build its fault from others with Injector::Begin.
  Health& health;           // The oracles for delays learn from this which nodes are faulty.
};

struct ShardTargets : FaultTargets {
  World& world;
  Operator changes{&world};
  PlannedStops stops{&world};
};

struct NodeTargets : FaultTargets {
  OperatorDesk& desk;
  Procedures& procedures;
  Mistakes mistakes{&desk};
  std::map<NodeId, bool> damage_by_node = {};  // See StoreInjector::DamageByNode.
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_FAULTS_FAULT_TARGETS_H_
