// Faults that wait for a milestone. A fault at a random time hardly ever falls between two steps
// that are a fraction of a millisecond apart, least of all if these steps are rare.
#include <algorithm>
#include <span>

#include "sim/store/run/faults/store_planner.h"

namespace paxosstore::sim {
namespace {

// Every busy node reaches these milestones after each of its starts.
constexpr Milestone kCommonMilestones[] = {
    milestones::kStarts,        milestones::kAsksForSync, milestones::kSyncs,
    milestones::kChangesFiles,  milestones::kSends,       milestones::kPromises,
    milestones::kStoresPromise, milestones::kAccepts,     milestones::kStoresAccept,
    milestones::kLearns,        milestones::kAnswers};
// A change of files marks a new segment, a flush, a merge or a new generation, so it is listed more
// than once.
constexpr Milestone kRareMilestones[] = {milestones::kChangesFiles,
                                         milestones::kChangesFiles,
                                         milestones::kChangesFiles,
                                         milestones::kStoresChosen,
                                         milestones::kRemovesObject,
                                         milestones::kForwards,
                                         milestones::kAnswersForwarded,
                                         milestones::kAsksForElements,
                                         milestones::kGivesElements,
                                         milestones::kComparesVersions,
                                         milestones::kReads};
constexpr Milestone kStepsOfChange[] = {
    milestones::kProposesMembers, milestones::kStoresMembers, milestones::kLearnsMembers,
    milestones::kSwitchesMembers, milestones::kAsksForList,   milestones::kGivesElements,
    milestones::kTakesOver,       milestones::kRemovesObject, milestones::kClosesReplica,
    milestones::kChangesFiles,    milestones::kStoresMembers, milestones::kClosesReplica};
constexpr Milestone kStepsOfRejoining[] = {milestones::kAsksToRejoin,    milestones::kAnswersRejoin,
                                           milestones::kChangesFiles,    milestones::kAsksForList,
                                           milestones::kAsksForElements, milestones::kGivesList};

// Returns a fault of the node that will meet its condition. The caller adds the condition.
Fault DrawAimedFault(const Spell& spell, const PlanFrame& frame, RandomStream& random) {
  constexpr FaultKind kAimedKinds[] = {
      faults::kCrash,           faults::kCrash,       faults::kCrash,       faults::kCrash,
      faults::kCrash,           faults::kKillProcess, faults::kKillProcess, faults::kCrashZone,
      faults::kCrashZone,       faults::kPause,       faults::kIsolate,     faults::kIsolate,
      faults::kBlockLink,       faults::kStallDisk,   faults::kSyncError,   faults::kFullDisk,
      faults::kResetConnections};
  Fault fault{.at = spell.begin, .kind = kAimedKinds[random.Below(std::size(kAimedKinds))]};
  const Duration length = std::max(spell.end - spell.begin, Microseconds(1));
  const uint32_t all = (1u << frame.nodes) - 1;
  if (fault.kind == faults::kCrashZone) fault.nodes = all;
  if (fault.kind == faults::kBlockLink) fault.nodes = static_cast<uint32_t>(1 + random.Below(all));
  if (fault.kind == faults::kStallDisk) fault.length = length;
  if (CanLast(fault.kind)) fault.lasts = length;
  return fault;
}

}  // namespace

std::vector<Milestone> CommonMilestones() {
  return {std::begin(kCommonMilestones), std::end(kCommonMilestones)};
}

void PlanAimedFaults(StorePlanner& family) {
  // This family may also disturb the first start and the bootstrap of the cluster, unless disks are
  // damaged too. One damaged disk beside empty ones looks like a cluster that has lost them all.
  const bool damages =
      family.spec["wipes"].on() || std::ranges::any_of(family.plan, [](const Fault& fault) {
        return DamagesStorage(fault.kind) || fault.kind == faults::kReadErrors ||
               fault.kind == faults::kMisreads;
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
    if (family.rate.nodes != 0 && fault.kind == faults::kCrashZone) fault.nodes = family.rate.nodes;
    if (ConcernsOneNode(fault.kind) && (family.rate.nodes != 0 || family.random.Below(4) == 0))
      fault.node = family.DrawNode();
    family.plan.push_back(fault);
  }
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
    if (target == 0 && spec["wipes"].on()) {
      fault = {.at = spell.begin,
               .kind = faults::kWipeDisk,
               .node = DrawDamaged(spec["wipes"], frame, random),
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
