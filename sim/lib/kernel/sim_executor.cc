#include <paxsim/sim_executor.h>

#include <algorithm>
#include <utility>

#include "core/base/check.h"

namespace paxsim {
namespace {

constexpr int64_t kMillion = 1'000'000;
constexpr int64_t kNanosPerMilli = 1'000'000;
__extension__ using WideTime = __int128;

// How far the clock moves while virtual time moves by `span`, rounded down. REQUIRES: span >= 0.
Duration Scale(Duration span, PartsPerMillion drift) {
  if (drift.value() == 0) return span;
  return {static_cast<int64_t>(WideTime{span.ns} * (kMillion + drift.value()) / kMillion)};
}

// Returns the smallest span for which Scale returns at least `local`. REQUIRES: local >= 0.
Duration Unscale(Duration local, PartsPerMillion drift) {
  if (drift.value() == 0) return local;
  const int64_t rate = kMillion + drift.value();
  return {static_cast<int64_t>((WideTime{local.ns} * kMillion + rate - 1) / rate)};
}

}  // namespace

SimClock::SimClock(const EventQueue* queue, ClockError error)
    : queue_(queue),
      base_virtual_(queue->now()),
      base_local_(queue->now() + error.offset),
      wall_offset_(error.wall_offset) {
  SetDrift(error.drift);
}

Instant SimClock::Now() const { return base_local_ + Scale(queue_->now() - base_virtual_, drift_); }

WallTime SimClock::WallNow() const {
  const Duration wall = (queue_->now() - Instant{}) + wall_offset_;
  return {kWallStart.ms + wall.ns / kNanosPerMilli};
}

void SimClock::SetDrift(PartsPerMillion drift) {
  CHECK_GT(drift.value(), -kMillion);
  CHECK_LE(drift.value(), kMillion);
  base_local_ = Now();
  base_virtual_ = queue_->now();
  drift_ = drift;
}

void SimClock::JumpWall(Duration by) { wall_offset_ = wall_offset_ + by; }

Instant SimClock::ToVirtual(Instant local) const {
  if (local <= base_local_) return base_virtual_;
  return base_virtual_ + Unscale(local - base_local_, drift_);
}

SimExecutor::SimExecutor(EventQueue* queue, ActorId actor, const SimClock* clock)
    : queue_(queue), actor_(actor), life_(queue->life(actor)), clock_(clock) {}

SimExecutor::~SimExecutor() {
  if (!stale()) queue_->Kill(actor_);
}

void SimExecutor::Post(Work work) {
  if (stale()) return;
  queue_->Schedule(queue_->now(), actor_, EventKind::kPost, std::move(work));
}

TimerId SimExecutor::After(Duration delay, Work work) {
  // A dead process gets a timer id that refers to no event.
  if (stale()) return TimerId(~uint64_t{0});
  delay = std::max(delay, Duration{});
  const Instant at =
      clock_ == nullptr ? queue_->now() + delay : clock_->ToVirtual(clock_->Now() + delay);
  return queue_->Schedule(at, actor_, EventKind::kTimer, std::move(work));
}

void SimExecutor::Cancel(TimerId timer) { queue_->Cancel(timer); }

}  // namespace paxsim
