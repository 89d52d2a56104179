#include "sim/store/oracles/store_time.h"

#include <algorithm>
#include <string>
#include <utility>

namespace paxosstore::sim {
namespace {

constexpr int64_t kNanosInMs = 1'000'000;
// A node that cannot distinguish a delay from a wrong clock trusts its own clock only this far.
constexpr int64_t kTrustedAheadMs = 10'000;
// Clocks show whole milliseconds.
constexpr int64_t kRoundingMs = 2;

}  // namespace

StoreTime::StoreTime(Judge* judge, Cluster cluster)
    : judge_(judge), cluster_(std::move(cluster)), errors_(cluster_.nodes + 1) {}

void StoreTime::OnJump(NodeId node, Duration by) {
  if (by == Duration()) return;
  wrong_ = true;
  WallError& error = errors_[node.value()];
  error.offset = error.offset + by;
  error.offset_max = std::max(error.offset_max, error.offset);
  std::vector<Duration> all;
  for (const WallError& one : errors_) all.push_back(one.offset_max);
  std::sort(all.rbegin(), all.rend());
  ahead_max_ = all[cluster_.alone ? 0 : 1];
}

void StoreTime::OnDrift(int64_t drift) {
  wrong_ = wrong_ || drift != 0;
  drift_max_ = std::max(drift_max_, drift);
}

std::optional<int64_t> StoreTime::AgreedTimeMs(Instant now) const {
  if (wrong_) return std::nullopt;
  return cluster_.start.ms + now.ns / kNanosInMs;
}

void StoreTime::OnEvaluating(NodeId node, std::string_view object, const model::ObjectState& state,
                             Instant now) {
  const int64_t elapsed_ms = now.ns / kNanosInMs, true_ms = cluster_.start.ms + elapsed_ms;
  const int64_t expired_ms = state.expired_upto_ms();
  const auto fail = [&](const std::string& what) {
    judge_->Fail(kName,
                 "node " + ToString(node) + " evaluates " + std::string(object) + " " + what);
  };
  // A replica extrapolates the clock readings that it has received with its monotonic clock, which
  // may be fast.
  const int64_t ahead_ms =
      expired_ms - true_ms - elapsed_ms * drift_max_ / 1'000'000 - (wrong_ ? kRoundingMs : 0);
  if (ahead_ms > ahead_max_.ns / kNanosInMs) {
    return fail("and expires keys " + std::to_string(expired_ms - true_ms) +
                " ms early, although at most one clock is so far ahead");
  }
  if (wrong_) return;
  if (state.stamp_ms == model::kNoTime) {
    if (cluster_.is_settled()) fail("without knowing the time, although all nodes are healthy");
  } else if (state.stamp_ms > true_ms + kRoundingMs ||
             state.stamp_ms < std::min(true_ms, expired_ms + kTrustedAheadMs)) {
    fail("at a time that is off by " + std::to_string(state.stamp_ms - true_ms) +
         " ms, although all clocks are correct");
  } else if (true_ms - expired_ms > cluster_.lag_max.ns / kNanosInMs && cluster_.is_settled()) {
    fail("and expires keys " + std::to_string(true_ms - expired_ms) +
         " ms late, although all nodes are healthy");
  }
}

}  // namespace paxosstore::sim
