#include "core/replica/requests/load_limit.h"

#include <algorithm>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

// This many open requests are allowed under any load.
constexpr auto kAlwaysAdmitted = THRESHOLD(kAdmittedRequests, uint64_t{16});

// Returns the longest acceptable wait in the queue of a thread. A write with a prepare waits there
// about twelve times.
Duration TargetDelay(const ShardOptions& options) { return options.request_timeout / 16; }

}  // namespace

const char* LoadLimit::Judge(const Request& request) {
  const uint64_t open = queue_->size(), most = core_->options.queue_total_max;
  if (CROSSES(kQueuedRequests, open >= most)) return "too many requests are waiting on this shard";
  if (!armed_ && open >= kAlwaysAdmitted) Arm();
  admits_below_ = std::min(most, armed_ ? limit_.value_or(most) : kAlwaysAdmitted.value());
  if (open < admits_below_) return nullptr;
  // A forwarded request may exceed the limit, because its sender would only repeat it elsewhere.
  // For every two of them, one local request may exceed it too, so that local clients do not
  // starve.
  if (request.forward_id != 0) {
    forwarded_ahead_ = std::min(forwarded_ahead_ + 1, kAlwaysAdmitted.value());
    return nullptr;
  }
  if (forwarded_ahead_ >= 2) {
    forwarded_ahead_ -= 2;
    return nullptr;
  }
  SOMETIMES(kRefusedForQueueDelay);
  has_refused_ = true;
  return "this node is overloaded";
}

bool LoadLimit::Delays(const Group& group) const {
  const Instant since = core_->Now() - core_->options.request_timeout;
  const PeerHealth& health = members_->health;
  return delayed_at_ > since && health.HasAnsweredProbe(group, since) &&
         group.IsQuorum(health.Voters(group)) && !PLANTED_BUG(kResendsIgnoreLoad);
}

void LoadLimit::Arm() {
  armed_ = true;
  const Duration pause = TargetDelay(core_->options) / 4;
  core_->seam.executor->After(
      pause, core_->Guarded([this, due = core_->Now() + pause] { Adjust(core_->Now() - due); }));
}

void LoadLimit::Adjust(Duration lateness) {
  // A single stall of the thread is no overload, so the shorter of two delays counts.
  const Duration own = std::min(lateness, std::exchange(lateness_, lateness));
  // The limit applies to all groups, so slow peers count only if each group has them.
  std::optional<Duration> of_peers;
  for (const Group* group : members_->groups.all()) {
    const Duration of_group = members_->health.QueueDelay(*group) / 2;
    of_peers = std::min(of_group, of_peers.value_or(of_group));
  }
  const Duration delay = std::max(own, of_peers.value_or(Duration()));
  const Duration target = TargetDelay(core_->options);
  const uint64_t open = queue_->size();
  if (delay > target / 8) delayed_at_ = core_->Now();
  if (delay > target && !PLANTED_BUG(kResendsIgnoreLoad)) {
    const auto percent = static_cast<uint64_t>(target.ns * 100 / delay.ns);
    limit_ = std::max(kAlwaysAdmitted.value(), open * percent / 100);
    DECISION(kWholeNode, "limits its {} open requests to {}: events wait for {}", open, *limit_,
             delay);
  } else if (has_refused_) {
    *limit_ += *limit_ / (delay < target / 2 ? 2 : 8) + 1;
  } else if (delay < target / 2) {
    limit_.reset();
  }
  has_refused_ = armed_ = false;
  admits_below_ = 0;
  if (open >= kAlwaysAdmitted || (limit_.has_value() && open > 0)) return Arm();
  limit_.reset();
  lateness_ = {};
}

}  // namespace paxosstore
