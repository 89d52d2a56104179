// The shards of the cluster as the Backend of one loop. Each shard runs on the loop of some thread.
// A request for a shard on the same loop is a direct call. Requests for another shard go to its
// loop in batches, and so do the results on their way back.
#ifndef PAXOSSTORE_NET_SERVER_SHARD_BACKEND_H_
#define PAXOSSTORE_NET_SERVER_SHARD_BACKEND_H_

#include <cstdint>
#include <memory>
#include <vector>

#include "core/cluster/placement.h"
#include "core/replica/context/shard_options.h"
#include "core/runtime/runtime.h"
#include "net/server/backend.h"
#include "net/server/reach.h"
#include "net/transport/tcp_network.h"
#include "storage/stores.h"

namespace paxosstore::net {

class ShardBackend : public Backend {
 public:
  struct Slice {
    Router* router;
    const TcpNetwork* network;
    // The event loop on which the shard runs. Any thread may call its Post.
    Executor* executor;
    // The shard's log store and storage engine, which are null while the node holds no replica.
    const storage::Stores* stores;
    const Reach* reach;
    const Disk* disk;
    // The setting store { free_min }.
    uint64_t disk_reserved_bytes;
  };
  // Creates the backend for the event loop `home`. `slices` gives access to each shard, indexed by
  // shard id, and `options` are their settings. Everything that the pointers refer to must outlive
  // the backend, and may be destroyed only when no loop runs.
  ShardBackend(const Placement* placement, Executor* home, std::vector<Slice> slices,
               const ShardOptions& options);
  ~ShardBackend() override;

  void Submit(Request&& request, ResultFn&& done) override;
  void Recover(std::optional<std::string> object, RecoverFn done) override;
  void Memberships(MembershipsFn done) override;
  void TakeStep(uint32_t shard, StepFn step,
                absl::AnyInvocable<void(model::Reply) &&> done) override;
  void Snapshot(SnapshotFn done) override;
  void CountKeys(std::vector<std::string> excluded, CountFn done) override;
  void Token(TokenFn done) override;
  void ListObjects(uint32_t shard, ListFrom from, uint32_t limit, ObjectPageFn done) override;
  void StopWaiting(const std::string& object, uint64_t waiter, bool with_error) override;
  uint32_t shards() const override { return static_cast<uint32_t>(slices_.size()); }
  uint32_t queue_max() const override { return queue_max_; }
  bool QuorumReachable(std::string_view object) const override;
  bool QuorumReachable() const override;

 private:
  class RemoteShard;

  uint32_t ShardOf(std::string_view object) const;
  const Slice& SliceOf(std::string_view object) const { return slices_[ShardOf(object)]; }
  // Runs `ask(slice)` on each shard's loop, and `done` with all answers on `home_`.
  template <typename Ask, typename AllDone>
  void AskAll(Ask ask, AllDone done);

  const Placement* placement_;
  Executor* home_;
  std::vector<Slice> slices_;
  // This has an entry for each shard, which is null if the shard runs on `home_`.
  std::vector<std::unique_ptr<RemoteShard>> remote_;
  uint32_t queue_max_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SHARD_BACKEND_H_
