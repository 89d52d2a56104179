// The Injector for a World. It adds the store's own faults, and keeps the oracles informed.
#ifndef PAXOSSTORE_SIM_STORE_RUN_FAULTS_STORE_INJECTOR_H_
#define PAXOSSTORE_SIM_STORE_RUN_FAULTS_STORE_INJECTOR_H_

#include <optional>
#include <string>

#include "sim/lib/faults/injector.h"
#include "sim/store/oracles/report.h"
#include "sim/store/run/faults/diagnosis.h"
#include "sim/store/run/faults/store_faults.h"
#include "sim/store/shards/operator.h"
#include "sim/store/shards/planned_stops.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

class StoreInjector final : public Injector {
 public:
  StoreInjector(World* world, FaultPlan plan);

  // Returns true if the trigger of some planned fault can be seen only in the nodes' reports to the
  // oracles. The caller must then pass every report to Hear.
  bool listens() const;
  // Checks whether a node's report triggers a fault that waits for a condition. Called inside an
  // event of that node.
  void Hear(const Report& report);
  // Describes a requested membership change that is not complete yet, or returns nullopt if there
  // is none.
  std::optional<std::string> FindUnfinishedChange() const { return operator_.FindUnfinished(); }

 private:
  void OnApplied(const Fault& fault) override { diagnosis_.OnFault(fault); }
  void EndFaults() override;

  World* const world_;
  Diagnosis diagnosis_{world_};
  Operator operator_{world_};
  PlannedStops stops_{world_};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_FAULTS_STORE_INJECTOR_H_
