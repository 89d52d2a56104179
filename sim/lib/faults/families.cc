#include <paxsim/families.h>
#include <paxsim/planner.h>

#include <algorithm>
#include <bit>
#include <utility>

namespace paxsim {
namespace {

// Like EachSpell, but extends all events of a spell to the same random clients. The clients do not
// change the faults between the nodes.
auto EachLinkSpell(auto plan_spell, auto... arguments) {
  return EachSpell([=](FamilyPlanner& family, const Spell& spell) {
    const size_t first = family.plan.size();
    plan_spell(family, spell, arguments...);
    const uint64_t bits = SubSeed(static_cast<uint64_t>(spell.begin.ns), "clients");
    for (Fault& fault : std::span(family.plan).subspan(first))
      ExtendToClients(fault, family.frame.clients, bits);
  });
}

// --- Crashes of nodes and of zones ---

// The approximate duration of a node's start. A crash within this time interrupts the recovery.
constexpr Duration kStartTakes = Milliseconds(3);

FaultKind DrawCrashKind(const FaultLimits& limits, RandomStream& random) {
  if (random.Chance(limits.crash_keeps_cache)) return faults::kKillProcess;
  if (random.Chance(limits.crash_before_sync)) return faults::kCrashBeforeSync;
  switch (random.Below(3)) {
    case 0:
      return faults::kCrashAfterSend;
    case 1:
      return faults::kCrashAfterSync;
    default:
      return faults::kCrash;
  }
}

void CrashOne(FamilyPlanner& family, NodeId node, const Spell& spell) {
  family.plan.push_back(
      {.at = spell.begin, .kind = DrawCrashKind(family.limits, family.random), .node = node});
  const bool again = family.random.Chance(family.limits.crash_during_start);
  const Duration after = family.random.Between({}, kStartTakes);
  const Instant up = spell.end + after + family.random.Between({}, Milliseconds(200));
  if (again) {
    family.plan.push_back(
        {.at = spell.end, .kind = faults::kCrashDuringStart, .node = node, .length = after});
  }
  family.plan.push_back({.at = spell.end, .kind = faults::kRestart, .node = node});
  if (!again) return;
  family.plan.push_back({.at = up, .kind = faults::kRestart, .node = node});
}

// Six or more nodes lie in three zones. With fewer nodes, each node counts as a zone.
uint32_t DrawZones(const PlanFrame& frame, RandomStream& random) {
  constexpr uint32_t kZones = 3;
  if (frame.nodes < 2 * kZones) return DrawMinority(frame, random);
  const uint64_t zone = random.Below(kZones);
  uint32_t nodes = 0;
  for (uint32_t i = 0; i < frame.nodes; ++i) {
    if (i % kZones == zone) nodes |= 1u << i;
  }
  return nodes;
}

void PlanCrash(FamilyPlanner& family, const Spell& spell) {
  if (!family.random.Chance(family.limits.crash_all_nodes))
    return CrashOne(family, family.DrawNode(), spell);
  const uint32_t nodes = family.rate.nodes != 0 ? family.rate.nodes : ~0u;
  for (uint32_t i = 0; i < family.frame.nodes; ++i) {
    if (nodes >> i & 1) CrashOne(family, NodeId(i + 1), spell);
  }
}

void PlanZoneOutage(FamilyPlanner& family, const Spell& spell) {
  const uint32_t nodes =
      family.rate.nodes != 0 ? family.rate.nodes : DrawZones(family.frame, family.random);
  family.plan.push_back({.at = spell.begin, .kind = faults::kCrashZone, .nodes = nodes});
  for (uint32_t i = 0; i < family.frame.nodes; ++i) {
    if ((nodes >> i & 1) == 0) continue;
    const Instant up = spell.end + family.random.Between({}, Milliseconds(50));
    family.plan.push_back({.at = up, .kind = faults::kRestart, .node = NodeId(i + 1)});
  }
}

// --- Partitions and bad links ---

// Draws a non-empty proper subset of the nodes. A single node is a side by itself.
uint32_t DrawSide(const PlanFrame& frame, RandomStream& random) {
  if (frame.nodes < 2) return 1;
  const uint64_t all = (uint64_t{1} << frame.nodes) - 1;
  return static_cast<uint32_t>(1 + random.Below(all - 1));
}

// Draws a ratio between 0 and `most`, in steps of 1% of `most`.
Ratio UpTo(Ratio most, RandomStream& random) {
  return {most.numerator * random.Below(101), most.denominator * 100};
}

void PlanPartition(FamilyPlanner& family, const Spell& spell) {
  if (!family.frame.HasLinks()) return;
  Fault fault{.at = spell.begin, .kind = faults::kPartition};
  const uint64_t shape = family.random.Below(3);
  if (shape == 0) {
    fault.kind = faults::kIsolate;
    fault.node = family.DrawNode();
  } else {
    if (shape == 1) fault.kind = faults::kBlockOneWay;
    fault.nodes = DrawSide(family.frame, family.random);
  }
  family.plan.push_back(fault);
  family.plan.push_back({.at = spell.end, .kind = faults::kUnblock});
}

void PlanBadLinks(FamilyPlanner& family, const Spell& spell) {
  Fault fault{.at = spell.begin, .kind = faults::kLinks};
  fault.links.loss = UpTo(family.limits.loss_max, family.random);
  fault.links.duplicate = UpTo(family.limits.duplicate_max, family.random);
  fault.links.reorder = UpTo(family.limits.reorder_max, family.random);
  fault.links.reorder_delay_max = family.random.Between({}, family.limits.latency_max);
  fault.links.latency.base = family.frame.normal_links.latency.base;
  fault.links.latency.jitter = family.random.Between({}, family.limits.latency_max);
  family.plan.push_back(fault);
  family.plan.push_back(
      {.at = spell.end, .kind = faults::kLinks, .links = family.frame.normal_links});
}

// --- Faults of single links, rings, and damaged frames ---

void PlanRing(FamilyPlanner& family, const Spell& spell) {
  if (family.frame.nodes < 3) return;
  const auto variant = static_cast<int64_t>(family.random.Below(6));
  family.plan.push_back({.at = spell.begin, .kind = faults::kRing, .amount = variant});
  family.plan.push_back({.at = spell.end, .kind = faults::kUnblock});
}

void PlanFlapping(FamilyPlanner& family, const Spell& spell) {
  if (!family.frame.HasLinks()) return;
  Fault fault{.kind = faults::kCutLink, .node = family.DrawNode()};
  fault.nodes = DrawOther(fault.node, family.frame, family.random);
  const auto flap = [&] { return family.random.Between(Milliseconds(1), family.limits.flap_max); };
  for (Instant when = spell.begin; when < spell.end;) {
    fault.at = when;
    fault.kind = faults::kCutLink;
    family.plan.push_back(fault);
    fault.at = when = when + flap();
    fault.kind = faults::kRestoreLink;
    family.plan.push_back(fault);
    when = when + flap();
  }
}

void PlanSlowLink(FamilyPlanner& family, const Spell& spell) {
  if (!family.frame.HasLinks()) return;
  Fault fault{.at = spell.begin, .kind = faults::kSlowLink, .node = family.DrawNode()};
  fault.nodes = DrawOther(fault.node, family.frame, family.random);
  fault.length = family.random.Between(Milliseconds(1), family.limits.slow_link_max);
  family.plan.push_back(fault);
  fault.at = spell.end;
  fault.length = {};
  family.plan.push_back(fault);
}

void PlanOneWayLink(FamilyPlanner& family, const Spell& spell) {
  if (!family.frame.HasLinks()) return;
  Fault fault{.at = spell.begin,
              .kind = faults::kBadLink,
              .node = family.DrawNode(),
              .links = family.frame.normal_links,
              .lasts = spell.end - spell.begin};
  fault.nodes = DrawOther(fault.node, family.frame, family.random);
  switch (family.random.Below(3)) {
    case 0:
      fault.kind = faults::kBlockLink;
      break;
    case 1:
      fault.links.loss = {1 + family.random.Below(9), 10};
      break;
    default:  // Frames overtake each other if the jitter is large.
      fault.links.latency.base =
          fault.links.latency.base + Milliseconds(1 << family.random.Below(9));
      if (family.random.Below(2) == 0) fault.links.latency.jitter = fault.links.latency.base;
      fault.links.duplicate = {family.random.Below(3), 4};
  }
  family.plan.push_back(fault);
}

void PlanBandwidth(FamilyPlanner& family, const Spell& spell) {
  Fault fault{.at = spell.begin, .kind = faults::kBandwidth, .node = family.DrawNode()};
  fault.amount = static_cast<int64_t>(family.limits.bandwidth_min << family.random.Below(6));
  family.plan.push_back(fault);
  fault.at = spell.end;
  fault.amount = 0;
  family.plan.push_back(fault);
}

void PlanCorruption(FamilyPlanner& family, const Spell& spell) {
  const uint64_t most =
      1000 * family.limits.corrupt_max.numerator / family.limits.corrupt_max.denominator;
  const auto of_thousand = static_cast<int64_t>(1 + family.random.Below(most + 1));
  family.plan.push_back({.at = spell.begin, .kind = faults::kCorruptFrames, .amount = of_thousand});
  family.plan.push_back({.at = spell.end, .kind = faults::kCorruptFrames});
}

// --- Clock errors, and stalled and slow disks ---

// Returns a uniformly distributed number in [-most, most].
int64_t Either(int64_t most, RandomStream& random) {
  return static_cast<int64_t>(random.Below(2 * static_cast<uint64_t>(most) + 1)) - most;
}

void PlanOneClockError(FamilyPlanner& family, Instant at, NodeId node) {
  family.plan.push_back({.at = at,
                         .kind = faults::kDrift,
                         .node = node,
                         .amount = Either(family.limits.drift_max_ppm, family.random)});
  family.plan.push_back({.at = at,
                         .kind = faults::kJumpWall,
                         .node = node,
                         .amount = Either(family.limits.jump_max.ns / 1'000'000, family.random)});
}

void PlanClockErrors(FamilyPlanner& family) {
  for (uint32_t i = 1; i <= family.frame.nodes; ++i) {
    PlanOneClockError(family, family.frame.begin, NodeId(i));
  }
  for (Spell spell; family.NextSpell(spell);) {
    const NodeId node = family.DrawNode();
    PlanOneClockError(family, spell.begin, node);
  }
}

void PlanDiskStall(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawNode();
  family.plan.push_back({.at = spell.begin,
                         .kind = faults::kStallDisk,
                         .node = node,
                         .length = spell.end - spell.begin});
}

void PlanSlowDisk(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawNode();
  const Duration slow = family.random.Between(Microseconds(1), family.limits.slow_sync_max);
  Fault fault{.at = spell.begin, .kind = faults::kSlowDisk, .node = node, .length = slow};
  // Some disks are slow for every sync, and some only for large writes.
  const uint64_t manner = family.random.Below(4);
  if (manner == 0) fault.least = fault.length = slow / 2;
  if (manner == 1) fault.amount = int64_t{1} << (20 + family.random.Below(5));
  family.plan.push_back(fault);
  family.plan.push_back({.at = spell.end, .kind = faults::kSlowDisk, .node = node});
}

// --- Disk faults: bad reads and damage to stored data ---

// Plans one fault of `kind` on a node whose disk may be damaged.
void PlanDamage(FamilyPlanner& family, const Spell& spell, FaultKind kind, uint64_t amount_max) {
  Fault fault{.at = spell.begin, .kind = kind, .node = family.DrawDamaged()};
  fault.amount = static_cast<int64_t>(1 + family.random.Below(amount_max));
  family.plan.push_back(fault);
}

// Plans a spell during which some reads of a node fail or are misdirected.
void PlanBadReads(FamilyPlanner& family, const Spell& spell, FaultKind kind,
                  uint32_t FaultLimits::*percent_max) {
  const NodeId node = family.frame.bad_reads_damage ? family.DrawDamaged() : family.DrawNode();
  Fault fault{.at = spell.begin, .kind = kind, .node = node};
  fault.amount = static_cast<int64_t>(1 + family.random.Below(family.limits.*percent_max));
  family.plan.push_back(fault);
  fault.at = spell.end;
  fault.amount = 0;
  family.plan.push_back(fault);
}

void PlanRollback(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawDamaged();
  const Instant up = spell.end + family.random.Between({}, Milliseconds(500));
  family.plan.push_back({.at = spell.begin, .kind = faults::kSnapshotDisk, .node = node});
  family.plan.push_back({.at = spell.end, .kind = faults::kRollBackDisk, .node = node});
  family.plan.push_back({.at = up, .kind = faults::kRestart, .node = node});
}

void PlanLostFile(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawDamaged();
  const FaultKind kind = family.random.Below(2) == 0 ? faults::kLoseFile : faults::kOldFile;
  const auto which = static_cast<int64_t>(1 + family.random.Below(1000));
  const Instant up = spell.end + family.random.Between({}, Milliseconds(300));
  family.plan.push_back({.at = spell.begin, .kind = faults::kSnapshotDisk, .node = node});
  family.plan.push_back({.at = spell.end, .kind = kind, .node = node, .amount = which});
  family.plan.push_back({.at = up, .kind = faults::kRestart, .node = node});
}

void PlanWipe(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawDamaged();
  family.plan.push_back({.at = spell.begin, .kind = faults::kWipeDisk, .node = node});
  family.plan.push_back({.at = spell.end, .kind = faults::kRestart, .node = node});
}

// --- Faults that wait for a milestone ---

void PlanCrashLoop(FamilyPlanner& family, const Spell& spell,
                   std::span<const Milestone> milestones) {
  Fault crash{.at = spell.begin,
              .kind = family.random.Below(4) == 0 ? faults::kKillProcess : faults::kCrash,
              .node = family.DrawNode(),
              .lasts = std::max(spell.end - spell.begin, Microseconds(1))};
  // The first crash has no condition, so that all later ones count milestones from a restart.
  family.plan.push_back(crash);
  crash.when = DrawCondition(milestones, family.random);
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
      .milestone = family.random.Below(2) == 0 ? milestones::kReads : milestones::kSends,
      .node = node,
      .repeats = static_cast<uint32_t>((spell.end - spell.begin).ns / each.ns)};
  family.plan.push_back(
      {.at = spell.begin, .kind = faults::kPause, .node = node, .when = when, .lasts = each});
}

}  // namespace

