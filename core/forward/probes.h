// Tells a dead machine from a slow write. A machine that dies closes no connection, and a write may
// wait long for disks. So a probe goes with it: a question that a living replica answers at once.
//
// A replica is *silent* if nothing at all has come from it since a probe, for longer than probes
// usually take. It stays so until it is heard. Nothing but speed depends on it.
#ifndef PAXOSSTORE_CORE_FORWARD_PROBES_H_
#define PAXOSSTORE_CORE_FORWARD_PROBES_H_

#include <map>
#include <optional>
#include <string>

#include "core/replica/group/patience.h"
#include "core/replica/message.h"
#include "core/runtime/clock.h"
#include "core/runtime/network.h"

namespace paxosstore {

class Probes {
 public:
  // Of a probe and its answer. No request has it.
  static constexpr uint64_t kRound = 0;
  static constexpr Duration kPatienceLeast = Milliseconds(1), kPatienceMost = Milliseconds(200);
  // From here on a probe would hardly save any time.
  static constexpr Duration kFar = Milliseconds(10);
  // A probe may be lost.
  static constexpr Duration kAgainAfter = Milliseconds(50);

  // Both must outlive this.
  Probes(Clock* clock, Network* network) : clock_(clock), network_(network) {}

  // Sends one, unless the node has just been heard or probed, or is far. `object`: one that it
  // holds. `usual`: for its answers.
  void Probe(NodeId node, const std::string& object, Duration usual);
  // Any message, also one for this node's own replica.
  void Hear(NodeId from, const Message& message);
  bool IsSilent(NodeId node) const;
  // So long after a probe the node is silent.
  Duration PatienceWith(NodeId node) const { return patience_.For(node); }

 private:
  struct Replica {
    Instant next_probe_at;
    std::optional<Instant> owes_since;
    std::optional<Instant> timed;   // one probe at a time, so that a pause counts once
    Duration took = kPatienceMost;  // the one before
  };

  Clock* const clock_;
  Network* const network_;
  Patience patience_{kPatienceLeast, kPatienceMost};
  std::map<NodeId, Replica> replicas_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_PROBES_H_
