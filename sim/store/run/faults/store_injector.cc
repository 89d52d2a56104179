#include "sim/store/run/faults/store_injector.h"

#include <algorithm>
#include <utility>

#include "sim/store/run/faults/report_milestones.h"
#include "sim/store/shards/disk_verbs.h"

namespace paxosstore::sim {

StoreInjector::StoreInjector(World* world, FaultPlan plan)
    : Injector(world, std::move(plan)), world_(world) {
  world->no_gap().Begin();
  Handle(faults::kStopProcess, [this](const Fault& f) { stops_.Stop(f.node); });
  Handle(faults::kRestart, [this](const Fault& f) { stops_.Start(f.node); });
  Handle(faults::kExchangeBuild, [world](const Fault& f) { world->ExchangeBuild(f.node); });
  Handle(faults::kAddMember, [this](const Fault& f) { operator_.Add(f.node, f.lasts); });
  Handle(faults::kRemoveMember, [this](const Fault& f) { operator_.Remove(f.node, f.lasts); });
  Handle(faults::kMoveSlots,
         [this](const Fault& f) { operator_.Move(f.amount, f.node, NodesOf(f), f.lasts); });
  Handle(faults::kAskChange,
         [this](const Fault& f) { operator_.AskFor(StepOf(f), f.amount, f.node, f.lasts); });
  Handle(faults::kReplaceMachine, [world](const Fault& f) { ReplaceMachine(*world, f.node); });
  Handle(faults::kReturnOldMachine, [world](const Fault& f) { ReturnOldMachine(*world, f.node); });
  // Bits are flipped only where the store can detect the damage.
  Handle(faults::kBitRot, [world](const Fault& f) {
    const auto bits = static_cast<uint32_t>(f.amount);
    if (world->options().store.repair) RotBesideLog(*world, f.node, bits);
    RotDisk(*world, f.node, bits);
  });
}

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

void StoreInjector::EndFaults() {
  stops_.KillAll();
  world_->HealAll();
  diagnosis_.OnHeal();
}

}  // namespace paxosstore::sim
