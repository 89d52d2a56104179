#include "tests/sim/store/properties/generators.h"

#include <tuple>

namespace paxosstore::sim {

void showValue(const WorkloadSpec& spec, std::ostream& out) {
  out << spec.clients << " clients on " << spec.objects << " objects, pause "
      << ToString(spec.think);
}

FaultSpace ToleratedFaults() {
  return {.kinds = {faults::kCrash, faults::kKillProcess, faults::kPause, faults::kIsolate,
                    faults::kPartition, faults::kBlockOneWay, faults::kCutLink, faults::kBlockLink,
                    faults::kRing, faults::kLinks, faults::kBadLink, faults::kSlowLink,
                    faults::kCorruptFrames, faults::kResetConnections, faults::kDrift,
                    faults::kJumpWall, faults::kStallDisk, faults::kSlowDisk, faults::kSyncError,
                    faults::kCrashZone,
                    // Crashes are listed again, because they test the most code.
                    faults::kCrash, faults::kCrash, faults::kCrash},
          .nodes = kPropertyNodes,
          .count_max = 100,
          .milestones = {milestones::kAsksForSync, milestones::kSyncs, milestones::kSends}};
}

rc::Gen<FaultPlan> AnyPlan(Duration length) {
  FaultSpace space = ToleratedFaults();
  space.until = length;
  return AnyFaultPlan(space);
}

rc::Gen<WorkloadSpec> AnyWorkload() {
  return rc::gen::map(
      rc::gen::tuple(rc::gen::inRange<uint32_t>(1, 7), rc::gen::inRange<uint32_t>(1, 6),
                     rc::gen::inRange<int64_t>(0, 5), rc::gen::inRange<uint64_t>(0, 5)),
      [](const std::tuple<uint32_t, uint32_t, int64_t, uint64_t>& drawn) {
        const auto [clients, objects, haste, sticky] = drawn;
        WorkloadSpec spec;
        spec.clients = clients;
        spec.objects = objects;
        spec.think = Milliseconds(int64_t{32} >> haste);
        spec.sticky = {sticky, 4};
        return spec;
      });
}

Scenario MakeScenario(const FaultPlan& plan, const WorkloadSpec& workload, Duration length) {
  Scenario scenario;
  scenario.name = "drawn";
  scenario.world.nodes = kPropertyNodes;
  scenario.world.store.segment_bytes = 32 << 10;
  scenario.workload = workload;
  scenario.events = plan;
  scenario.fault_time = length;
  scenario.calm_time = Seconds(1);
  scenario.search_one_seed_in = 1;
  return scenario;
}

}  // namespace paxosstore::sim
