#include "core/replica/context/shard_clock.h"

#include <algorithm>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore {

void ShardClock::Receive(NodeId from, const Heartbeat& beat) {
  time_.Receive(from, beat.shown, clock_->Now());
  time_.ReceiveEcho(from, {beat.shown, beat.echo}, clock_->WallNow(), clock_->Now());
}

int64_t ShardClock::TimeOrNone() const {
  const std::optional<WallTime> now =
      time_.Now(groups_->neighbours(), clock_->WallNow(), clock_->Now());
  return now.has_value() ? now->ms : model::kNoTime;
}

void ShardClock::Stamp(model::ObjectState& state) const {
  const auto& others = groups_->neighbours();
  const WallTime own = clock_->WallNow();
  const Instant now = clock_->Now();
  const std::optional<WallTime> earliest = time_.Now(others, own, now);
  state.stamp_ms = model::kNoTime;
  state.margin_ms = 0;
  if (!earliest.has_value())
    return DECISION(CurrentObject(),
                    "evaluates without a time: too few clocks agree with its own, {} ms", own.ms);
  state.stamp_ms = std::max(*earliest, time_.Latest(others, own, now)).ms;
  if (PLANTED_BUG(kLifeBeginsAtHeardTime)) state.stamp_ms = earliest->ms;
  // Clocks show whole milliseconds, so a time to live may have begun almost a millisecond after its
  // stamp.
  state.margin_ms = std::max<int64_t>(state.stamp_ms - earliest->ms, 1);
  DECISION_IF(model::CountKeys(state).expiring > 0 || std::abs(own.ms - earliest->ms) > 1,
              CurrentObject(),
              "evaluates at time {} ms with a margin of {}: its own clock shows {}, the cluster's "
              "at least {}",
              state.stamp_ms, state.margin_ms, own.ms, earliest->ms);
}

}  // namespace paxosstore
