// A shard hosts the objects of one slice on one node. It passes messages, client requests, timers
// and completed syncs to the pure parts (protocol/, core/paxoslog, core/model) and carries out
// their effects. Single-threaded: everything happens on its executor. README.md explains the parts.
#ifndef PAXOSSTORE_CORE_REPLICA_SHARD_H_
#define PAXOSSTORE_CORE_REPLICA_SHARD_H_

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/elements/storage_engine.h"
#include "core/model/limits.h"
#include "core/paxoslog/entry_store.h"
#include "core/replica/group/placement.h"
#include "core/replica/membership/member_change.h"
#include "core/replica/message.h"
#include "core/replica/observer.h"
#include "core/replica/shard_service.h"
#include "core/replica/shard_stats.h"
#include "core/runtime/clock.h"
#include "core/runtime/executor.h"
#include "core/runtime/network.h"
#include "core/runtime/random.h"

namespace paxosstore {

struct ShardOptions {
  Duration request_timeout = Seconds(3);  // then kUnknown, or kRefused if nothing was proposed
  Duration resend_after =
      Milliseconds(60);                // before a message is sent again; doubles up to 16 times
  Duration backoff = Milliseconds(4);  // mean wait after losing to another proposer; doubles
  Duration settle_after = Milliseconds(500);  // then a replica finishes another's pending entry
  bool unanimous_writes = true;  // instead of a prepare, while all answer (group/unanimity.h)
  Duration heartbeat_every = Seconds(1);     // to each of the other replicas
  int64_t silent_heartbeats_max = 5;         // then a replica does not count as heard
  Duration anti_entropy_every = Seconds(1);  // one background comparison with another replica
  uint32_t anti_entropy_objects = 256;       // objects in each step
  uint32_t scrub_objects = 64;     // objects in each step that are read back, to find damage
  uint32_t expire_objects = 2000;  // expired objects checked every tenth of a second
  // A deleted key keeps its record, and the answers of its last requests, for about this long.
  Duration tombstone_lifetime = Seconds(30);
  uint32_t inventory_rate = 10'000;      // objects a second, after a lost disk or new members
  uint32_t compare_bytes = 256 << 10;    // elements compared with other replicas in each step
  uint32_t queue_per_object_max = 4096;  // waiting requests; more are refused at once
  uint32_t queue_total_max = 100'000;
  uint32_t batch_commands_max = 1024;  // commands merged into one entry
  uint32_t read_elements_max = 2000;  // with more a read is interrupted, so that others have a turn
  uint64_t object_bytes_max = model::kObjectBytesMax;  // larger objects are refused
  // Limits for unused objects in memory, by bytes and by number.
  uint64_t resident_bytes_max = uint64_t{1} << 30;
  uint32_t resident_objects_max = UINT32_MAX;
  uint64_t backlog_bytes_max = 128 << 20;              // that wait for the disk (backlog.h)
  uint32_t answer_piece_bytes = kAnswerPieceBytesMax;  // to another node (requests/held_answers.h)
  uint32_t small_value_bytes_max = 16 << 10;           // for larger ones see sent_values.h
  uint32_t request_window = 32;                        // client requests remembered for each object
  Duration apply_after = Milliseconds(20);  // chosen entries are collected this long for the engine
  uint32_t apply_entries_max = 64;          // then they are applied at once
  uint32_t kept_entries = 16;               // durable entries kept for replicas that are behind
  uint32_t copy_piece_bytes = 128 << 10;    // elements of an object sent in one piece
  uint32_t copies_max = 16;                 // objects that are copied at the same time
  uint64_t copy_bytes_per_second = 16 << 20;  // for objects that no request waits for
  uint32_t repair_slowdown_max = 16;  // while clients suffer (group/repair_pace.h); 1: never
  // Damaged files are kept until everything in them is restored. With more bytes than this, the
  // shard stops.
  uint64_t quarantine_bytes_max = uint64_t{4} << 30;
  // This caps the page sizes, step sizes and queue lengths that have no setting of their own. The
  // simulator lowers it, so that a small run reaches those limits. REQUIRES: at least 2.
  uint32_t internal_limit_max = UINT32_MAX;

