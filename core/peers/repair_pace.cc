#include "core/peers/repair_pace.h"

#include <algorithm>
#include <bit>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore {
namespace {

constexpr size_t kBucketsOfDoubling = 4;
constexpr size_t kPeriods = 3;
// A repair counts as still running during a gap of up to this length between two pieces.
constexpr Duration kBreakMax = Seconds(1);

size_t BucketOf(Duration time) {
  const auto micros = static_cast<uint64_t>(std::max<int64_t>(time.ns / 1000, 0));
  const size_t doublings = std::bit_width(micros / (2 * kBucketsOfDoubling));
  return doublings * kBucketsOfDoubling + (micros >> doublings);
}

}  // namespace

void RepairPace::NoteRequest(Instant now, Duration took) {
  const size_t bucket = std::min(BucketOf(took), kBuckets - 1);
  Judge(now);
  if (now >= anybody_repairs_until_ || PLANTED_BUG(kUsualLearntInRepair)) Learn(now, bucket);
  if (now >= anybody_repairs_until_) return;
  if (window_.requests++ == 0) window_.slow_from = FirstSlowBucket();
  if (bucket >= window_.slow_from.value_or(kBuckets)) ++window_.slow;
}

void RepairPace::Learn(Instant now, size_t bucket) {
  if (period_.requests++ == 0) period_.begun = now;
  ++period_.by_time[bucket];
  if (period_.requests < kUsualFrom || now - period_.begun < kPeriodLeast) return;
  size_t p99 = kBuckets;
  for (uint32_t slower = 0; slower * 100 <= period_.requests;) slower += period_.by_time[--p99];
  if (p99s_.size() == kPeriods && !PLANTED_BUG(kRushStaysUsual)) p99s_.erase(p99s_.begin());
  p99s_.push_back(p99);
  DECISION(kWholeNode,
           "learns latency bucket {} as a usual p99, and now has {} (during a repair: {})", p99,
           p99s_, now < anybody_repairs_until_);
  period_ = {};
}

// Returns the first bucket that counts as slow. The p99 oscillates around this target, so the
// target is a little below twice the usual p99.
std::optional<size_t> RepairPace::FirstSlowBucket() const {
  if (p99s_.empty()) return std::nullopt;
  std::vector<size_t> ascending = p99s_;
  std::ranges::sort(ascending);
  return ascending[ascending.size() / 2] + kBucketsOfDoubling - 1;
}

void RepairPace::Judge(Instant now) {
  if (now - window_.begun < kJudgeEvery) return;
  // A measurement window ends early only after kCalmFrom requests, or when a hundredth of that
  // number were slow. Judging fewer would let rare stalls drive the slowdown to its limit by
  // chance.
  const bool is_decided = std::max(window_.requests, window_.slow * 100) >= kCalmFrom;
  if (!is_decided && now - window_.begun < kJudgeAtLatest) return;
  const bool suffer = window_.slow > 1 && window_.slow * 100 > window_.requests;
  uint32_t next = suffer ? slowdown_ * 2 : slowdown_ * 7 / 8;
  if (window_.requests == 0 && !PLANTED_BUG(kRepairSlowForNobody)) next = 1;
  next = std::clamp(next, 1u, slowdown_max_);
  DECISION_IF(next > 1 || slowdown_ > 1, kWholeNode,
              "sets the slowdown of repair to {} (before: {}): {} of {} requests were slow", next,
              slowdown_, window_.slow, window_.requests);
  if (std::exchange(slowdown_, next) != next) has_news_ = true;
  window_ = {now, std::nullopt};
}

uint32_t RepairPace::Slowdown(Instant now) {
  Judge(now);
  uint32_t slowdown = slowdown_;
  for (const auto& [node, heard] : heard_) {
    if (now < heard.until && !PLANTED_BUG(kRepairHeedsOwnClients))
      slowdown = std::max(slowdown, heard.slowdown);
  }
  return std::min(slowdown, slowdown_max_);
}

Duration RepairPace::TimeFor(Instant now, Duration least) {
  const Duration time = least * int64_t{Slowdown(now)};
  DECISION_IF(least > Duration(), kWholeNode,
              "stretches a repair step from {} to {} (its own clients need a factor of {})", least,
              time, slowdown_);
  // Announce a new repair at once. Otherwise the other members would learn the latencies until the
  // next heartbeat as their usual ones.
  if (now >= repairs_until_) has_news_ = true;
  repairs_until_ = std::max(repairs_until_, now + time + kBreakMax);
  anybody_repairs_until_ = std::max(anybody_repairs_until_, repairs_until_);
  return time;
}

Heartbeat::Repair RepairPace::Say(Instant now) {
  Judge(now);
  return {now < repairs_until_, slowdown_};
}

void RepairPace::Receive(Instant now, NodeId from, Heartbeat::Repair word) {
  heard_[from] = {word.slowdown, now + word_lasts_};
  if (word.is_under_way)
    anybody_repairs_until_ = std::max(anybody_repairs_until_, now + word_lasts_);
}

}  // namespace paxosstore