FaultFamily Crashes(FaultRate rate) { return {"crashes", rate, EachSpell(PlanCrash)}; }

FaultFamily Pauses(FaultRate rate) {
  return {"pauses", rate, EachSpell(PlanStartAndEnd, faults::kPause, faults::kResume)};
}

FaultFamily Partitions(FaultRate rate) {
  return {"partitions", rate, EachLinkSpell(PlanPartition)};
}

FaultFamily BadLinks(FaultRate rate) { return {"bad links", rate, EachSpell(PlanBadLinks)}; }

FaultFamily ClockErrors(FaultRate rate) { return {"clocks", rate, PlanClockErrors}; }

FaultFamily DiskStalls(FaultRate rate) { return {"disk stalls", rate, EachSpell(PlanDiskStall)}; }

FaultFamily SlowDisks(FaultRate rate) { return {"slow disks", rate, EachSpell(PlanSlowDisk)}; }

FaultFamily SyncErrors(FaultRate rate) {
  return {"sync errors", rate, EachSpell(PlanStart, faults::kSyncError)};
}

FaultFamily ZoneOutages(FaultRate rate) {
  return {"zone outages", rate, EachSpell(PlanZoneOutage)};
}

FaultFamily Rings(FaultRate rate) { return {"rings", rate, EachSpell(PlanRing)}; }

