#include "core/replica/objects/pending_watch.h"

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/sometimes.h"
#include "core/replica/objects/objects.h"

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
  core_->seam.executor->After(
      delay, core_->Guarded([this, due = core_->Now() + delay] { SettleDue(due); }));
}

void PendingWatch::Settle(Object& object) {
  Unlink<SettleTag>(object);
  if (!object.log().HoldsPendingValue() || object.log().attempting()) return;
  if (object.HasBatch() || object.protocol.reading()) return;
  SOMETIMES(kSettleBegun);
  DECISION(object.name, "settles entry {}, which has been pending for {}",
           object.log().pending_entry(), core_->options.settle_after);
  objects_->Settle(object);
}

void PendingWatch::SettleDue(Instant due) {
  armed_ = false;
  const Instant now = core_->Now();
  while (!watched_.empty() && watched_.front().host.settle_at <= now) {
    Object& object = watched_.front();
    // This replica takes over only after the proposer has had time to resend its message once.
    const Duration waited = now - object.host.settle_at + core_->options.settle_after;
    const Duration left =
        health_->TimeLeft(object.log().group(), waited / 2, due, /*needs_disks=*/true);
    if (left > Duration()) return Arm(left * 2);
    Settle(object);
  }
  if (!watched_.empty()) Arm(watched_.front().host.settle_at - now);
}

}  // namespace paxosstore
