// Confirms with the other replicas that this one is up to date in a set of hash slots. The
// inventory and the state transfer both use this class.
//
// Each of them has a rule for a single object, which needs the reports of certain replicas. In the
// usual case, no report shows a newer version, a promise or a vote, and the rule is met at once. A
// RangeCopy establishes that case for a whole range, and names the exceptions. Versions only grow,
// so clients may keep writing meanwhile. For each range in turn:
//
// 1. The replica collects the reports that the rule needs (range_poll.h).
// 2. It resolves the default objects among the exceptions, and then polls once more. A default
//    object stands for every object that a donor has no record of. So if it is still an exception,
//    all objects of its slot are.
// 3. It examines its own records that are pending or recovering, or that may lack elements.
// 4. It resolves the exceptions by the rule for single objects.
//
// If a replica loses data meanwhile, the reports are discarded and the range starts over.
#ifndef PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_CONFIRMATION_H_
#define PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_CONFIRMATION_H_

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/replica/ranges/range_poll.h"

namespace paxosstore {

class RangeConfirmation {
 public:
  // The part of a confirmation that differs between the inventory and the state transfer.
  class Handler {
   public:
    // Returns true if this replica has to do something for a record in a confirmed range. It must
    // return false for a record that is neither pending nor recovering and has no elements.
    virtual bool NeedsWork(const EntryStore::Summary& record) const = 0;
    // Does the work that NeedsWork has found, for an object that the other replicas' reports
    // confirm. It sends no message. Returns false if this replica's own state makes the object an
    // exception.
    virtual bool Confirm(const std::string& name) = 0;
    // Starts to apply the rule for single objects. The handler calls OnResolved when the rule is
    // met, possibly within this call.
    virtual void Resolve(const std::string& name) = 0;
    // Called when all slots are confirmed. The last records need not be durable yet. The handler
    // may destroy the confirmation.
    virtual void OnConfirmed() = 0;

   protected:
    ~Handler() = default;
  };

  // Starts the confirmation, and calls `handler` only in later tasks of the shard. REQUIRES: this
  // replica shares `slots` with others, and they are not empty. Destroy it when the members change.
  RangeConfirmation(ShardCore* core, const Members* members, RangeCopies* copies,
                    ConfirmationRule rule, SlotSet slots, Handler* handler);
  ~RangeConfirmation() { *alive_ = false; }
  RangeConfirmation(const RangeConfirmation&) = delete;
  RangeConfirmation& operator=(const RangeConfirmation&) = delete;

  // Does nothing unless `name` is among resolving().
  void OnResolved(const std::string& name);
  // Returns the objects for which Handler::Resolve was called, and OnResolved was not.
  const std::set<std::string>& resolving() const { return resolving_; }
  const SlotSet& confirmed() const { return confirmed_; }
  // Returns the number of objects in the confirmed slots.
  uint64_t objects() const { return objects_; }
  // Returns the number of objects that this replica has had to fetch.
  uint64_t fetched() const { return fetched_; }

  // Checks that no object is being resolved during a poll.
  void CheckInvariants() const;

 private:
  using Step = void (RangeConfirmation::*)();

  // Returns a callback that runs `step` unless the confirmation has been destroyed.
  Work Bind(Step step);
  void RunWhenDurable(Step step);
  uint64_t CountLosses() const;
  bool AwaitsFencing() const;
  void BeginRange();
  void Poll();
  void OnPolled(RangePoll::Result result);
  void ExceptVotedDefaults();
  void AfterDefaults();
  void ExamineSome();
  std::vector<std::string> TakeRecords();
  void ResolveAll(std::vector<std::string> names, Step then);
  void ResolveSome();
  void EndRange();
  void AfterRange();

  ShardCore* const core_;
  const Members* const members_;
  RangeCopies* const copies_;
  const ConfirmationRule rule_;
  Handler* const handler_;
  SlotSet left_, confirmed_;
  uint64_t objects_ = 0, fetched_ = 0;
  // The number of records that this replica had to confirm when it began.
  uint64_t due_at_start_ = 0;
  const uint64_t catch_ups_at_start_ = core_->stats.catch_ups;
  // The number of objects to which ShardOptions::inventory_rate has been applied.
  uint64_t paced_ = 0;
  uint64_t polls_ = 0;

  // The following members describe the range that is being confirmed.
  std::optional<RangePoll> poll_;
  RangePoll::Result range_;
  bool has_polled_again_ = false;
  // The value of CountLosses at the start of the range.
  uint64_t losses_ = 0;
  std::vector<std::string> defaults_;
  Places unexamined_;
  // True if records that are neither pending nor recovering have to be examined too.
  bool examines_all_ = false;

  // The objects that wait to be resolved, the batch that is under way, and the step that follows.
  std::vector<std::string> queued_;
  std::set<std::string> resolving_;
  Step after_resolving_ = nullptr;
  const std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_CONFIRMATION_H_