FaultFamily Flapping(FaultRate rate) { return {"flapping", rate, EachLinkSpell(PlanFlapping)}; }

FaultFamily SlowLinks(FaultRate rate) { return {"slow links", rate, EachLinkSpell(PlanSlowLink)}; }

FaultFamily LowBandwidth(FaultRate rate) {
  return {"bandwidth", rate, EachLinkSpell(PlanBandwidth)};
}

FaultFamily Corruption(FaultRate rate) { return {"corruption", rate, EachSpell(PlanCorruption)}; }

FaultFamily ConnectionResets(FaultRate rate) {
  return {"connection resets", rate, EachLinkSpell(PlanStart, faults::kResetConnections)};
}

FaultFamily ReadErrors(FaultRate rate) {
  return {"read errors", rate,
          EachSpell(PlanBadReads, faults::kReadErrors, &FaultLimits::read_error_percent_max)};
}

FaultFamily Misreads(FaultRate rate) {
  return {"misreads", rate,
          EachSpell(PlanBadReads, faults::kMisreads, &FaultLimits::misread_percent_max)};
}

FaultFamily FullDisks(FaultRate rate) {
  return {"full disks", rate, EachSpell(PlanStartAndEnd, faults::kFullDisk, faults::kFreeDisk)};
}

FaultFamily BitRot(FaultRate rate) {
  return {"bit rot", rate, EachSpell(PlanDamage, faults::kBitRot, 3u)};
}

