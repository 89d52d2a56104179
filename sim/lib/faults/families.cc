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
