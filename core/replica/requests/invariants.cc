// The invariants of the classes in this folder. They hold between any two events of a shard that
// has not failed. The headers state them in words.
#include "core/base/check.h"
#include "core/replica/requests/change_watch.h"
#include "core/replica/requests/deadlines.h"
#include "core/replica/requests/held_answers.h"
#include "core/replica/requests/long_reads.h"
#include "core/replica/requests/object_listing.h"
#include "core/replica/requests/request_queue.h"
#include "core/replica/requests/requests.h"
#include "core/replica/requests/waiting.h"

namespace paxosstore {
namespace {

// Only this many of the longest active objects are checked. A stalled object soon becomes one of
// them.
constexpr int kActiveObjectsChecked = 8;

// Returns whether the object's queued requests wait for an event that will resume them.
bool HasReasonToWait(const Object& object, const ShardCore& core, const Members& members) {
  if (object.requests.scheduled) return true;
  if (object.IsEvaluating() || object.IsApplying()) return true;
  if (object.log().recovering())
    return object.protocol.asks_witnesses() || members.generations.rejoining();
  return object.protocol.reading() || object.log().attempting() || object.AwaitsCopy() ||
         object.protocol.alarm() == Alarm::kHoldBack || object.IsClaimed() ||
         core.backlog.bytes() > core.options.backlog_bytes_max / 2;
}

}  // namespace

void Requests::CheckInvariants() const {
  const bool has_rows = core_->row_path != nullptr && !core_->row_path->idle();
  CHECK(queue.size() == 0 || has_rows || queue.HasScheduled() || !deadlines.empty() ||
        !long_reads_.empty() || !dumps_.idle());
  int checked = 0;
  for (const Object& object : deadlines.active()) {
    if (++checked > kActiveObjectsChecked) break;
    CHECK_MSG(!object.HasQueued() || delegation_.IsOpen(object) ||
                  HasReasonToWait(object, *core_, *members_),
              object.name);
  }
  queue.CheckInvariants();
  deadlines.CheckInvariants();
  delegation_.CheckInvariants();
  listing.CheckInvariants();
  waiting.CheckInvariants();
  changes.CheckInvariants();
  answers.CheckInvariants();
  long_reads_.CheckInvariants();
  dumps_.CheckInvariants();
}

void RequestQueue::CheckInvariants() const {
  CHECK(finished_.empty());
  CHECK(posted_ || dirty_.empty());
  if (!dirty_.empty()) CHECK(dirty_.back()->requests.scheduled);
}

void Deadlines::CheckInvariants() const { CHECK(armed_ || active_.empty()); }

void Delegation::CheckInvariants() const {
  for (const auto& [name, round] : rounds_) {
    CHECK(!round.calls.empty());
    CHECK(round.timer != TimerId());
  }
}

void ObjectListing::CheckInvariants() const {
  for (const auto& [round, listing] : listings_) {
    CHECK(listing.done != nullptr);
    CHECK(listing.timer != TimerId());
  }
}

void Waiting::CheckInvariants() const {
  CHECK(checks_majorities_ || crowds_.empty());
  for (const auto& [object, crowd] : crowds_) {
    CHECK(crowd.open > 0 || (!crowd.waiters.empty() && !crowd.changed));
    CHECK_EQ(crowd.by_number.size(), crowd.waiters.size());
    for (const auto& [serial, waiter] : crowd.waiters) {
      CHECK(crowd.unsettled.contains(serial) ||
            (waiter->seen.has_value() && !waiter->passed_over && !waiter->unknown));
      CHECK(waiter->done != nullptr);
      CHECK(!waiter->taking || crowd.open > 0);
      // A waiter outlives its cancellation only while it may have taken an element.
      CHECK(!waiter->stopped.has_value() || waiter->taking);
      CHECK(!waiter->dismissed.has_value() || waiter->taking || waiter->unknown);
    }
  }
}

void ChangeWatch::CheckInvariants() const {
  for (const auto& [object, watches] : watches_)
    CHECK(!watches.empty() && histories_.contains(object));
}

void HeldAnswers::CheckInvariants() const {
  uint64_t bytes = 0;
  for (const auto& [name, held] : held_) {
    CHECK(held.timer != TimerId());
    CHECK_LT(held.sent_from.value_or(0), held.replies.size());
    bytes += held.replies.size();
  }
  CHECK_EQ(bytes, bytes_);
}

void LongReads::CheckInvariants() const { CHECK(!slices_.empty() || reads_.empty()); }

}  // namespace paxosstore
