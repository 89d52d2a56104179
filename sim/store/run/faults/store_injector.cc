#include "sim/store/run/faults/store_injector.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "sim/store/nodes/node_replicas.h"
#include "sim/store/run/faults/diagnosis.h"
#include "sim/store/run/faults/fault_targets.h"
#include "sim/store/run/faults/report_milestones.h"

namespace paxosstore::sim {
namespace {

// `of_level` is FaultKindRow::shards or FaultKindRow::nodes.
void RegisterHandlers(auto& targets, auto FaultKindRow::*of_level) {
  for (const FaultKindRow& row : FaultKindRows()) {
    if (row.*of_level != nullptr) {
      targets.injector.Handle(row.kind, std::bind_front(row.*of_level, std::ref(targets)));
    } else if (row.handler != nullptr) {
      targets.injector.Handle(row.kind, std::bind_front(row.handler, std::ref(targets)));
    }
  }
}

}  // namespace

StoreInjector::StoreInjector(World* world, FaultPlan plan)
    : Injector(world, std::move(plan)),
      shards_(new ShardTargets{{*world, *this, world->health()}, *world}),
      diagnosis_(new Diagnosis(world)) {
  RegisterHandlers(*shards_, &FaultKindRow::shards);
}

StoreInjector::StoreInjector(OperatorDesk* desk, Procedures* procedures, FaultPlan plan)
    : Injector(&desk->cluster(), std::move(plan)),
      nodes_(new NodeTargets{
          {desk->cluster(), *this, desk->cluster().replicas().health()}, *desk, *procedures}),
      diagnosis_(new Diagnosis(&desk->cluster().replicas())) {
  RegisterHandlers(*nodes_, &FaultKindRow::nodes);
}

StoreInjector::~StoreInjector() = default;

bool StoreInjector::listens() const {
  return std::ranges::any_of(plan(), NeedsReports, &Fault::when);
}

void StoreInjector::Hear(const Report& report) {
  if (!waits()) return;
  MilestoneEvent event = EventOf(report);
  // The world reports each send itself, so only the kind of the message counts here.
  if (event.milestone == milestones::kSends) event.milestone = {};
  OnMilestone(event);
}

std::optional<std::string> StoreInjector::FindUnfinishedChange() const {
  return shards_->changes.FindUnfinished();
}

std::map<NodeId, bool> StoreInjector::DamageByNode() const {
  return nodes_ == nullptr ? std::map<NodeId, bool>() : nodes_->damage_by_node;
}

void StoreInjector::OnApplied(const Fault& fault) {
  diagnosis_->OnFault(fault);
  if (nodes_ != nullptr && Injects(fault.kind) && RowOfKind(fault.kind).nodes == nullptr)
    nodes_->desk.cluster().status().DisturbByFault();
}

void StoreInjector::EndFaults() {
  Simulation& machines = shards_ != nullptr ? shards_->simulation : nodes_->simulation;
  for (const NodeId node : machines.nodes()) machines.SetSlowness(node, 0);
  if (shards_ != nullptr) {
    shards_->stops.KillAll();
    shards_->world.HealAll();
  } else {
    nodes_->simulation.HealAll();
    nodes_->desk.OnHealed();
    nodes_->mistakes.OnHealed();
  }
  diagnosis_->OnHeal();
}

}  // namespace paxosstore::sim
