// Keeps forwarded requests away from a node that is about to exit.
//
// If a node exits while a forwarded write or its reply is in transit, the sender cannot always
// learn the outcome of the write. So a stopping node notifies the others, which then ask it last.
// It exits only after it has received no request for a few round trips.
//
// A stop notice is encoded as the refusal of a forwarded request, with a request id (kRound) that
// no request uses. Older binaries ignore it.
#ifndef PAXOSSTORE_CORE_FORWARD_STOP_NOTICES_H_
#define PAXOSSTORE_CORE_FORWARD_STOP_NOTICES_H_

#include <cstdint>
#include <functional>
#include <map>
#include <vector>

#include "core/messages/message.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

inline constexpr char kShuttingDown[] = "this node is shutting down";

class StopNotices {
 public:
  static constexpr uint64_t kRound = 1;

  // The dependencies and settings of StopNotices. All pointers must outlive it.
  struct Context {
    NodeId self;
    Clock* clock;
    Executor* executor;
    Network* network;
    // Returns the nodes to which messages can be sent, and thus those to notify of the shutdown.
    std::function<std::vector<NodeId>()> audience;
    // An upper bound on the round-trip time to a peer. Stop notices are resent at this interval.
    Duration round_trip;
    // How long a peer is regarded as stopping after its stop notice has arrived.
    Duration valid_for;
  };
  explicit StopNotices(Context context) : context_(std::move(context)) {}
  ~StopNotices() { context_.executor->Cancel(timer_); }
  StopNotices(const StopNotices&) = delete;
  StopNotices& operator=(const StopNotices&) = delete;

  // Announces to the other nodes that this node is shutting down, and repeats the announcement
  // periodically until it exits. Call it once.
  void Begin();
  bool begun() const { return begun_; }
  // Runs `done` when no forwarded request has arrived, and no outgoing message has been queued, for
  // two round trips (Context::round_trip), or after 16 round trips at the latest.
  // REQUIRES: Begin was called.
  void AwaitQuiet(Work done);

  // Call this for every message that arrives. Records other nodes' shutdown announcements, and the
  // arrival of forwarded requests, which delays AwaitQuiet.
  void Receive(NodeId from, const Message& message);
  // Whether `node` has announced within the last Context::valid_for that it is shutting down.
  bool IsStopping(NodeId node) const;

  // Checks that notices are repeated exactly while the node is stopping.
  void CheckInvariants() const;

 private:
  void Tick();

  const Context context_;
  std::map<NodeId, Instant> stopping_until_;
  bool begun_ = false;
  TimerId timer_;
  Work on_quiet_;
  Instant active_at_, quiet_deadline_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_STOP_NOTICES_H_
