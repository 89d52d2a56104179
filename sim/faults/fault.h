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
  kIsolate,      // the node reaches no other
  kUnblock,      // opens all blocked links
  kLinks,        // all links behave as `links`
  kDrift,        // the node's clock drifts by `amount` parts per million
  kJumpWall,     // the node's wall clock jumps by `amount` milliseconds
  kStallDisk,    // no sync of the node completes for `length`
  kSlowDisk,     // syncs take `least` and up to `length` more, at `amount` bytes per second
  kSyncError,    // the node's next sync fails, and part of its data never reaches the platter

  // Process faults at special moments.
  kCrashBeforeSync,   // the node loses power right after it has asked for its next sync
  kCrashDuringStart,  // the node loses power `length` after its next start has begun
  kCrashZone,         // all of `nodes` lose power

  // Network faults. `nodes` are at the other ends of the node's links.
  kRing,              // each node reaches two neighbours; `amount` selects the ring
  kCutLink,           // no message passes between the node and `nodes`
  kRestoreLink,       // ends kCutLink or kBlockLink
  kSlowLink,          // messages between the node and `nodes` take `length` longer; zero: normal
  kBandwidth,         // links from the node carry `amount` bytes per second; 0: no limit
  kCorruptFrames,     // `amount` in 1000 frames arrive damaged; 0: none
  kResetConnections,  // frames in transit from and to the node are lost
  kBlockLink,         // no message passes from the node to `nodes`; kRestoreLink ends it
  kBadLink,  // the links from the node to `nodes` behave as `links`, in that direction only

  // Disk faults that a store can detect: it may refuse to work, but must not be wrong.
  kReadErrors,        // `amount` percent of the node's reads fail; 0: none
  kMisreads,          // like kReadErrors, but the reads return the bytes of another place
  kFullDisk,          // no file can be created and no file can grow
  kFreeDisk,          // ends kFullDisk
  kBitRot,            // `amount` bits of an attested commit group of the node flip
  kLostWrite,         // the disk confirms `amount` writes of the node but drops them
  kMisdirectedWrite,  // like kLostWrite, but the writes land in another place

  // Disk faults that a store alone cannot detect.
  kLostTail,          // like kLostWrite, even if no later data reveals the loss
  kLyingSync,         // `amount` syncs of the node report success and do nothing
  kSnapshotDisk,      // remembers the content of the node's disk
  kRollBackDisk,      // the node stops, and its disk goes back to the remembered content
  kWipeDisk,          // the node stops, and its disk is empty
  kLoseFile,          // the node stops, and one file disappears; `amount` selects it
  kOldFile,           // like kLoseFile, but the file reverts to its content at kSnapshotDisk
  kReplaceMachine,    // like kWipeDisk, but the old machine keeps its disk
  kReturnOldMachine,  // the node stops, and the old machine takes its place again

  // The node stops and starts again from its other build, if it has one (sim/store/guest).
  kExchangeBuild,

  // Changes of members. An operator requests the change until it is done, or gives up after `lasts`
  // (sim/store/world/operator.h).
  kAddMember,
  kRemoveMember,
  // The slots of group `amount` (or kAllSlots) move to the node and to `nodes`, each within its
  // zone.
  kMoveSlots,
  // Requests the single step `change` for the node and group `amount`, whether it is legal or not.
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
  NodeId node = {};         // 0: any node
  std::string object = {};  // empty: any object
  EntryId entry = {};       // 0: any entry
  uint32_t times = 1;       // how often the milestone must be reached
  Duration delay = {};      // the time between meeting the condition and the fault
  uint32_t repeats = 0;     // how often the fault is re-armed after it has ended
  bool on() const { return milestone != Milestone::kNone; }
};
// Returns a text such as "when n2 stores accept, entry 3 of k0".
std::string ToString(const Condition& when);

struct Fault {
  Instant at = {};
  FaultKind kind = FaultKind::kUnblock;
  NodeId node = {};    // the target node, if any; with `when`, 0 means the node that met it
  uint32_t nodes = 0;  // bit i: node i+1
  Duration length = {};
  int64_t amount = 0;
  LinkOptions links = {};                                // kLinks, kBadLink
  Duration least = {};                                   // kSlowDisk
  MemberChange::Kind change = MemberChange::Kind::kAdd;  // kAskChange
  // If when.on(), the fault happens as soon as the condition is met after `at`.
  Condition when = {};
  // If this is not zero, the fault ends by itself after this duration. REQUIRES: CanLast(kind).
  Duration lasts = {};
};
using FaultPlan = std::vector<Fault>;

// Returns true if faults of this kind have a Fault::node.
bool ConcernsOneNode(FaultKind kind);
// Returns true for the kinds that are orders to an operator.
bool ChangesMembers(FaultKind kind);
// Returns true if a fault of this kind may have Fault::lasts.
bool CanLast(FaultKind kind);
// Returns the events that end the fault, such as a restart after a crash; empty if there is no such
// event. `normal` describes a link without faults.
FaultPlan EndsOf(const Fault& fault, const LinkOptions& normal);

// Returns "add", "remove" or "release".
std::string_view NameOfStep(MemberChange::Kind change);
// Returns a text such as "crash n2".
std::string Describe(const Fault& fault);
// Returns a text such as "1.250000s crash n2".
std::string ToString(const Fault& fault);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_FAULTS_FAULT_H_
