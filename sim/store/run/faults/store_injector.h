// Carries out a fault plan at either level with the handlers of fault_table.cc, and keeps the
// oracles informed.
#ifndef PAXOSSTORE_SIM_STORE_RUN_FAULTS_STORE_INJECTOR_H_
#define PAXOSSTORE_SIM_STORE_RUN_FAULTS_STORE_INJECTOR_H_

#include <paxsim/injector.h>

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "sim/store/library.h"
#include "sim/store/oracles/report.h"
#include "sim/store/run/faults/fault_table.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

class Diagnosis;
class OperatorDesk;
class Procedures;

class StoreInjector final : public Injector {
 public:
  // These constructors are for shards and for whole nodes. The pointers must outlive the injector.
  StoreInjector(World* world, FaultPlan plan);
  StoreInjector(OperatorDesk* desk, Procedures* procedures, FaultPlan plan);
  ~StoreInjector() override;

  using Injector::NodesOf;

  // Returns true if the trigger of some planned fault can be seen only in the nodes' reports to the
  // oracles. The caller must then pass every report to Hear.
  bool listens() const;
  // Checks whether a node's report triggers a fault that waits for a condition. Called inside an
  // event of that node.
  void Hear(const Report& report);
  // Describes a requested membership change that is not complete yet, or returns nullopt if there
  // is none. REQUIRES: the level is that of shards.
  std::optional<std::string> FindUnfinishedChange() const;
  // Returns, for each whole node that faults were meant to damage, whether any of them took place.
  std::map<NodeId, bool> DamageByNode() const;

 private:
  void OnApplied(const Fault& fault) override;
  void EndFaults() override;

  // Exactly one of `shards_` and `nodes_` is set.
  const std::unique_ptr<ShardTargets> shards_;
  const std::unique_ptr<NodeTargets> nodes_;
  const std::unique_ptr<Diagnosis> diagnosis_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_FAULTS_STORE_INJECTOR_H_