FaultFamily LostWrites(FaultRate rate) {
  return {"lost writes", rate, EachSpell(PlanDamage, faults::kLostWrite, 2u)};
}

FaultFamily MisdirectedWrites(FaultRate rate) {
  return {"misdirected writes", rate, EachSpell(PlanDamage, faults::kMisdirectedWrite, 1u)};
}

FaultFamily LostTails(FaultRate rate) {
  return {"lost tails", rate, EachSpell(PlanDamage, faults::kLostTail, 2u)};
}

FaultFamily LyingSyncs(FaultRate rate) {
  return {"lying syncs", rate, EachSpell(PlanDamage, faults::kLyingSync, 8u)};
}

FaultFamily Rollbacks(FaultRate rate) { return {"rollbacks", rate, EachSpell(PlanRollback)}; }

FaultFamily Wipes(FaultRate rate) { return {"wipes", rate, EachSpell(PlanWipe)}; }

FaultFamily LostFiles(FaultRate rate) { return {"lost files", rate, EachSpell(PlanLostFile)}; }

FaultFamily OneWayLinks(FaultRate rate) {
  return {"one-way links", rate, EachLinkSpell(PlanOneWayLink)};
}

FaultFamily SlowThreads(FaultRate rate) {
  return {"slow threads", rate, EachSpell(PlanSlowThread)};
}

