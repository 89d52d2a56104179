// The Injector for a cluster of whole nodes. The operator carries out planned operations and
// mistakes, and every other fault marks the cluster as disturbed.
#ifndef PAXOSSTORE_SIM_STORE_RUN_NODE_INJECTOR_H_
#define PAXOSSTORE_SIM_STORE_RUN_NODE_INJECTOR_H_

#include "sim/lib/faults/injector.h"
#include "sim/store/nodes/mistakes/mistakes.h"
#include "sim/store/nodes/operator/operator_desk.h"
#include "sim/store/nodes/operator/procedures.h"

namespace paxosstore::sim {

class NodeInjector final : public Injector {
 public:
  // `desk` and `procedures` must outlive the injector.
  NodeInjector(OperatorDesk* desk, Procedures* procedures, FaultPlan plan);

 private:
  void OnApplied(const Fault& fault) override;
  void EndFaults() override;

  OperatorDesk* const desk_;
  Mistakes mistakes_{desk_};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_NODE_INJECTOR_H_
