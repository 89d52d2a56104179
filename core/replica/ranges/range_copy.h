// Brings this replica up to date with one donor in a set of hash slots. The two compare the
// fingerprints of large ranges and split the ranges that differ, and the donor sends the entries
// that this replica lacks. Each place is covered once, so a copy also ends while clients write.
//
// Take an object in Progress::done that is not among Progress::exceptions. At some moment during
// the copy, the donor's version of it was no newer than the newest entry that this replica now
// holds as chosen or has voted at. With Purpose::kConfirm, the donor also had no promise, undecided
// vote or forgotten vote in its record at that moment. This has limits:
//
// - An object without a record at either replica is represented by its slot's default object.
// - Copied entries need not be durable yet, and the storage engine may still lack their elements.
// - Purpose::kCatchUp leaves out entries that are so new that they may be on their way here.
// - A copied entry does not end the recovery of this replica's votes.
#ifndef PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_COPY_H_
#define PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_COPY_H_

#include <cstdint>
#include <deque>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/base/slots.h"
#include "core/replica/ranges/range_copies.h"

namespace paxosstore {

class RangeCopy {
 public:
  enum class Purpose : uint8_t { kCatchUp, kConfirm };
  // The result of one exchange with the donor.
  struct Progress {
    // False if the donor has not answered in time. The other fields then have their defaults.
    bool answered = false;
    // `knows_all` and `forced` are copied from the donor's RangeReply. A slot may take several
    // exchanges, so `knows_all` is false if it was false in any exchange about the slots in `done`.
    bool knows_all = false, forced = false;
    // The slots that this exchange has completed; possibly none. Slots complete in ascending order.
    SlotSet done;
    // The objects in `done` that need the rules for single objects.
    std::vector<std::string> exceptions;
    // The number of objects whose entries were written to the log.
    uint32_t copied = 0;
    // The number of fingerprints, versions and entries that were exchanged, plus an equivalent of
    // the unsettled records that this replica has examined for the query.
    uint32_t items = 0;
  };
  using ProgressFn = absl::AnyInvocable<void(Progress) &&>;

  // REQUIRES: both replicas hold `slots`. Destroy the copy when the members change, and a
  // confirming copy also when this replica loses data.
  RangeCopy(RangeCopies* copies, NodeId donor, SlotSet slots, Purpose purpose);
  // Cancels the exchange that is under way, whose callback then never runs.
  ~RangeCopy();
  RangeCopy(const RangeCopy&) = delete;
  RangeCopy& operator=(const RangeCopy&) = delete;

  // Does one exchange within the repair share, which copies up to about `limit` objects. `then`
  // runs in a later task of the shard, and may destroy the copy. After a timeout, the next call
  // repeats the exchange. REQUIRES: !finished() && !busy().
  void Next(uint32_t limit, ProgressFn then);

  bool finished() const { return left_.empty(); }
  bool busy() const { return then_ != nullptr; }
  NodeId donor() const { return donor_; }

 private:
  friend class RangeCopies;

  // A range of places that still has to be compared or copied.
  struct Open {
    Places places;
    bool differs = false;  // True if comparing its fingerprint again would be useless.
  };

  // Returns a callback that runs `work` unless the copy has been destroyed.
  template <typename F>
  auto WhileAlive(F work);
  void Ask(uint32_t limit);
  RangeQuery MakeQuery(uint32_t limit);
  void Split(size_t index, uint32_t objects);
  void AddVersions(RangeQuery& query);
  void Receive(const RangeReply& reply);
  void Receive(const ListReply& reply);
  void AddException(std::string_view object);
  size_t CloseBefore(uint32_t end);
  void Complete(Progress progress);
  void Report(Progress progress);

  RangeCopies* const copies_;
  ShardCore* const core_;
  const NodeId donor_;
  const Purpose purpose_;
  // The slots that have not been reported as done.
  SlotSet left_;
  // The open ranges in ascending order. The outstanding query is about a prefix of this list.
  std::deque<Open> open_;
  // The maximum number of ranges in the next query. The donor ignores the ranges that follow a full
  // page, so sending them would be wasted work.
  size_t width_ = SIZE_MAX;
  // The exceptions in `left_`, each with its slot.
  std::set<std::pair<uint32_t, std::string>> exceptions_;
  // The end of the latest reply in which RangeReply::knows_all was false, or 0. Slots that begin
  // before this place are reported with Progress::knows_all set to false.
  uint32_t doubted_end_ = 0;
  // The unanswered query, or null; its id; and the timeout of its latest transmission.
  std::shared_ptr<const Message> query_;
  uint64_t round_ = 0;
  Duration timeout_;
  TimerId timer_;
  // The number of this replica's unsettled records that were examined for the query.
  size_t examined_ = 0;
  ProgressFn then_;
  const std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_COPY_H_
