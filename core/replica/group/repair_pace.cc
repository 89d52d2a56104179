#include "core/replica/group/repair_pace.h"

#include <algorithm>
#include <bit>

#include "core/base/planted_bug.h"

namespace paxosstore {
namespace {

constexpr size_t kBucketsOfDoubling = 4;
// Then all count half, so that what is usual follows the load.
constexpr uint32_t kUsualMax = 20'000;
// A shorter break between two pieces does not end a repair.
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
  if (now >= anybody_repairs_until_ || PLANTED_BUG(kUsualLearntInRepair)) Learn(bucket);
  if (now >= anybody_repairs_until_) return;
  if (window_.requests++ == 0) window_.slow_from = FirstSlowBucket();
  if (bucket >= window_.slow_from.value_or(kBuckets)) ++window_.slow;
}

void RepairPace::Learn(size_t bucket) {
  ++usual_[bucket];
  if (++usual_requests_ < kUsualMax) return;
  usual_requests_ = 0;
  for (uint32_t& requests : usual_) usual_requests_ += requests = (requests + 1) / 2;
}

std::optional<size_t> RepairPace::FirstSlowBucket() const {
  if (usual_requests_ < kUsualFrom) return std::nullopt;
  size_t p99 = kBuckets - 1;
  for (uint32_t slower = usual_[p99]; slower * 100 <= usual_requests_;) slower += usual_[--p99];
  return p99 + kBucketsOfDoubling;
}

void RepairPace::Judge(Instant now) {
  if (now - window_.begun < kJudgeEvery) return;
  const bool suffer = window_.slow > 1 && window_.slow * 100 > window_.requests;
  if (!suffer && window_.requests < kCalmFrom && now - window_.begun < kJudgeAtLatest) return;
  uint32_t next = suffer ? slowdown_ * 2 : slowdown_ * 7 / 8;
  if (window_.requests == 0 && !PLANTED_BUG(kRepairSlowForNobody)) next = 1;
  next = std::clamp(next, 1u, slowdown_max_);
  if (std::exchange(slowdown_, next) != next) has_news_ = true;
  window_ = {now, std::nullopt};
}

Duration RepairPace::TimeFor(Instant now, Duration least) {
  Judge(now);
  uint32_t slowdown = slowdown_;
  for (const auto& [node, heard] : heard_) {
    if (now < heard.until && !PLANTED_BUG(kRepairHeedsOwnClients))
      slowdown = std::max(slowdown, heard.slowdown);
  }
  const Duration time = least * int64_t{std::min(slowdown, slowdown_max_)};
  // Otherwise the others would take the time until the next heartbeat for usual.
  if (now >= repairs_until_) has_news_ = true;
  repairs_until_ = std::max(repairs_until_, now + time + kBreakMax);
  anybody_repairs_until_ = std::max(anybody_repairs_until_, repairs_until_);
  return time;
}

Heartbeat::Repair RepairPace::Say(Instant now) {
  Judge(now);
  return {now < repairs_until_, slowdown_};
}

void RepairPace::Hear(Instant now, NodeId from, Heartbeat::Repair word) {
  heard_[from] = {word.slowdown, now + word_lasts_};
  if (word.is_under_way)
    anybody_repairs_until_ = std::max(anybody_repairs_until_, now + word_lasts_);
}

}  // namespace paxosstore
