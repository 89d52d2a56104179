// Disk faults: bad reads, full disks, and damage to stored data.
#include <iterator>
#include <utility>

#include "sim/faults/planner.h"

namespace paxosstore::sim {
namespace {

// Plans one fault of `kind` for each spell, on a node whose disk may be damaged.
void PlanDamage(const FaultRate& rate, FaultKind kind, uint64_t amount_max, const PlanFrame& frame,
                RandomStream& random, FaultPlan& plan) {
  Instant at = frame.begin;
  for (Spell spell; NextSpell(rate, frame, random, at, spell);) {
    Fault fault{.at = spell.begin, .kind = kind, .node = DrawDamaged(rate, frame, random)};
    fault.amount = static_cast<int64_t>(1 + random.Below(amount_max));
    plan.push_back(fault);
  }
}

// Plans spells during which some reads of a node fail or are misdirected.
void PlanBadReads(const FaultRate& rate, FaultKind kind, uint64_t percent_max,
                  const PlanFrame& frame, RandomStream& random, FaultPlan& plan) {
  Instant at = frame.begin;
  for (Spell spell; NextSpell(rate, frame, random, at, spell);) {
    // Stores that repair themselves discard what they cannot read.
    const auto draw = frame.repair ? DrawDamaged : DrawNode;
    Fault fault{.at = spell.begin, .kind = kind, .node = draw(rate, frame, random)};
    fault.amount = static_cast<int64_t>(1 + random.Below(percent_max));
    plan.push_back(fault);
    fault.at = spell.end;
    fault.amount = 0;
    plan.push_back(fault);
  }
}

}  // namespace

void PlanReadErrors(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                    FaultPlan& plan) {
  PlanBadReads(spec.read_errors, FaultKind::kReadErrors, spec.read_error_percent_max, frame, random,
               plan);
}

void PlanMisreads(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                  FaultPlan& plan) {
  PlanBadReads(spec.misreads, FaultKind::kMisreads, spec.misread_percent_max, frame, random, plan);
}

void PlanFullDisks(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                   FaultPlan& plan) {
  Instant at = frame.begin;
  for (Spell spell; NextSpell(spec.full_disks, frame, random, at, spell);) {
    const NodeId node = DrawNode(spec.full_disks, frame, random);
    plan.push_back({.at = spell.begin, .kind = FaultKind::kFullDisk, .node = node});
    plan.push_back({.at = spell.end, .kind = FaultKind::kFreeDisk, .node = node});
  }
}

void PlanBitRot(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                FaultPlan& plan) {
  PlanDamage(spec.bit_rot, FaultKind::kBitRot, 3, frame, random, plan);
}

void PlanLostWrites(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                    FaultPlan& plan) {
  PlanDamage(spec.lost_writes, FaultKind::kLostWrite, 2, frame, random, plan);
}

void PlanMisdirectedWrites(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                           FaultPlan& plan) {
  PlanDamage(spec.misdirected_writes, FaultKind::kMisdirectedWrite, 1, frame, random, plan);
}

void PlanLostTails(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                   FaultPlan& plan) {
  PlanDamage(spec.lost_tails, FaultKind::kLostTail, 2, frame, random, plan);
}

void PlanLyingSyncs(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                    FaultPlan& plan) {
  PlanDamage(spec.lying_syncs, FaultKind::kLyingSync, 8, frame, random, plan);
}

void PlanRollbacks(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                   FaultPlan& plan) {
  Instant at = frame.begin;
  for (Spell spell; NextSpell(spec.rollbacks, frame, random, at, spell);) {
    const NodeId node = DrawDamaged(spec.rollbacks, frame, random);
    const Instant up = spell.end + random.Between({}, Milliseconds(500));
    plan.push_back({.at = spell.begin, .kind = FaultKind::kSnapshotDisk, .node = node});
    plan.push_back({.at = spell.end, .kind = FaultKind::kRollBackDisk, .node = node});
    plan.push_back({.at = up, .kind = FaultKind::kRestart, .node = node});
  }
}

void PlanLostFiles(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                   FaultPlan& plan) {
  Instant at = frame.begin;
  for (Spell spell; NextSpell(spec.lost_files, frame, random, at, spell);) {
    const NodeId node = DrawDamaged(spec.lost_files, frame, random);
    const FaultKind kind = random.Below(2) == 0 ? FaultKind::kLoseFile : FaultKind::kOldFile;
    const auto which = static_cast<int64_t>(1 + random.Below(1000));
    const Instant up = spell.end + random.Between({}, Milliseconds(300));
    plan.push_back({.at = spell.begin, .kind = FaultKind::kSnapshotDisk, .node = node});
    plan.push_back({.at = spell.end, .kind = kind, .node = node, .amount = which});
    plan.push_back({.at = up, .kind = FaultKind::kRestart, .node = node});
  }
}

void PlanWipes(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
               FaultPlan& plan) {
  Instant at = frame.begin;
  for (Spell spell; NextSpell(spec.wipes, frame, random, at, spell);) {
    const NodeId node = DrawDamaged(spec.wipes, frame, random);
    plan.push_back({.at = spell.begin, .kind = FaultKind::kWipeDisk, .node = node});
    plan.push_back({.at = spell.end, .kind = FaultKind::kRestart, .node = node});
  }
}

void PlanDoubleLosses(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                      FaultPlan& plan) {
  constexpr Milestone kRecoverySteps[] = {Milestone::kAsksToRejoin, Milestone::kAsksForList,
                                          Milestone::kAsksForElements, Milestone::kStoresChosen,
                                          Milestone::kStoresAccept};
  const FaultRate& rate = spec.double_losses;
  Instant at = frame.begin;
  for (Spell spell; NextSpell(rate, frame, random, at, spell);) {
    const auto draw_loss = [&](const FaultRate& among) {
      const Fault loss{
          .at = spell.end,
          .kind = random.Below(3) == 0 ? FaultKind::kRollBackDisk : FaultKind::kWipeDisk,
          .node = DrawDamaged(among, frame, random),
          .lasts = Milliseconds(1 << random.Below(8))};
      if (loss.kind == FaultKind::kRollBackDisk)
        plan.push_back({.at = spell.begin, .kind = FaultKind::kSnapshotDisk, .node = loss.node});
      return loss;
    };
    const Fault first = draw_loss(rate);
    const uint32_t victims = rate.nodes != 0 ? rate.nodes : frame.damage_nodes;
    FaultRate others = rate;
    others.nodes = victims & ~(1u << (first.node.value() - 1));
    if (others.nodes == 0) others.nodes = victims;
    Fault second = draw_loss(others);
    if (random.Below(4) != 0) {
      second.when = {.milestone = kRecoverySteps[random.Below(std::size(kRecoverySteps))],
                     .node = first.node,
                     .times = 1u << random.Below(4)};
    }
    plan.insert(plan.end(), {first, second});
  }
}

void PlanReplacements(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                      FaultPlan& plan) {
  Instant at = frame.begin;
  for (Spell spell; NextSpell(spec.replacements, frame, random, at, spell);) {
    const NodeId node = DrawDamaged(spec.replacements, frame, random);
    for (const auto& [when, kind] : {std::pair(spell.begin, FaultKind::kReplaceMachine),
                                     std::pair(spell.end, FaultKind::kReturnOldMachine)}) {
      plan.push_back({.at = when, .kind = kind, .node = node});
      plan.push_back({.at = when + Milliseconds(1), .kind = FaultKind::kRestart, .node = node});
    }
  }
}

}  // namespace paxosstore::sim