FaultFamily CrashesAt(Milestone milestone, FaultRate rate, uint32_t times_max) {
  const auto plan = [=](FamilyPlanner& family, const Spell& spell) {
    // Small counts are as likely as large ones, whatever the frequency of the milestone.
    const uint64_t limit =
        std::max(times_max >> family.random.Below(std::bit_width(times_max)), 1u);
    const NodeId node = family.DrawNode();
    family.plan.push_back({.at = spell.begin,
                           .kind = faults::kCrash,
                           .node = node,
                           .when = {.milestone = milestone,
                                    .node = node,
                                    .times = static_cast<uint32_t>(1 + family.random.Below(limit))},
                           .lasts = std::max(spell.end - spell.begin, Microseconds(1))});
  };
  return {"crashes when a node " + std::string(milestone.name()), rate, EachSpell(plan)};
}

FaultFamily CrashLoops(std::vector<Milestone> milestones, FaultRate rate) {
  return {"crash loops", rate, EachSpell(PlanCrashLoop, std::move(milestones))};
}

FaultFamily FaultsOfKind(FaultKind kind, FaultRate rate) {
  const auto plan = [kind](FamilyPlanner& family, const Spell& spell) {
    PlanStart(family, spell, kind);
    family.plan.back().amount = static_cast<int64_t>(family.random.Below(1'000'000));
    if (CanLast(kind))
      family.plan.back().lasts = std::max(spell.end - spell.begin, Microseconds(1));
  };
  return {std::string(kind.name()), rate, EachSpell(plan)};
}

std::vector<FaultFamily> DrawSwarmOf(std::vector<FaultFamily> families, uint64_t seed) {
  // A run has about a quarter, a half or three quarters of the families, or all of them.
  const Ratio share{1 + SubSeed(seed, "swarm") % 4, 4};
  for (FaultFamily& family : families) {
    RandomStream random(SubSeed(SubSeed(seed, "swarm"), family.name), nullptr);
    family.rate.every = family.rate.every * (1 << random.Below(4)) / 4;
    if (!random.Chance(share)) family.rate.every = {};
  }
  return families;
}

}  // namespace paxsim
