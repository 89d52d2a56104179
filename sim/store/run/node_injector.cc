#include "sim/store/run/node_injector.h"

#include <algorithm>
#include <utility>

#include "sim/store/run/faults/store_faults.h"

namespace paxosstore::sim {
namespace {

constexpr FaultKind kProcedureKinds[] = {faults::kStopProcess,    faults::kAddMember,
                                         faults::kRemoveMember,   faults::kMoveSlots,
                                         faults::kReplaceMachine, faults::kProcedure};
constexpr FaultKind kMistakeKinds[] = {faults::kWipeDisk, faults::kMistake};

}  // namespace

NodeInjector::NodeInjector(OperatorDesk* desk, Procedures* procedures, FaultPlan plan)
    : Injector(&desk->cluster(), std::move(plan)), desk_(desk) {
  for (const FaultKind kind : kProcedureKinds)
    Handle(kind, [procedures](const Fault& fault) { procedures->Begin(fault); });
  for (const FaultKind kind : kMistakeKinds)
    Handle(kind, [this](const Fault& fault) { mistakes_.Begin(fault); });
}

// Procedures and mistakes report by themselves when they disturb the cluster.
void NodeInjector::OnApplied(const Fault& fault) {
  if (!Injects(fault.kind) || std::ranges::count(kProcedureKinds, fault.kind) > 0 ||
      std::ranges::count(kMistakeKinds, fault.kind) > 0)
    return;
  desk_->cluster().status().Disturb();
}

void NodeInjector::EndFaults() {
  desk_->cluster().HealAll();
  desk_->OnHealed();
  mistakes_.OnHealed();
}

}  // namespace paxosstore::sim
