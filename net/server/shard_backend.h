// The shards of the cluster as a Backend. Each shard that the node holds runs on the loop of its
// own thread; what the others are asked is passed on from the loop of the RESP server. A request
// for a shard on that loop is a direct call. A request for another shard is posted to its loop, and
// the result is posted back.
#ifndef PAXOSSTORE_NET_SERVER_SHARD_BACKEND_H_
#define PAXOSSTORE_NET_SERVER_SHARD_BACKEND_H_

#include <atomic>
#include <cstdint>
#include <vector>

#include "core/replica/group/placement.h"
#include "core/replica/shard.h"
#include "core/runtime/executor.h"
#include "net/server/backend.h"
#include "net/transport/tcp_network.h"
#include "storage/engines/engine_set.h"

namespace paxosstore::net {

class ShardBackend : public Backend {
 public:
  struct Slice {
    ShardService* service;
    const TcpNetwork* network;
    Executor* executor;  // any thread may call Post
    // These are null for a shard that this node does not hold.
    Shard* shard = nullptr;
    const storage::EngineSet* engines = nullptr;
    const std::atomic<uint32_t>* voters = nullptr;  // ShardStats::voters
    const std::atomic<uint32_t>* members = nullptr;
  };
  // One slice for each shard, in the order of their ids. The server runs on `home`. All must
  // outlive the backend. Destroy them only when no loop runs.
  ShardBackend(const Placement* placement, Executor* home, std::vector<Slice> slices);

  void Submit(Request request, ResultFn done) override;
  void Recover(std::optional<std::string> object, RecoverFn done) override;
  void Memberships(MembershipsFn done) override;
  void ChangeMembers(size_t held, ConfigurationId seen, MemberChange change, Done done) override;
  void Snapshot(SnapshotFn done) override;
  void CountKeys(CountFn done) override;
  void ListObjects(uint32_t shard, std::string after, uint32_t limit, ObjectPageFn done) override;
  void StopWaiting(const std::string& object, uint64_t waiter, bool with_error) override;
  uint32_t shards() const override { return static_cast<uint32_t>(slices_.size()); }
  bool QuorumReachable(std::string_view object) const override;
  bool QuorumReachable() const override;

 private:
  const Slice& SliceOf(std::string_view object) const;
  std::vector<Slice> Held() const;
  uint32_t Replicas(const Slice& slice) const;
  bool Reaches(const Slice& slice, uint32_t replicas) const;

  const Placement* placement_;
  Executor* home_;
  std::vector<Slice> slices_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SHARD_BACKEND_H_
