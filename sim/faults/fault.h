// A fault as data: what happens to which node, and when. A plan is a list of faults in order of
// time, drawn before the run begins. So it can be printed, counted, shrunk and replayed without
// drawing again.
#ifndef PAXOSSTORE_SIM_FAULTS_FAULT_H_
#define PAXOSSTORE_SIM_FAULTS_FAULT_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/cluster/member_change.h"
#include "core/runtime/time.h"
#include "sim/network/sim_network.h"
#include "sim/store/world/milestone.h"

namespace paxosstore::sim {

enum class FaultKind : uint8_t {
  kCrash,           // the node loses power
  kCrashAfterSend,  // the node loses power right after its next message
  kCrashAfterSync,  // the node loses power right after something has become durable
  kKillProcess,     // the process dies, the page cache survives
  kStopProcess,     // the process finishes its requests and exits (sim/store/world/planned_stops.h)
  kRestart,         // the node starts if it is down
  kPause,
  kResume,
  kPartition,    // `nodes` and the other nodes cannot reach each other
  kBlockOneWay,  // no message passes from `nodes` to the others
  kIsolate,      // the node is cut off from all other nodes
  kUnblock,      // all blocked links are unblocked
  kLinks,        // all links get the latency and loss settings in Fault::links
  kDrift,        // the node's clock drifts by `amount` parts per million
  kJumpWall,     // the node's wall clock jumps by `amount` milliseconds
  kStallDisk,    // no sync of the node completes for `length`
  // Each sync of the node takes `least` plus up to `length`, and its disk writes `amount` bytes per
  // second (0: no limit).
  kSlowDisk,
  kSyncError,  // the node's next sync fails, and part of its data never becomes durable

  // Crashes that hit at a particular moment, or several nodes at once.
  kCrashBeforeSync,   // the node loses power right after it has asked for its next sync
  kCrashDuringStart,  // the node loses power `length` after its next start has begun
  kCrashZone,         // all of `nodes` lose power

  // Network faults. In these, Fault::nodes holds the peers at the other ends of the target node's
  // links.
  kRing,              // each node reaches only its two ring neighbours; `amount` selects the ring
  kCutLink,           // no message passes between the node and `nodes`
  kRestoreLink,       // unblocks the links that kCutLink or kBlockLink has blocked
  kSlowLink,          // messages between the node and `nodes` take `length` longer; zero: normal
  kBandwidth,         // links from the node carry `amount` bytes per second; 0: no limit
  kCorruptFrames,     // `amount` in 1000 frames arrive damaged; 0: none
  kResetConnections,  // frames in transit from and to the node are lost
  kBlockLink,         // no message passes from the node to `nodes`; kRestoreLink ends it
  // The links from the node to `nodes` get the latency and loss settings in Fault::links, in that
  // direction only.
  kBadLink,

  // Disk faults that a store can detect: it may refuse to work, but must not be wrong.
  kReadErrors,  // `amount` percent of the node's reads fail; 0: none
  kMisreads,    // `amount` percent of the node's reads return bytes from a wrong offset
  kFullDisk,    // no file can be created and no file can grow
  kFreeDisk,    // the node's full disk has free space again
  // Flips `amount` bits in a commit group (a batch of log records) of the node. The group is one
  // that later groups prove was written, so the damage is detectable.
  kBitRot,
  kLostWrite,         // the disk confirms `amount` writes of the node but drops them
  kMisdirectedWrite,  // `amount` writes of the node land in a wrong place on its disk

  // Disk faults that a store alone cannot detect.
  // The disk confirms `amount` writes of the node but drops them, even if no later data lets the
  // store detect the loss.
  kLostTail,
  kLyingSync,     // `amount` syncs of the node report success and do nothing
  kSnapshotDisk,  // saves a copy of the node's disk for kRollBackDisk and kOldFile
  kRollBackDisk,  // the node stops, and its disk reverts to the copy from kSnapshotDisk
  kWipeDisk,      // the node stops, and its disk is empty
  kLoseFile,      // the node stops, and one file disappears; `amount` selects it
  kOldFile,       // the node stops, and one file reverts to its content at kSnapshotDisk
  // The node stops and gets a new machine with an empty disk. The old disk is kept for
  // kReturnOldMachine.
  kReplaceMachine,
  kReturnOldMachine,  // the node stops, and gets back the disk it had before kReplaceMachine

