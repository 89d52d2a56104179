// A replica that a guest plays. It carries out the guest's acts on the simulated machine.
#ifndef PAXOSSTORE_SIM_GUEST_GUEST_REPLICA_H_
#define PAXOSSTORE_SIM_GUEST_GUEST_REPLICA_H_

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "core/wire/message_bytes.h"
#include "sim/guest/guest.pb.h"
#include "sim/guest/guest_process.h"
#include "sim/replica/native_replica.h"
#include "sim/replica/replica.h"

namespace paxosstore::sim {

class GuestReplica final : public Replica {
 public:
  // `guest` must outlive this, and play nobody else meanwhile unless it plays many.
  // `planted_bug` is the name of a bug that the guest is to have, or empty.
  GuestReplica(GuestProcess* guest, std::string planted_bug, const ReplicaSeam& seam,
               ReplicaEvents* events);
  ~GuestReplica() override;

  void Start(const ReplicaOptions& options) override;
  bool serves() const override { return serves_; }
  bool holds() const override { return serves_ && is_open_; }
  void Submit(Request request, ResultFn done) override;
  ShardStats stats() const override;
  absl::StatusOr<uint64_t> Prepare() override;
  bool StepBack(const SlotSet& slots) override;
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
  guest::Turn MakeTurn() const;
  // Lets the guest act until it has no question left, and carries everything out.
  guest::Done Play(const guest::Turn& turn);
  guest::Done LookAt(guest::Look::At at, const std::string& object = "", EntryId after = {}) const;
  void CarryOut(const guest::Act& act);
  void Tell(const guest::Act& act);
  void Answer(const guest::Question& question, guest::Answer* answer);
  // What the guest has asked for with this number happens.
  void Run(uint64_t work, const absl::Status& status);

  GuestProcess* const guest_;
  const std::string planted_bug_;
  const ReplicaSeam seam_;
  ReplicaEvents* const events_;
  storage::StoreOptions store_;  // for the data format of the folder
  mutable MessageBytes bytes_;
  bool serves_ = false, is_open_ = false;
  absl::flat_hash_map<uint64_t, std::unique_ptr<File>> files_;
  uint64_t last_file_ = 0;
  absl::flat_hash_map<uint64_t, TimerId> timers_;  // by the guest's numbers
  absl::flat_hash_map<uint64_t, ResultFn> requests_;
  uint64_t last_request_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_GUEST_GUEST_REPLICA_H_
