// The simulator's proxy for a replica that runs in a guest process. It applies the guest's actions
// (sends, writes, timers) to the simulated machine.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_GUEST_GUEST_REPLICA_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_GUEST_GUEST_REPLICA_H_

#include <cstdint>
#include <memory>
#include <string>

#include "absl/container/flat_hash_map.h"
#include "core/wire/message_bytes.h"
#include "sim/store/shards/guest/guest.pb.h"
#include "sim/store/shards/guest/guest_process.h"
#include "sim/store/shards/native_replica.h"
#include "sim/store/shards/replica.h"

namespace paxosstore::sim {

class GuestReplica final : public Replica {
 public:
  // Creates a proxy for a replica that runs in the process `guest`. That process must outlive the
  // proxy, and must run no other replica meanwhile unless its plays_many() is true. `planted_bug`
  // is the name of a bug to activate in the guest, or empty.
  GuestReplica(GuestProcess* guest, std::string planted_bug, const ReplicaSeam& seam,
               ReplicaEvents* events);
  ~GuestReplica() override;

  void Start(const ReplicaOptions& options) override;
  bool serves() const override { return serves_; }
  bool holds() const override { return serves_ && is_open_; }
  void Submit(Request request, ResultFn done) override;
  ShardStats stats() const override;
  absl::StatusOr<uint64_t> Prepare() override;
  bool DrainSlots(const SlotSet& slots) override;
  absl::Status ChangeMembers(ConfigurationId seen, const MemberChange& change) override;
  Standing standing() const override;
  Generations generations() const override;
  absl::StatusOr<LogState> Load(const std::string& object) const override;
  EntryId Applied(const std::string& object) const override;
  bool MayBeMadeAnew(const std::string& object, EntryId after) const override;
  LogState Inspect(const std::string& object) const override;
  Shard::Elements InspectElements(const std::string& object) const override;
  bool CanBeCompared() const override;

 private:
  // Sends the request `turn` to the guest, then performs the guest's actions and answers its
  // queries until it reports completion. Returns that final report.
  guest::Done Play(const guest::Turn& turn);
  guest::Done LookAt(guest::Look::At at, const std::string& object = "", EntryId after = {}) const;
  void CarryOut(const guest::Act& act);
  void Tell(const guest::Act& act);
  void Answer(const guest::Question& question, guest::Answer* answer);
  // Makes the guest run the callback that it registered under the number `work`.
  // `data` is the result of a read.
  void Run(uint64_t work, const absl::Status& status, std::string data = {});

  GuestProcess* const guest_;
  const std::string planted_bug_;
  const ReplicaSeam seam_;
  ReplicaEvents* const events_;
  // The store's options. Only their callbacks that read and raise the data format are used.
  storage::StoreOptions store_;
  mutable MessageBytes bytes_;
  bool serves_ = false, is_open_ = false;
  absl::flat_hash_map<uint64_t, std::unique_ptr<File>> files_;
  uint64_t last_file_ = 0;
  // The pending timers, keyed by the number under which the guest registered their callbacks.
  absl::flat_hash_map<uint64_t, TimerId> timers_;
  absl::flat_hash_map<uint64_t, ResultFn> requests_;
  uint64_t last_request_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_GUEST_GUEST_REPLICA_H_