  // The node stops and restarts with its other binary, such as an older version, if it has one
  // (sim/store/guest).
  kExchangeBuild,

  // Membership changes. A simulated operator repeats the request until the change is done, or gives
  // up after Fault::lasts (sim/store/world/operator.h).
  kAddMember,
  kRemoveMember,
  // Moves the hash slots of group number `amount` (or kAllSlots) to the node and to `nodes`. Each
  // of these nodes takes them over from a node in its own zone.
  kMoveSlots,
  // Requests one step of a membership change (Fault::change) for the node and the slot group number
  // `amount`, whether or not that step is legal.
  kAskChange,
};
inline constexpr size_t kFaultKinds = 51;
std::string_view ToString(FaultKind kind);
// Whether this kind starts a fault, rather than ending one.
bool Injects(FaultKind kind);
// Whether this kind damages stored data, so that the node may refuse to continue. Then progress and
// agreement are required only while a majority of the nodes is not hit.
bool DamagesStorage(FaultKind kind);
// Whether this kind exceeds what the protocol promises to survive: acknowledged data may be lost
// without any node knowing. Such kinds are only for scenarios that list their allowed failures.
bool ExceedsPromise(FaultKind kind);

std::string_view ToString(Milestone milestone);
std::optional<Milestone> FindMilestone(std::string_view name);

struct Condition {
  Milestone milestone = Milestone::kNone;
  NodeId node = {};         // the node that must reach the milestone; 0: any node
  std::string object = {};  // the object that the milestone must concern; empty: any object
  EntryId entry = {};       // the log entry that the milestone must concern; 0: any entry
  uint32_t times = 1;       // how often the milestone must be reached to trigger the fault
  Duration delay = {};      // the time between meeting the condition and the fault
  uint32_t repeats = 0;     // how often the fault is re-armed after it has ended
  bool on() const { return milestone != Milestone::kNone; }
};
// Describes the condition, for example "when n2 stores accept, entry 3 of k0".
std::string ToString(const Condition& when);

struct Fault {
  Instant at = {};
  FaultKind kind = FaultKind::kUnblock;
  // The node that the fault hits, if its kind has one. If this is 0 and `when` is set, the fault
  // hits the node that meets the condition.
  NodeId node = {};
  // The set of nodes for kinds that involve several, such as one side of a partition. Bit i stands
  // for node i+1.
  uint32_t nodes = 0;
  Duration length = {};
  int64_t amount = 0;
  // The link settings that kLinks and kBadLink apply.
  LinkOptions links = {};
  // The minimum duration of a sync, for kSlowDisk.
  Duration least = {};
  // The membership step that kAskChange requests.
  MemberChange::Kind change = MemberChange::Kind::kAdd;
  // An optional trigger. If when.on(), the fault does not happen at `at`, but as soon as this
  // condition is met after `at`.
  Condition when = {};
  // If this is not zero, the fault ends by itself after this duration. REQUIRES: CanLast(kind).
  Duration lasts = {};
};
using FaultPlan = std::vector<Fault>;

// Returns true if faults of this kind target a single node, which Fault::node names.
bool ConcernsOneNode(FaultKind kind);
// Returns true for the kinds that make the simulated operator change the members or move slots.
bool ChangesMembers(FaultKind kind);
// Returns true if a fault of this kind can end by itself after the duration Fault::lasts.
bool CanLast(FaultKind kind);
// Returns the events that end the fault, such as a restart after a crash; empty if there is no such
// event. `normal` describes a link without faults.
FaultPlan EndsOf(const Fault& fault, const LinkOptions& normal);

// Returns "add", "remove" or "release".
std::string_view NameOfStep(MemberChange::Kind change);
// Describes the fault without its time, for example "crash n2".
std::string Describe(const Fault& fault);
// Describes the fault with its time and condition, for example "1.250000s crash n2".
std::string ToString(const Fault& fault);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_FAULTS_FAULT_H_
