#include "core/replica/objects/resend_budget.h"

#include <algorithm>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

constexpr auto kResendsPerPeriod = THRESHOLD(kResendingObjects, size_t{64});

}  // namespace

void ResendBudget::Resend(Object& object) {
  if (PLANTED_BUG(kResendsIgnoreLoad)) return resend_(object);
  if (queue_.empty() && HasPeriodEnded(object.log().group())) BeginPeriod();
  if (queue_.empty() && spent_ < kResendsPerPeriod) {
    ++spent_;
    return resend_(object);
  }
  DECISION(object.name, "delays its resend: {} objects have resent since {}", spent_,
           period_began_);
  queue_.push_back(object);
  Arm();
}

bool ResendBudget::HasPeriodEnded(const Group& group) const {
  return core_->Now() - period_began_ >= health_->ResendTimeout(group);
}

void ResendBudget::BeginPeriod() {
  period_began_ = core_->Now();
  spent_ = 0;
}

void ResendBudget::Arm() {
  if (std::exchange(armed_, true)) return;
  core_->seam.executor->After(core_->options.resend_after,
                              core_->Guarded([this] { ResendQueued(); }));
}

void ResendBudget::ResendQueued() {
  armed_ = false;
  if (queue_.empty()) return;
  const Group& group = queue_.front().log().group();
  const bool were_read = health_->HasAnsweredProbe(group, /*since=*/period_began_);
  if (were_read || HasPeriodEnded(group)) {
    const size_t allowed = std::max(kResendsPerPeriod.value(), were_read ? queue_.size() / 2 : 0);
    for (BeginPeriod(); spent_ < allowed && !queue_.empty() && !core_->failed; ++spent_) {
      Object& object = queue_.front();
      queue_.pop_front();
      resend_(object);
    }
  }
  if (queue_.empty() || core_->failed) return;
  health_->Probe(queue_.front().log().group());
  Arm();
}

}  // namespace paxosstore
