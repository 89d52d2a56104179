#include "core/forward/stop_notices.h"

#include <memory>
#include <utility>
#include <variant>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore {
namespace {

constexpr int64_t kQuietRoundTrips = 2;
// The wait is limited to this many round trips, because a node of an older version never stops
// sending requests and a stalled node never reads its messages.
constexpr int64_t kRoundTripsMax = 16;

}  // namespace

void StopNotices::Begin() {
  CHECK(!begun_);
  begun_ = true;
  DECISION(kWholeNode, "begins to stop, which concerns nodes {}", context_.audience());
  Tick();
}

void StopNotices::AwaitQuiet(Work done) {
  CHECK(begun_);
  on_quiet_ = std::move(done);
  active_at_ = context_.clock->Now();
  quiet_deadline_ = active_at_ + context_.round_trip * kRoundTripsMax;
}

void StopNotices::Tick() {
  timer_ = context_.executor->After(context_.round_trip, [this] { Tick(); });
  const Instant now = context_.clock->Now();
  const auto notice = std::make_shared<const Message>(
      ForwardReply{kRound, {Outcome::kRefused, {}, EntryId(), kShuttingDown}});
  for (const NodeId node : context_.audience()) {
    if (node == context_.self) continue;
    if (context_.network->Underway(node) > 0) active_at_ = now;
    if (!PLANTED_BUG(kStopNotAnnounced)) context_.network->Send(node, notice);
  }
  if (on_quiet_ == nullptr) return;
  if (now - active_at_ >= context_.round_trip * kQuietRoundTrips || now >= quiet_deadline_) {
    DECISION(kWholeNode, "ends its wait before the stop: the last activity was {} ago",
             now - active_at_);
    context_.executor->Post(std::exchange(on_quiet_, nullptr));
  }
}

void StopNotices::Receive(NodeId from, const Message& message) {
  if (begun_ && std::holds_alternative<ForwardQuery>(message.body))
    active_at_ = context_.clock->Now();
  const auto* reply = std::get_if<ForwardReply>(&message.body);
  if (reply != nullptr && reply->round == kRound) {
    DECISION_IF(!IsStopping(from), kWholeNode, "avoids node {}, which has announced its stop",
                from);
    stopping_until_[from] = context_.clock->Now() + context_.valid_for;
  }
}

bool StopNotices::IsStopping(NodeId node) const {
  const auto found = stopping_until_.find(node);
  return found != stopping_until_.end() && context_.clock->Now() < found->second;
}

}  // namespace paxosstore
