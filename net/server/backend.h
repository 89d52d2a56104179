// The interface through which the RESP server uses the store: all shards of the cluster, on
// whatever threads and nodes they are. Each loop has its own Backend. net/server/shard_backend.h
// and tests implement it.
#ifndef PAXOSSTORE_NET_SERVER_BACKEND_H_
#define PAXOSSTORE_NET_SERVER_BACKEND_H_

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/forward/router.h"
#include "core/messages/request.h"
#include "core/replica/shard.h"
#include "net/transport/stats.h"
#include "storage/engines/engine_set.h"

namespace paxosstore::net {

// Statistics summed over the shards that the node holds.
struct BackendSnapshot {
  uint64_t live_keys = 0;
  uint64_t expiring_keys = 0;
  uint32_t peers_up_min = 0;  // connected peers of the shard that has the fewest
  ShardStats shards;
  TransportStats transport;
  std::array<EngineStats, storage::EngineSet::kKinds> engines;  // in the order of EngineKind
};

class Backend {
 public:
  using SnapshotFn = absl::AnyInvocable<void(const BackendSnapshot&) &&>;

  virtual ~Backend() = default;

  // Each function with a callback runs it once, on the caller's loop, and never inside the call.
  // The callback never runs if the node is shut down first. The requests of one connection to one
  // object take effect in the order of the calls.
  virtual void Submit(Request request, ResultFn done) = 0;
  virtual void Snapshot(SnapshotFn done) = 0;
  // Counts the keys in the whole cluster. The result is nullopt if too few nodes answer.
  using CountFn = absl::AnyInvocable<void(std::optional<uint64_t> keys) &&>;
  virtual void CountKeys(CountFn done) = 0;
  // Reports the largest Shard::Token of the shards that this node holds, or 0 if it holds none.
  using TokenFn = absl::AnyInvocable<void(uint64_t token) &&>;
  virtual void Token(TokenFn done) = 0;
  // Calls Shard::ListObjects on one shard. Shards are numbered from 0.
  virtual void ListObjects(uint32_t shard, ListFrom from, uint32_t limit, ObjectPageFn done) = 0;
  virtual uint32_t shards() const = 0;
  // Ends a blocking command; see Shard::StopWaiting.
  virtual void StopWaiting(const std::string& object, uint64_t waiter, bool with_error) = 0;
  // Forces the recovery of one object, or of all objects; see Shard::Recover.
  using RecoverFn = absl::AnyInvocable<void(bool recovering) &&>;
  virtual void Recover(std::optional<std::string> object, RecoverFn done) = 0;
  // Reports ReplicaLifecycle::membership for each shard.
  using MembershipsFn = absl::AnyInvocable<void(std::vector<Membership>) &&>;
  virtual void Memberships(MembershipsFn done) = 0;
  // Runs a step of `paxosctl cluster` on the thread of this shard.
  using StepFn = absl::AnyInvocable<model::Reply(Router&) &&>;
  virtual void TakeStep(uint32_t shard, StepFn step,
                        absl::AnyInvocable<void(model::Reply) &&> done) = 0;

  // Returns false if no request for `object` can succeed now, because too few of its replicas are
  // connected. The overload without an argument returns false if any object lacks a quorum.
  virtual bool QuorumReachable(std::string_view object) const = 0;
  virtual bool QuorumReachable() const = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_BACKEND_H_
