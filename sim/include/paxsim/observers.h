// These interfaces observe the disks, the network and the machines of a simulation. Observing a run
// does not change it.
#ifndef PAXSIM_OBSERVERS_H_
#define PAXSIM_OBSERVERS_H_

#include <paxsim/determinism_hash.h>
#include <paxsim/runtime/ids.h>
#include <paxsim/runtime/network.h>

#include <cstdint>
#include <string>
#include <string_view>

namespace paxsim {

// --- Syncs of a disk's files ---

// Numbers the syncs of one disk from 1, in the order of the requests.
using SyncNumber = TypedId<struct SyncNumberTag, uint64_t>;

enum class SyncEnd : uint8_t {
  kOk,
  kFailed,
  kLied,  // the sync reported success but made nothing durable
  kLost,  // the sync never completed: the process died or, in a trace, the run ended
};

class SyncObserver {
 public:
  virtual ~SyncObserver() = default;

  // Called when a file sync is requested. `disk` is the actor that owns the disk.
  virtual void OnSyncAsked(ActorId disk, SyncNumber number) = 0;
  // Called once when a sync succeeds, fails or is lost; `end` says which. The call comes after the
  // sync has taken effect, and before its requester gets the result.
  virtual void OnSyncEnded(ActorId disk, SyncNumber number, SyncEnd end) = 0;
};

// --- Frames and blocked links of a network ---

// Identifies a frame in the simulated network. Frames are numbered from 1 in the order of sending,
// and a duplicate gets a number of its own.
using FrameNumber = TypedId<struct FrameNumberTag, uint64_t>;

enum class FrameEnd : uint8_t {
  kDelivered,
  kLost,           // the frame was dropped by the link's random loss
  kBlocked,        // a partition blocked the frame when it was sent or when it arrived
  kUndeliverable,  // the receiving node was down or had no handler
  kCorrupted,      // the receiver's checksum rejected the frame
  kReset,          // the frame's connection was reset
  kOverflowed,     // the frame was dropped because the link's queue was full
  kInFlight,       // the frame was still in transit when the run ended; used only in traces
};

class NetworkObserver {
 public:
  virtual ~NetworkObserver() = default;

  // Called for each frame that is sent or duplicated, after the NetworkModel::SendHook and before
  // the network decides whether to lose or delay the frame.
  virtual void OnFrame(FrameNumber number, NodeId from, NodeId to, const Frame& frame,
                       bool duplicate) = 0;
  // Called when a frame is delivered (just before the receiver gets it) or dropped; `end` says
  // which. `travelled` is false if the frame never left its sender. Not called for frames that are
  // still in transit when the run ends.
  virtual void OnFrameEnd(FrameNumber number, FrameEnd end, bool travelled) = 0;
  // Called when a link changes between blocked and unblocked.
  virtual void OnBlocked(NodeId from, NodeId to, bool blocked) = 0;
};

// --- Processes ---

enum class NodeChange : uint8_t {
  kStarts,
  // All hosts of the node have begun to accept requests.
  kServes,
  kLosesPower,
  kIsKilled,
  kStops,           // The process exits by itself.
  kRefusesToStart,  // The process exits during its start-up.
  kPauses,
  kResumes,
};

// What a remark about a machine is about.
enum class Topic : uint8_t {
  kGeneral,
  kFile,           // an operation on a file
  kPowerCut,       // what a power cut has done to a file
  kConfiguration,  // the members of the cluster, as the node knows them
  kClient,         // what a client sends or receives
};

class NodeObserver {
 public:
  virtual ~NodeObserver() = default;

  // Called when the process of `node` changes its state. For kStops and kRefusesToStart, `why` is
  // the process's error message; otherwise it is empty.
  virtual void OnNode(NodeId node, NodeChange change, std::string_view why) = 0;
  // Called for each Simulation::Remark.
  virtual void OnRemark(NodeId /*machine*/, Topic, std::string /*text*/) {}
  // Called for each Simulation::Decide. `source` has the form "file:line".
  virtual void OnDecision(NodeId /*machine*/, std::string_view /*object*/, std::string /*text*/,
                          std::string /*source*/) {}
};

// Describes `change` and its reason for a trace, such as "refuses to start: segment 3: ...".
std::string InWords(NodeChange change, std::string_view why);

}  // namespace paxsim

#endif  // PAXSIM_OBSERVERS_H_
