// The invariants of the classes in this folder. They hold between any two events of a shard that
// has not failed. The headers state them in words.
#include "core/base/check.h"
#include "core/base/threshold.h"
#include "core/replica/membership/moved_slot_cleaner.h"
#include "core/replica/membership/reconfiguration.h"
#include "core/replica/membership/state_transfer.h"

namespace paxosstore {

void Reconfiguration::CheckInvariants() const {
  CHECK(!is_member() || blank_ == Generations::kBlankWithoutNumber);
  CHECK_LE(early_.size(), THRESHOLD(kEarlyMessages, SIZE_MAX).value());
  if (!early_.empty())
    CHECK_GT(static_cast<const Message&>(*early_.front().second).configuration,
             members_->configuration.id);
  state_transfer_.CheckInvariants();
  cleaner_.CheckInvariants();
}

void StateTransfer::CheckInvariants() const {
  CHECK_LE(done_in_, members_->generations->taken_over);
  CHECK_LE(done_in_, members_->configuration.id);
  if (ranges_.has_value()) ranges_->CheckInvariants();
}

void MovedSlotCleaner::CheckInvariants() const {
  CHECK(sweeping_ || !in_flight_);
  CHECK_LE(begun_in_.first, members_->configuration.id);
  CHECK_LE(done_in_.first, begun_in_.first);
}

}  // namespace paxosstore
