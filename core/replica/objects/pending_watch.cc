#include "core/replica/objects/pending_watch.h"

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/sometimes.h"

namespace paxosstore {

void PendingWatch::Watch(Object& object) {
  CHECK(object.log().HoldsPendingValue());
  object.host.settle_at = core_->Now() + core_->options.settle_after;
  Unlink<SettleTag>(object);
  watched_.push_back(object);
  if (!armed_) Arm(core_->options.settle_after);
}

void PendingWatch::Arm(Duration delay) {
  armed_ = true;
  core_->seam.executor->After(delay, core_->Guarded([this] { SettleDue(); }));
}

void PendingWatch::SettleDue() {
  armed_ = false;
  const Instant now = core_->Now();
  while (!watched_.empty() && watched_.front().host.settle_at <= now) {
    Object& object = watched_.front();
    watched_.pop_front();
    if (!object.log().HoldsPendingValue() || object.log().attempting()) continue;
    if (object.HasBatch() || object.protocol.reading()) continue;
    SOMETIMES(kSettleBegun);
    DECISION(object.name, "settles entry {}, which has been pending for {}",
             object.log().pending_entry(), core_->options.settle_after);
    objects_->Settle(object);
  }
  if (!watched_.empty()) Arm(watched_.front().host.settle_at - now);
}

}  // namespace paxosstore
