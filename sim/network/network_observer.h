// Observes every frame of a network, and its blocked links. Observing changes nothing.
#ifndef PAXOSSTORE_SIM_NETWORK_NETWORK_OBSERVER_H_
#define PAXOSSTORE_SIM_NETWORK_NETWORK_OBSERVER_H_

#include <cstdint>

#include "core/base/ids.h"
#include "core/runtime/network.h"

namespace paxosstore::sim {

// The number of a sent frame or a duplicate, from 1 in the order of sending.
using FrameNumber = Id<struct FrameNumberTag, uint64_t>;

enum class FrameEnd : uint8_t {
  kDelivered,
  kLost,           // the link lost it
  kBlocked,        // a partition blocked it, when it was sent or when it arrived
  kUndeliverable,  // there was no receiver
  kCorrupted,      // the receiver's checksum rejected it
  kReset,          // its connection was reset
  kOverflowed,     // the link's queue was full
  kInFlight,       // only in a trace: the run ended first
};

class NetworkObserver {
 public:
  virtual ~NetworkObserver() = default;

  // Called after the NetworkModel::SendHook, and before the fate of the frame is drawn.
  virtual void OnFrame(FrameNumber number, NodeId from, NodeId to, const Frame& frame,
                       bool duplicate) = 0;
  // Called at most once per frame, and not for frames that are still in transit when the run ends.
  // `travelled` is false if the frame never left its sender. A delivered frame ends before its
  // receiver gets it.
  virtual void OnFrameEnd(FrameNumber number, FrameEnd end, bool travelled) = 0;
  // Called when a link changes between blocked and unblocked.
  virtual void OnBlocked(NodeId from, NodeId to, bool blocked) = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_NETWORK_NETWORK_OBSERVER_H_
