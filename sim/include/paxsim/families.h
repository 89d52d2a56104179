// The families of random faults. A family plans the faults of one category, such as crashes, at a
// given rate. A program can define more families.
#ifndef PAXSIM_FAMILIES_H_
#define PAXSIM_FAMILIES_H_

#include <paxsim/fault.h>
#include <paxsim/runtime/time.h>
#include <paxsim/sim_random.h>

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace paxsim {

// The frequency and duration of one family (category) of random faults. `every` is the mean
// interval between the starts of two faults in the whole cluster; zero disables the family. A fault
// lasts a time drawn uniformly from [length_min, length_max]. A family may be limited to a part of
// the run, and to some nodes.
struct FaultRate {
  Duration every;
  Duration length_min = Milliseconds(50);
  Duration length_max = Milliseconds(1500);
  Duration from = {};   // no fault starts before this time of the run
  Duration until = {};  // no fault starts after this time; zero: no limit
  uint32_t nodes = 0;   // the nodes that the faults may hit (bit i is node i+1); 0: any node
  bool on() const { return every.ns > 0; }
};

inline constexpr FaultRate kDefaultFaultRate{Seconds(2)};

// How severe the faults of the built-in families are.
struct FaultLimits {
  // The chance that a crash hits every node at once.
  Ratio crash_all_nodes{1, 10};
  // The chance that a node crashes again during its restart.
  Ratio crash_during_start{1, 4};
  // The chance that a crash kills only the process, so that the page cache survives.
  Ratio crash_keeps_cache{1, 5};
  // The chance that a power loss comes right after the node has requested a sync. Otherwise it
  // comes at once, after the node's next message, or after its next sync.
  Ratio crash_before_sync{1, 4};
  // The worst behaviour of links under BadLinks.
  Ratio loss_max{1, 5};
  Ratio duplicate_max{1, 5};
  Ratio reorder_max{1, 2};
  Duration latency_max = Milliseconds(50);
  Duration flap_max = Milliseconds(60);  // the longest time that a flapping link stays up or down
  Duration slow_link_max = Milliseconds(400);  // the largest extra latency of a slow link
  uint64_t bandwidth_min = 20'000;  // the lowest bandwidth of a link, in bytes per second
  Ratio corrupt_max{1, 20};         // the largest share of messages that arrive damaged
  int64_t drift_max_ppm = 100'000;
  Duration jump_max = Seconds(3600);  // the largest jump of a wall clock
  Duration slow_sync_max = Milliseconds(100);
  uint32_t read_error_percent_max = 40;
  uint32_t misread_percent_max = 10;
};

struct FamilyPlanner;

struct FaultFamily {
  // The name selects the family's random stream, so changing one family does not change the others.
  std::string name;
  FaultRate rate;
  // Appends the family's faults to the plan (planner.h).
  std::function<void(FamilyPlanner&)> plan;
};

// A node, or every node, loses power or is killed, and later restarts.
FaultFamily Crashes(FaultRate rate = kDefaultFaultRate);
// A node's process does not run for a while.
FaultFamily Pauses(FaultRate rate = kDefaultFaultRate);
// The network splits in two, in one direction or both, or one node is isolated.
FaultFamily Partitions(FaultRate rate = kDefaultFaultRate);
// All links lose, duplicate, reorder and delay messages.
FaultFamily BadLinks(FaultRate rate = kDefaultFaultRate);
// Every clock drifts and is wrong from the start, and each fault gives one node new errors.
FaultFamily ClockErrors(FaultRate rate = kDefaultFaultRate);
// No sync of one node completes.
FaultFamily DiskStalls(FaultRate rate = kDefaultFaultRate);
// The syncs of one node are slow.
FaultFamily SlowDisks(FaultRate rate = kDefaultFaultRate);
// A sync fails, and part of its data never becomes durable.
FaultFamily SyncErrors(FaultRate rate = kDefaultFaultRate);
// A third of the nodes (with fewer than six, a minority) lose power together.
FaultFamily ZoneOutages(FaultRate rate = kDefaultFaultRate);
// Each node reaches only its two neighbours.
FaultFamily Rings(FaultRate rate = kDefaultFaultRate);
// One link goes up and down.
FaultFamily Flapping(FaultRate rate = kDefaultFaultRate);
// One link is slow.
FaultFamily SlowLinks(FaultRate rate = kDefaultFaultRate);
// The links from one node have little bandwidth.
FaultFamily LowBandwidth(FaultRate rate = kDefaultFaultRate);
// Messages arrive damaged, so they are dropped and their connections are reset.
FaultFamily Corruption(FaultRate rate = kDefaultFaultRate);
// The connections of one node are reset.
FaultFamily ConnectionResets(FaultRate rate = kDefaultFaultRate);
// Some disk reads of one node fail.
FaultFamily ReadErrors(FaultRate rate = kDefaultFaultRate);
// Some disk reads of one node return bytes from a wrong offset.
FaultFamily Misreads(FaultRate rate = kDefaultFaultRate);
// The disk of one node is full.
FaultFamily FullDisks(FaultRate rate = kDefaultFaultRate);
// Bits of durable data flip.
FaultFamily BitRot(FaultRate rate = kDefaultFaultRate);
// A disk confirms a write and drops it.
FaultFamily LostWrites(FaultRate rate = kDefaultFaultRate);
// A write lands in a wrong place.
FaultFamily MisdirectedWrites(FaultRate rate = kDefaultFaultRate);
// A disk drops a confirmed write, even the last one of a log.
FaultFamily LostTails(FaultRate rate = kDefaultFaultRate);
// Syncs report success and do nothing.
FaultFamily LyingSyncs(FaultRate rate = kDefaultFaultRate);
// A node restarts with its disk as it was at the fault's start.
FaultFamily Rollbacks(FaultRate rate = kDefaultFaultRate);
// A node restarts with an empty disk.
FaultFamily Wipes(FaultRate rate = kDefaultFaultRate);
// A file disappears, or reverts to an old state.
FaultFamily LostFiles(FaultRate rate = kDefaultFaultRate);
// One direction of one link is blocked, loses messages or is slow.
FaultFamily OneWayLinks(FaultRate rate = kDefaultFaultRate);
// A node pauses briefly after each read or each message.
FaultFamily SlowThreads(FaultRate rate = kDefaultFaultRate);

// A node loses power right after it has reached `milestone` for the n-th time, with a random n up
// to `times_max`, and later restarts.
FaultFamily CrashesAt(Milestone milestone, FaultRate rate = kDefaultFaultRate,
                      uint32_t times_max = 64);
// A node crashes at the same one of `milestones` after each of several restarts.
FaultFamily CrashLoops(std::vector<Milestone> milestones, FaultRate rate = kDefaultFaultRate);
// A random node gets a fault of this kind. Fault::amount is a random number below 1,000,000. If the
// kind can last (CanLast), Fault::lasts is drawn from the lengths of `rate`.
FaultFamily FaultsOfKind(FaultKind kind, FaultRate rate = kDefaultFaultRate);

// Swarm testing (Groce et al., ISSTA 2012): returns a random subset of `families`, each at a half
// to four times its rate. Some bugs show only if certain faults are absent.
std::vector<FaultFamily> DrawSwarmOf(std::vector<FaultFamily> families, uint64_t seed);

}  // namespace paxsim

#endif  // PAXSIM_FAMILIES_H_