  // Returns the effective value of an internal limit that counts items.
  template <typename Count>
  Count Capped(Count limit) const {
    return static_cast<uint64_t>(limit) < internal_limit_max
               ? limit
               : static_cast<Count>(internal_limit_max);
  }
  // Returns the effective value of an internal limit that counts bytes. An item counts as 64 bytes.
  uint64_t CappedBytes(uint64_t limit) const {
    return std::min(limit, uint64_t{internal_limit_max} * 64);
  }
};

class Shard final : public ShardService {
 public:
  struct Context {
    NodeId self;
    ShardId shard;
    const Placement* placement;
    Clock* clock;
    Executor* executor;
    Network* network;
    Random* random;
    EntryStore* store;
    StorageEngine* engine;
    ShardObserver* observer = nullptr;
    // Called once when the store has failed. The shard answers nobody any more: destroy it and open
    // everything again. The code kAborted means that the disk is in an older state than the other
    // replicas remember: open it with StoreOptions::memory_lost.
    absl::AnyInvocable<void(absl::Status)> on_failure;
    // The members are not the founders. Called at the start and after each change, before anything
    // is sent to them. It must not call the shard. A shard that has left answers nobody any
    // more.
    absl::AnyInvocable<void(const Configuration&)> on_members = nullptr;
    // False: the cluster is known to exist. Founders with empty disks are no new one then.
    bool may_found = true;
    // The node is known to be no member. With an empty disk it is none then, even as a founder.
    bool waits_to_be_added = false;
  };

  // All pointers must outlive the shard. The shard sets the network's handler.
  Shard(Context context, const ShardOptions& options);
  // Drops outstanding requests without running their callbacks.
  ~Shard() override;
  Shard(const Shard&) = delete;
  Shard& operator=(const Shard&) = delete;

  void Submit(Request request, ResultFn done) override;
  bool StopWaiting(const std::string& object, uint64_t waiter, bool with_error) override;
  // REQUIRES: the shard has one group.
  void ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done) override;

  // The engine reports this (EngineHooks).
  void OnEngineDurable(std::string_view object, EntryId entry);
  void OnEngineFailure(absl::Status status);

  // The operator's command to use what is left of an object, when so many replicas have forgotten
  // their votes that the object could never be served again (group/recovery.h). Without an object:
  // for all such objects found in the next seconds. False: the object is not recovering here, or
  // none is. Give the command to all replicas, and repeat it until all return false.
  bool Recover(const std::optional<std::string>& object);

  // Makes a change of members. Call it again and again, at any keeper, while it returns
  // Unavailable. OK: the change is made. FailedPrecondition: it is not allowed. Both errors give
  // the reason.
  absl::Status ChangeMembers(const MemberChange& change);
  Membership membership() const;
  // By which it counts.
  const Configuration& configuration() const;
  bool is_member() const;
  bool has_taken_over() const;
  // For each group of configuration().GroupsIn(SlotSet::All()): the replicas whose votes count.
  // The set is empty for a group that this replica does not hold.
  std::vector<ReplicaSet> VotersByGroup() const;
  // What it has to say to a ListQuery for clients. Nothing while it does not know all objects.
  std::optional<ListReply> ListHeld(const ListQuery& query) const;
  // Whether a request of the same connection about the same object has not been answered.
  bool HasEarlier(const Request& request) const;
  // Dismisses the blocked requests in these slots (Waiting::Dismiss). Returns true if all requests
  // there have been answered, so that the replica can give the slots away.
  bool DismissWaiters(const SlotSet& slots);

  // For a clean shutdown: refuses every new request, and runs `drained` when the current ones have
  // ended.
  void Drain(absl::AnyInvocable<void() &&> drained);

  // Whether the replicas' clocks agree on the time: see cluster_time.h.
  bool KnowsTime() const;
  // A RequestId::token for new requests; 0 while the data format is below kDataFormatOfTokens.
  uint64_t Token() const;
  uint64_t live_keys() const;
  uint64_t expiring_keys() const;  // keys that will expire
  ShardStats stats() const;

  // For oracles: the version and value of the object as this replica knows them. Does not count as
  // a read.
  LogState Inspect(const std::string& object) const;
  // For oracles: the object's elements in the engine, and the entry that they correspond to.
  struct Elements {
    EntryId applied;  // 0: the engine has nothing of the object
    std::vector<StorageEngine::Change> elements;
  };
  Elements InspectElements(const std::string& object) const;
  // For people: whether the object is in memory now.
  bool IsResident(const std::string& object) const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_SHARD_H_
