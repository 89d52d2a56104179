// A fault as data: what happens to which node, and when. A plan is a list of faults in order of
// time, drawn before the run begins. So it can be printed, counted, shrunk and replayed without
// drawing again.
#ifndef PAXSIM_FAULT_H_
#define PAXSIM_FAULT_H_

#include <paxsim/milestone.h>
#include <paxsim/runtime/ids.h>
#include <paxsim/runtime/time.h>
#include <paxsim/sim_network.h>

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace paxsim {

// The kind of a fault. The namespace `faults` has the built-in kinds. A program can define more,
// and registers their effects with Injector::Handle.
struct FaultKind : Named<FaultKind> {
  enum Trait : uint8_t {
    kEndsFault = 1,        // The event ends a fault instead of starting one.
    kDamages = 2,          // The fault damages stored data in a way that a program can detect.
    kUndetectable = 4,     // The fault damages stored data, and the node may be unable to tell.
    kManyNodes = 8,        // The fault does not target the single node Fault::node.
    kEndedByRestart = 16,  // A restart of the node ends the fault.
    kEndsItself = 32,      // The fault's handler ends it after Fault::lasts.
  };
  // `flags` is a combination of Traits. REQUIRES: `text` is a string literal.
  constexpr explicit FaultKind(std::string_view text, int flags = 0)
      : Named(text), traits(static_cast<uint8_t>(flags)) {}
  // This conversion allows a switch over kinds.
  constexpr operator uint64_t() const { return hash(); }
  friend constexpr bool operator==(const FaultKind& a, const FaultKind& b) {
    return a.hash() == b.hash();
  }

  uint8_t traits;
};
constexpr std::string_view ToString(const FaultKind& kind) { return kind.name(); }

// In these comments, "the node" is Fault::node, and `nodes`, `length`, `least` and `amount` are the
// other fields of the Fault.
namespace faults {
// --- Processes, partitions, clocks and slow disks ---

// The node loses power.
inline constexpr FaultKind kCrash("crash", FaultKind::kEndedByRestart);
// The node loses power right after its next message.
inline constexpr FaultKind kCrashAfterSend("crash after send");
// The node loses power right after something has become durable.
inline constexpr FaultKind kCrashAfterSync("crash after sync");
// The process dies, and the page cache survives.
inline constexpr FaultKind kKillProcess("kill process", FaultKind::kEndedByRestart);
// The node starts if it is down.
inline constexpr FaultKind kRestart("restart", FaultKind::kEndsFault);
// The node's process does not run until kResume.
inline constexpr FaultKind kPause("pause");
// The node's process continues if it is paused.
inline constexpr FaultKind kResume("resume", FaultKind::kEndsFault);
// `nodes` and the other nodes cannot reach each other.
inline constexpr FaultKind kPartition("partition", FaultKind::kManyNodes);
// No message passes from `nodes` to the others.
inline constexpr FaultKind kBlockOneWay("block one way", FaultKind::kManyNodes);
// The node is cut off from all other nodes.
inline constexpr FaultKind kIsolate("isolate");
// All blocked links are unblocked.
inline constexpr FaultKind kUnblock("unblock", FaultKind::kEndsFault | FaultKind::kManyNodes);
// All links get the latency and loss settings in Fault::links.
inline constexpr FaultKind kLinks("bad links", FaultKind::kManyNodes);
// The node's clock drifts by `amount` parts per million.
inline constexpr FaultKind kDrift("clock drift");
// The node's wall clock jumps by `amount` milliseconds.
inline constexpr FaultKind kJumpWall("wall clock jump");
// No sync of the node completes for `length`.
inline constexpr FaultKind kStallDisk("disk stall");
// Each sync of the node takes `least` plus up to `length`, and its disk writes `amount` bytes per
// second (0: no limit).
inline constexpr FaultKind kSlowDisk("slow disk");
// The node's next sync fails, and part of its data never becomes durable.
inline constexpr FaultKind kSyncError("sync error");

// --- Crashes that hit at a particular moment, or several nodes at once ---

// The node loses power right after it has asked for its next sync.
inline constexpr FaultKind kCrashBeforeSync("crash before sync");
// The node loses power `length` after its next start has begun.
inline constexpr FaultKind kCrashDuringStart("crash during start");
// All of `nodes` lose power.
inline constexpr FaultKind kCrashZone("crash zone", FaultKind::kManyNodes);

// --- Faults of links. `nodes` holds the peers at the other ends of the node's links. ---

// Each node reaches only its two ring neighbours; `amount` selects the ring.
inline constexpr FaultKind kRing("ring", FaultKind::kManyNodes);
// No message passes between the node and `nodes`.
inline constexpr FaultKind kCutLink("cut link");
// The links that kCutLink or kBlockLink has blocked are unblocked.
inline constexpr FaultKind kRestoreLink("mend link", FaultKind::kEndsFault);
// Messages between the node and `nodes` take `length` longer. Zero ends the fault.
inline constexpr FaultKind kSlowLink("slow link");
// Links from the node carry `amount` bytes per second. Zero removes the limit.
inline constexpr FaultKind kBandwidth("bandwidth");
// `amount` in 1000 frames arrive damaged. Zero ends the fault.
inline constexpr FaultKind kCorruptFrames("corrupt frames", FaultKind::kManyNodes);
// Frames in transit from and to the node are lost.
inline constexpr FaultKind kResetConnections("reset connections");
// No message passes from the node to `nodes`; kRestoreLink ends it.
inline constexpr FaultKind kBlockLink("block link");
// The links from the node to `nodes` get the latency and loss settings in Fault::links, in that
// direction only.
inline constexpr FaultKind kBadLink("bad link");

// --- Disk faults that a program can detect. It may refuse to work, but must not be wrong. ---

// `amount` percent of the node's reads fail. Zero ends the fault.
inline constexpr FaultKind kReadErrors("read errors");
// `amount` percent of the node's reads return bytes from a wrong offset.
inline constexpr FaultKind kMisreads("misdirected reads");
// The node can neither create a file nor make one grow.
inline constexpr FaultKind kFullDisk("full disk");
// The node's full disk has free space again.
inline constexpr FaultKind kFreeDisk("free disk", FaultKind::kEndsFault);
// `amount` bits of the durable data on each disk of the node flip (Host::RotDisk).
inline constexpr FaultKind kBitRot("bit rot", FaultKind::kDamages);
// The disk confirms `amount` writes of the node but drops them.
inline constexpr FaultKind kLostWrite("lost write", FaultKind::kDamages);
// `amount` writes of the node land in a wrong place on its disk.
inline constexpr FaultKind kMisdirectedWrite("misdirected write", FaultKind::kDamages);

// --- Disk faults that a node alone may be unable to detect ---

// The disk confirms `amount` writes of the node but drops them, even if no later data lets the
// program detect the loss.
inline constexpr FaultKind kLostTail("lost tail", FaultKind::kUndetectable);
// `amount` syncs of the node report success and do nothing.
inline constexpr FaultKind kLyingSync("lying sync", FaultKind::kUndetectable);
// A copy of the node's disk is saved for kRollBackDisk and kOldFile.
inline constexpr FaultKind kSnapshotDisk("snapshot disk", FaultKind::kEndsFault);
// The node stops, and its disk reverts to the copy from kSnapshotDisk.
inline constexpr FaultKind kRollBackDisk("roll back disk",
                                         FaultKind::kUndetectable | FaultKind::kEndedByRestart);
// The node stops, and its disk is empty.
inline constexpr FaultKind kWipeDisk("wipe disk",
                                     FaultKind::kUndetectable | FaultKind::kEndedByRestart);
// The node stops, and one file disappears; `amount` selects it.
inline constexpr FaultKind kLoseFile("lose file", FaultKind::kDamages);
// The node stops, and one file reverts to its content at kSnapshotDisk.
inline constexpr FaultKind kOldFile("old file", FaultKind::kDamages);
}  // namespace faults

// Returns all kinds that are defined above.
std::span<const FaultKind> BuiltInFaultKinds();

// Whether this kind starts a fault, rather than ending one.
bool Injects(FaultKind kind);
// Whether this kind damages stored data, so that the node may refuse to continue. Then progress and
// agreement are required only while a majority of the nodes is not hit.
bool DamagesStorage(FaultKind kind);
// Whether this kind exceeds what a program can be expected to survive: acknowledged data may be
// lost without any node knowing. Such kinds are only for scenarios that list their allowed
// failures.
bool ExceedsPromise(FaultKind kind);

// The trigger of a fault that waits for a node to reach a milestone.
struct Condition {
  Milestone milestone = Milestone();
  NodeId node = {};         // the node that must reach the milestone; 0: any node
  std::string object = {};  // the object that the milestone must concern; empty: any object
  EntryNumber entry = {};   // the log entry that the milestone must concern; 0: any entry
  uint32_t times = 1;       // how often the milestone must be reached to trigger the fault
  Duration delay = {};      // the time between meeting the condition and the fault
  uint32_t repeats = 0;     // how often the fault is re-armed after it has ended
  bool on() const { return milestone != Milestone(); }
};
// Describes the condition, for example "when n2 syncs, 3 times".
std::string ToString(const Condition& when);

struct Fault {
  Instant at = {};
  FaultKind kind = faults::kUnblock;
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
  // An argument of a kind that the program defines.
  std::string detail = {};
  // An optional trigger. If when.on(), the fault does not happen at `at`, but as soon as this
  // condition is met after `at`.
  Condition when = {};
  // If this is not zero, the fault ends by itself after this duration. REQUIRES: CanLast(kind).
  Duration lasts = {};
  // The clients whose links the fault also hits. Bit i stands for client i+1, and for every 32nd
  // client after it. In a partition, `clients` are on the side of `nodes`, `other_clients` are on
  // the other side, and the rest reach both. In a fault of one node's links, `clients` are further
  // peers of that node.
  uint32_t clients = 0, other_clients = 0;
};
using FaultPlan = std::vector<Fault>;

// Returns true if faults of this kind target a single node, which Fault::node names.
bool ConcernsOneNode(FaultKind kind);
// Returns true if a fault of this kind can end by itself after the duration Fault::lasts.
bool CanLast(FaultKind kind);
// Extends `fault` to some of the first `count` clients, if its kind can hit the links of single
// clients. The random `bits` select them; 0 selects none.
void ExtendToClients(Fault& fault, uint32_t count, uint64_t bits);
// Returns the events that end the fault, such as a restart after a crash; empty if there is no such
// event. `normal` describes a link without faults.
FaultPlan EndsOf(const Fault& fault, const LinkOptions& normal);

// Describes the fault without its time, for example "crash n2".
std::string Describe(const Fault& fault);
// Describes the fault with its time and condition, for example "1.250000s crash n2".
std::string ToString(const Fault& fault);

// Gets a call for each fault of a plan when it happens. Observing changes nothing.
class FaultObserver {
 public:
  virtual ~FaultObserver() = default;

  // Called for each injected fault, just before it takes effect.
  virtual void OnFault(const Fault& fault) = 0;
  // Called just before Injector::Heal ends all faults.
  virtual void OnHeal() = 0;
};

}  // namespace paxsim

#endif  // PAXSIM_FAULT_H_
