// The interface through which the RESP server uses the store: all shards of the cluster, on
// whatever threads and nodes they are. Each loop has its own Backend. net/server/shard_backend.h
// and tests implement it.
#ifndef PAXOSSTORE_NET_SERVER_BACKEND_H_
#define PAXOSSTORE_NET_SERVER_BACKEND_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/forward/router.h"
#include "core/messages/request.h"
#include "core/replica/shard.h"
#include "net/server/cluster_view.h"

namespace paxosstore::net {

struct BackendSnapshot;

// The interface through which the RESP server uses the store. Each method with a callback runs it
// once, on the caller's event loop, and never inside the call. The callback never runs if the node
// is shut down first.
class Backend {
 public:
  using SnapshotFn = absl::AnyInvocable<void(const BackendSnapshot&) &&>;

  virtual ~Backend() = default;

  // Executes `request` on the shard of its object and passes the result to `done`. The requests of
  // one connection to one object take effect in the order of the calls. Afterwards `request` may
  // hold buffers for reuse, as with ShardService::Submit.
  virtual void Submit(Request&& request, ResultFn&& done) = 0;
  virtual void Snapshot(SnapshotFn done) = 0;
  // Receives the number of keys in the whole cluster, or nullopt if too few nodes have answered.
  using CountFn = absl::AnyInvocable<void(std::optional<uint64_t> keys) &&>;
  // Counts the keys of all objects except those in `excluded`.
  virtual void CountKeys(std::vector<std::string> excluded, CountFn done) = 0;
  // Receives a token for CLIENT ONCE: the cluster's time in Unix microseconds, as the largest
  // Shard::Token of this node's shards. The token is 0 if the node holds no shard.
  using TokenFn = absl::AnyInvocable<void(uint64_t token) &&>;
  virtual void Token(TokenFn done) = 0;
  // Lists about `limit` objects of `shard`, starting at `from`, and passes the page to `done`.
  // Shards are numbered from 0.
  virtual void ListObjects(uint32_t shard, ListFrom from, uint32_t limit, ObjectPageFn done) = 0;
  virtual uint32_t shards() const = 0;
  // Returns how many requests an idle shard accepts at once, even if all are for one object.
  virtual uint32_t queue_max() const = 0;
  // Ends the blocking command (such as BLPOP) with the id `waiter` that waits on `object`. If
  // `with_error` is true, the command gets an error reply.
  virtual void StopWaiting(const std::string& object, uint64_t waiter, bool with_error) = 0;
  // Receives the result of Recover: whether any of the objects is still recovering at this node.
  using RecoverFn = absl::AnyInvocable<void(bool recovering) &&>;
  // Forces the recovery of `object`, or of all objects if it is nullopt, from the data that remains
  // after too many replicas have lost their votes. See Shard::Recover.
  virtual void Recover(std::optional<std::string> object, RecoverFn done) = 0;
  // Receives the membership of each shard, as this node sees it.
  using MembershipsFn = absl::AnyInvocable<void(std::vector<Membership>) &&>;
  virtual void Memberships(MembershipsFn done) = 0;
  // One step of a membership change (`paxosctl cluster`), which acts on a shard's router and
  // returns the reply for the client.
  using StepFn = absl::AnyInvocable<model::Reply(Router&) &&>;
  // Runs `step` on the thread of `shard`, and passes its reply to `done`.
  virtual void TakeStep(uint32_t shard, StepFn step,
                        absl::AnyInvocable<void(model::Reply) &&> done) = 0;

  // Returns false if no request for `object` can succeed now, because too few of its replicas are
  // connected. The overload without an argument returns false if any object lacks a quorum.
  virtual bool QuorumReachable(std::string_view object) const = 0;
  virtual bool QuorumReachable() const = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_BACKEND_H_
