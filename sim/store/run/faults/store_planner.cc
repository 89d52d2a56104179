#include "sim/store/run/faults/store_planner.h"

#include <bit>
#include <functional>

namespace paxosstore::sim {
namespace {

// Returns the nodes whose disks may be damaged in this run; 0 stands for all.
uint32_t DrawDamageNodes(const FaultSpec& spec, const PlanFrame& frame,
                         const ClusterTraits& cluster, RandomStream& random) {
  if (random.Chance(spec.damage_anywhere)) return 0;
  uint32_t nodes = DrawMinority(frame, random);
  const auto add_one = [&] { nodes |= 1u << (DrawAmong(~nodes, frame, random).value() - 1); };
  const bool tolerates_two = frame.nodes == 5 && cluster.initial_members == 0;
  if (spec.double_losses.on() && tolerates_two && std::has_single_bit(nodes)) add_one();
  // Each group keeps an undamaged replica, since empty disks alone would bootstrap a new cluster.
  if (cluster.majority_may_be_lost) add_one();
  return nodes;
}

void PlanNamedAction(FamilyPlanner& family, const Spell& spell, FaultKind kind,
                     std::span<const std::string_view> names) {
  constexpr uint64_t kVariants = 1'000'000;
  Fault fault{.at = spell.begin, .kind = kind, .node = family.DrawNode()};
  fault.amount = static_cast<int64_t>(family.random.Below(kVariants));
  fault.detail = names[family.random.Below(names.size())];
  family.plan.push_back(std::move(fault));
}

}  // namespace

FaultPlan DrawPlan(uint64_t seed, const FaultSpec& spec, PlanFrame frame,
                   const ClusterTraits& cluster) {
  const auto with_cluster = [&cluster](auto plan) {
    return [&cluster, plan](FamilyPlanner& family) { plan(family, cluster); };
  };
  const FaultFamily families[] = {
      Crashes(spec.crashes),
      Pauses(spec.pauses),
      Partitions(spec.partitions),
      BadLinks(spec.bad_links),
      ClockErrors(spec.clocks),
      DiskStalls(spec.disk_stalls),
      SlowDisks(spec.slow_disks),
      SyncErrors(spec.sync_errors),
      ZoneOutages(spec.zone_outages),
      Rings(spec.rings),
      Flapping(spec.flapping),
      SlowLinks(spec.slow_links),
      LowBandwidth(spec.bandwidth),
      Corruption(spec.corruption),
      ConnectionResets(spec.connection_resets),
      ReadErrors(spec.read_errors),
      Misreads(spec.misreads),
      FullDisks(spec.full_disks),
      BitRot(spec.bit_rot),
      LostWrites(spec.lost_writes),
      MisdirectedWrites(spec.misdirected_writes),
      LostTails(spec.lost_tails),
      LyingSyncs(spec.lying_syncs),
      Rollbacks(spec.rollbacks),
      Wipes(spec.wipes),
      LostFiles(spec.lost_files),

      {"member changes", spec.member_changes, with_cluster(PlanMemberChanges)},
      {"competing changes", spec.competing_changes, with_cluster(PlanCompetingChanges)},
      {"arbitrary changes", spec.arbitrary_changes, with_cluster(PlanArbitraryChanges)},
      {"double losses", spec.double_losses, EachSpell(PlanDoubleLoss)},
      {"replacements", spec.replacements, EachSpell(PlanReplacement)},
      OneWayLinks(spec.one_way_links),
      {"aimed faults", spec.aimed_faults,
       [&spec](FamilyPlanner& family) { PlanAimedFaults(family, spec); }},
      CrashLoops(CommonMilestones(), spec.crash_loops),
      SlowThreads(spec.slow_threads),
      {"planned stops", spec.planned_stops,
       EachSpell(PlanStartAndEnd, faults::kStopProcess, faults::kRestart)},
      {"procedures", spec.procedures,
       EachSpell(PlanNamedAction, faults::kProcedure, cluster.procedures)},
      {"mistakes", spec.mistakes, EachSpell(PlanNamedAction, faults::kMistake, cluster.mistakes)},
  };
  frame.zones = cluster.groups > 0 && cluster.initial_members == 0;
  frame.members_change = cluster.initial_members > 0;
  frame.bad_reads_damage = cluster.repair;
  RandomStream damage(SubSeed(seed, "damaged nodes"), nullptr);
  frame.damage_nodes = DrawDamageNodes(spec, frame, cluster, damage);
  FaultPlan plan = DrawFamilies(seed, families, spec, frame);
  RandomStream steps(SubSeed(seed, "faults at steps"), nullptr);
  PlanFaultsAtSteps(spec, frame, steps, plan);
  SortPlan(plan);
  return plan;
}

}  // namespace paxosstore::sim
