// Catches up with the other replicas in one range of hash slots, until enough of them have reported
// on it. It is the first step of a confirmation (range_confirmation.h).
//
// One donor is asked first, so that missing entries are sent only once. The range is cut off once a
// fixed amount of data has been exchanged with that donor. So a replica that equals the donor
// covers all its slots in one range. The other donors then usually find that their fingerprints
// match.
#ifndef PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_POLL_H_
#define PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_POLL_H_

#include <array>
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/base/slots.h"
#include "core/replica/context/members.h"
#include "core/replica/ranges/range_copy.h"

namespace paxosstore {

// Says whose reports confirm a range. A witness is a donor that has a record of every object on
// which it has voted (RangeReply::knows_all).
enum class ConfirmationRule : uint8_t {
  // All other replicas must report, and the witnesses must form a quorum without this replica
  // (protocol/vote_recovery.h).
  kLostVotes,
  // The witnesses must form a quorum together with this replica, as for a consistent read.
  kNewMembers,
};

class RangePoll {
 public:
  struct Result {
    // The range that was covered. It begins at the first requested slot.
    Slots slots;
    // If this is false, the reports only show which objects exist, and all of them are exceptions.
    bool is_confirmed = false;
    // The objects that need the rules for single objects (RangeCopy::Progress::exceptions).
    std::set<std::string> exceptions;
    // The number of objects whose entries were written to the log.
    uint64_t copied = 0;
  };
  using ResultFn = absl::AnyInvocable<void(Result) &&>;

  // Starts the poll. Consecutive values of `turn` choose different first donors. `done` runs in a
  // later task of the shard, and may destroy the poll. REQUIRES: `slots` belong to one group of
  // this replica. Destroy the poll when the members change.
  RangePoll(ShardCore* core, const Members* members, RangeCopies* copies, ConfirmationRule rule,
            Slots slots, uint64_t turn, ResultFn done);
  ~RangePoll() { *alive_ = false; }
  RangePoll(const RangePoll&) = delete;
  RangePoll& operator=(const RangePoll&) = delete;

 private:
  struct Donor {
    std::unique_ptr<RangeCopy> copy;
    // The donor has reported on all slots of the range that are less than `end`.
    uint32_t end = 0;
    bool is_witness = true;
    // True if the donor is a witness, or if the operator accepts the loss of what it has forgotten.
    bool lists_all = true;
    // True if the last exchange has timed out.
    bool is_late = false;
    uint64_t copied = 0, items = 0;
    std::vector<std::string> exceptions;
  };

  ReplicaIndex ChooseFirst(uint64_t turn) const;
  uint32_t ObjectsMax() const;
  bool HasReported(ReplicaIndex index) const { return donors_[index].end > slots_.last; }
  void Begin(ReplicaIndex index);
  void Ask(ReplicaIndex index);
  void OnProgress(ReplicaIndex index, RangeCopy::Progress progress);
  void Record(ReplicaIndex index, RangeCopy::Progress progress);
  bool EndIfEnough();
  void End(ReplicaSet counted, bool is_confirmed);
  void AskDoubtedLater();

  ShardCore* const core_;
  const Members* const members_;
  RangeCopies* const copies_;
  const ConfirmationRule rule_;
  const Group& group_;
  // False if a donor may run a version that only lists names.
  const bool has_fingerprints_;
  const ReplicaIndex first_;
  Slots slots_;
  std::array<Donor, kReplicasMax> donors_;
  uint64_t copied_ = 0;
  bool has_timer_ = false;
  ResultFn done_;
  const std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_POLL_H_
