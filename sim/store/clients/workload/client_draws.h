// The random choices of one client about its operations. A client of the simulator and one of real
// nodes (sim/store/real) draw in the same way, so a seed gives the same requests in both.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_DRAWS_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_DRAWS_H_

#include <paxsim/decisions.h>

#include <cstdint>

#include "core/base/ids.h"
#include "sim/store/clients/workload/workload_spec.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

// The random choices of a client. Occasion::stream is the client's actor id, and the rest of the
// Occasion identifies the operation and the attempt.
namespace purposes {
inline constexpr Purpose kThink("think", 12);
inline constexpr Purpose kCommand = Purpose("command", 13).DefiningOperations();
inline constexpr Purpose kNode = Purpose("node", 14).DefiningOperations();
inline constexpr Purpose kAbandon("abandon", 15);
inline constexpr Purpose kRetryPause("retry pause", 16);
inline constexpr Purpose kClientLoss("client loss", 17);
inline constexpr Purpose kClientDelay("client delay", 18);

// Only RESP clients make the remaining choices.
//
// The details of an operation that ScriptedOperation does not hold, such as the size of a scan.
inline constexpr Purpose kOperationDetails = Purpose("operation details").DefiningOperations();
// The protocol version of a connection, the way in which requests are sent, and all misbehaviour.
// Without these choices a client speaks RESP3 and behaves well, so a shrinker can remove them.
inline constexpr Purpose kClientManner("client manner");
// Whether an OperationKind::kPublish checks counts, and whether it uses a shard channel.
inline constexpr Purpose kPubsubForm = Purpose("pub/sub form").DefiningOperations();
}  // namespace purposes

class ClientDraws {
 public:
  // Creates the source of random choices for the client `actor`, in a cluster with the nodes 1 to
  // `nodes`. The pointers must outlive this object.
  ClientDraws(Decisions* decisions, const WorkloadSpec* spec, ActorId actor, uint32_t nodes)
      : decisions_(decisions), spec_(spec), actor_(actor), nodes_(nodes) {}

  // Returns the random stream for one choice about operation number `operation`. `ordinal`
  // distinguishes several choices with the same purpose.
  RandomStream At(Purpose purpose, uint64_t operation, uint64_t ordinal) const {
    return decisions_->At(purpose, {actor_.value(), static_cast<int64_t>(operation), ordinal},
                          actor_);
  }

  // Returns the random pause (think time) before the operation with this number.
  Duration Think(uint64_t operation) const;
  // Returns the node for the first attempt. `last_good` is the node that answered the client's last
  // successful operation, or 0 if there is none.
  NodeId FirstNode(uint64_t operation, NodeId last_good) const;
  // Returns the node that a client prefers for `object`: its home (WorkloadSpec::home_nodes) if
  // objects have one, and otherwise `last_good`.
  NodeId Preferred(uint32_t object, NodeId last_good) const;
  // Returns the node for the next attempt, after `attempts` attempts. The result differs from
  // `last` unless there is only one node.
  NodeId OtherNode(uint64_t operation, uint32_t attempts, NodeId last) const;
  Duration RetryPause(uint64_t operation, uint32_t attempts) const;
  // Returns true if the client gives up after this attempt has timed out.
  bool Abandons(uint64_t operation, uint32_t attempts) const;

 private:
  Decisions* const decisions_;
  const WorkloadSpec* const spec_;
  const ActorId actor_;
  const uint32_t nodes_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_DRAWS_H_
