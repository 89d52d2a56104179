// Observes every frame of a network, and its blocked links. Observing changes nothing.
#ifndef PAXOSSTORE_SIM_LIB_NETWORK_NETWORK_OBSERVER_H_
#define PAXOSSTORE_SIM_LIB_NETWORK_NETWORK_OBSERVER_H_

#include <cstdint>

#include "core/base/ids.h"
#include "core/runtime/network.h"

namespace paxosstore::sim {

// Identifies a frame in the simulated network. Frames are numbered from 1 in the order of sending,
// and a duplicate gets a number of its own.
using FrameNumber = Id<struct FrameNumberTag, uint64_t>;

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

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_NETWORK_NETWORK_OBSERVER_H_
