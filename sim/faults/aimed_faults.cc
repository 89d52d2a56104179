// Faults that wait for a milestone. A fault at a random time hardly ever falls between two steps
// that are a fraction of a millisecond apart, least of all if these steps are rare.
#include <algorithm>
#include <span>

#include "sim/faults/planner.h"

namespace paxosstore::sim {
namespace {

// Every busy node reaches these milestones after each of its starts.
constexpr Milestone kCommonMilestones[] = {
    Milestone::kStarts,        Milestone::kAsksForSync, Milestone::kSyncs,
    Milestone::kChangesFiles,  Milestone::kSends,       Milestone::kPromises,
    Milestone::kStoresPromise, Milestone::kAccepts,     Milestone::kStoresAccept,
    Milestone::kLearns,        Milestone::kAnswers};
// A change of files marks a new segment, a flush, a merge or a new generation, so it is listed more
// than once.
constexpr Milestone kRareMilestones[] = {Milestone::kChangesFiles,
                                         Milestone::kChangesFiles,
                                         Milestone::kChangesFiles,
                                         Milestone::kStoresChosen,
                                         Milestone::kRemovesObject,
                                         Milestone::kForwards,
                                         Milestone::kAnswersForwarded,
                                         Milestone::kAsksForElements,
                                         Milestone::kGivesElements,
                                         Milestone::kComparesVersions,
                                         Milestone::kReads};
constexpr Milestone kStepsOfChange[] = {
    Milestone::kProposesMembers, Milestone::kStoresMembers, Milestone::kLearnsMembers,
    Milestone::kSwitchesMembers, Milestone::kAsksForList,   Milestone::kGivesElements,
    Milestone::kTakesOver,       Milestone::kRemovesObject, Milestone::kClosesReplica,
    Milestone::kChangesFiles,    Milestone::kStoresMembers, Milestone::kClosesReplica};
constexpr Milestone kStepsOfRejoining[] = {Milestone::kAsksToRejoin,    Milestone::kAnswersRejoin,
                                           Milestone::kChangesFiles,    Milestone::kAsksForList,
                                           Milestone::kAsksForElements, Milestone::kGivesList};

// Half of the faults are injected at once. The others are injected up to 25 ms later, among the
// steps that follow the milestone.
Condition DrawCondition(std::span<const Milestone> milestones, RandomStream& random) {
  Condition when{.milestone = milestones[random.Below(milestones.size())]};
  when.times = static_cast<uint32_t>(1 + random.Below(uint64_t{1} << random.Below(4)));
  if (random.Below(2) == 0) when.delay = random.Between({}, Microseconds(200 << random.Below(8)));
  return when;
}

// Returns a fault of the node that will meet its condition. The caller adds the condition.
Fault DrawAimedFault(const Spell& spell, const PlanFrame& frame, RandomStream& random) {
  constexpr FaultKind kAimedKinds[] = {
      FaultKind::kCrash,       FaultKind::kCrash,           FaultKind::kCrash,
      FaultKind::kCrash,       FaultKind::kCrash,           FaultKind::kKillProcess,
      FaultKind::kKillProcess, FaultKind::kCrashZone,       FaultKind::kCrashZone,
      FaultKind::kPause,       FaultKind::kIsolate,         FaultKind::kIsolate,
      FaultKind::kBlockLink,   FaultKind::kStallDisk,       FaultKind::kSyncError,
      FaultKind::kFullDisk,    FaultKind::kResetConnections};
  Fault fault{.at = spell.begin, .kind = kAimedKinds[random.Below(std::size(kAimedKinds))]};
  const Duration length = std::max(spell.end - spell.begin, Microseconds(1));
  const uint32_t all = (1u << frame.nodes) - 1;
  if (fault.kind == FaultKind::kCrashZone) fault.nodes = all;
  if (fault.kind == FaultKind::kBlockLink)
    fault.nodes = static_cast<uint32_t>(1 + random.Below(all));
  if (fault.kind == FaultKind::kStallDisk) fault.length = length;
  if (CanLast(fault.kind)) fault.lasts = length;
  return fault;
}

}  // namespace

void PlanAimedFaults(FamilyPlanner& family) {
  // This family may also disturb the first start and the bootstrap of the cluster, unless disks are
  // damaged too. One damaged disk beside empty ones looks like a cluster that has lost them all.
  const bool damages =
      family.spec.wipes.on() || std::ranges::any_of(family.plan, [](const Fault& fault) {
        return DamagesStorage(fault.kind) || fault.kind == FaultKind::kReadErrors ||
               fault.kind == FaultKind::kMisreads;
      });
  if (family.random.Below(3) == 0 && !damages && family.rate.from == Duration() &&
      family.rate.nodes == 0) {
    const Spell spell{Instant(), Instant() + family.random.Between(family.rate.length_min,
                                                                   family.rate.length_max)};
    family.plan.push_back(DrawAimedFault(spell, family.frame, family.random));
    family.plan.back().when = DrawCondition(kStepsOfRejoining, family.random);
  }
  for (Spell spell; family.NextSpell(spell);) {
    Fault fault = DrawAimedFault(spell, family.frame, family.random);
    fault.when = family.random.Below(2) == 0 ? DrawCondition(kCommonMilestones, family.random)
                                             : DrawCondition(kRareMilestones, family.random);
    if (family.rate.nodes != 0 && fault.kind == FaultKind::kCrashZone)
      fault.nodes = family.rate.nodes;
    if (ConcernsOneNode(fault.kind) && (family.rate.nodes != 0 || family.random.Below(4) == 0))
      fault.node = family.DrawNode();
    family.plan.push_back(fault);
  }
}

void PlanCrashLoop(FamilyPlanner& family, const Spell& spell) {
  Fault crash{.at = spell.begin,
              .kind = family.random.Below(4) == 0 ? FaultKind::kKillProcess : FaultKind::kCrash,
              .node = family.DrawNode(),
              .lasts = std::max(spell.end - spell.begin, Microseconds(1))};
  // The first crash has no condition, so that all later ones count milestones from a restart.
  family.plan.push_back(crash);
  crash.when = DrawCondition(kCommonMilestones, family.random);
  crash.when.node = crash.node;
  crash.when.repeats = static_cast<uint32_t>(1 + family.random.Below(4));
  family.plan.push_back(crash);
}

// An event takes no virtual time, so a slow read or a slow processor is modelled as a short pause
// after the event.
void PlanSlowThread(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawNode();
  const Duration each = Microseconds(500 << family.random.Below(7));
  const Condition when{
      .milestone = family.random.Below(2) == 0 ? Milestone::kReads : Milestone::kSends,
      .node = node,
      .repeats = static_cast<uint32_t>((spell.end - spell.begin).ns / each.ns)};
  family.plan.push_back(
      {.at = spell.begin, .kind = FaultKind::kPause, .node = node, .when = when, .lasts = each});
}

void PlanFaultsAtSteps(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                       FaultPlan& plan) {
  if (spec.faults_at_steps.numerator == 0) return;
  for (const Fault& cause : FaultPlan(plan)) {
    const bool is_change = ChangesMembers(cause.kind);
    if (!(is_change || DamagesStorage(cause.kind)) || !random.Chance(spec.faults_at_steps))
      continue;
    const Spell spell{cause.at, cause.at + Milliseconds(1 << random.Below(10))};
    Fault fault = DrawAimedFault(spell, frame, random);
    fault.when = is_change ? DrawCondition(kStepsOfChange, random)
                           : DrawCondition(kStepsOfRejoining, random);
    // One operator request takes several changes, and may wait for earlier requests. So a short
    // fault is injected repeatedly.
    if (is_change && spell.end - spell.begin < Milliseconds(50))
      fault.when.repeats = static_cast<uint32_t>(random.Below(8));
    const uint64_t target = random.Below(8);
    if (target == 0 && spec.wipes.on()) {
      fault = {.at = spell.begin,
               .kind = FaultKind::kWipeDisk,
               .node = DrawDamaged(spec.wipes, frame, random),
               .when = fault.when,
               .lasts = spell.end - spell.begin};
      fault.when.repeats = 0;
    } else if (target < 3) {
      fault.when.node = cause.node;
    } else if (target < 5 && ConcernsOneNode(fault.kind)) {
      fault.node = target == 3 ? cause.node : DrawNode({}, frame, random);
    }
    plan.push_back(fault);
  }
}

}  // namespace paxosstore::sim
