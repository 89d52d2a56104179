// The invariants of the classes in this folder. They hold between any two events of a shard that
// has not failed. The headers state them in words.
#include <algorithm>
#include <map>

#include "core/base/check.h"
#include "core/forward/fetches.h"
#include "core/forward/forwarded_request.h"
#include "core/forward/forwarder.h"
#include "core/forward/ordering_queue.h"
#include "core/forward/replay_guard.h"
#include "core/forward/replica_lifecycle.h"
#include "core/forward/router.h"
#include "core/forward/shard_directory.h"
#include "core/forward/stop_notices.h"

namespace paxosstore {

void Router::CheckInvariants() const {
  stop_.CheckInvariants();
  replays_.CheckInvariants();
  lifecycle_.CheckInvariants();
  if (forwarder_.has_value()) forwarder_->CheckInvariants();
  if (lifecycle_.shard() != nullptr) lifecycle_.shard()->CheckInvariants();
}

void Forwarder::CheckInvariants() const {
  for (const auto& [number, forwarded] : forwarded_) {
    CHECK(forwarded.asked == NodeId() || !fetches_.Has(number));
    forwarded.CheckInvariants();
  }
  detector_.CheckInvariants();
  names_.CheckInvariants();
  tickets_.CheckInvariants();
  listing_.CheckInvariants();
  waiting_.CheckInvariants();
  ordering_.CheckInvariants();
  fetches_.CheckInvariants();
}

void ForwardedRequest::CheckInvariants() const {
  CHECK(done != nullptr);
  CHECK_GT(attempts, 0u);
  CHECK(!writes || !query.newer_than.has_value());
  CHECK_LE(in_doubt.count(), attempts);
  CHECK(asked == NodeId() || std::ranges::count(order, asked) == 1);
  CHECK(!writes || query.request.id.client != ClientId(0));
}

void Fetches::CheckInvariants() const {
  std::map<NodeId, uint64_t> asked;
  for (const auto& [number, fetch] : fetches_) {
    CHECK_LT(fetch.got.size(), fetch.total);
    CHECK_LE(fetch.tries, kTriesMax);
    // A fetch waits only for other fetches from the same replica.
    CHECK_GT(asked_.at(fetch.from), 0u);
    CHECK_EQ(fetch.asked > 0, fetch.timer != TimerId());
    asked[fetch.from] += fetch.asked;
  }
  for (const auto& [node, bytes] : asked_) {
    CHECK_EQ(bytes, asked.contains(node) ? asked.at(node) : 0);
    CHECK_LE(bytes, kAskedBytesMax);
  }
}

void OrderingQueue::CheckInvariants() const {
  for (const auto& [name, line] : lines_) {
    CHECK_NE(name.first, 0u);
    if (!line.empty()) CHECK_LE(line.front().since, line.back().since);
  }
}

void ReplayGuard::CheckInvariants() const {
  for (const auto& [sender, seen] : seen_) {
    CHECK_LE(seen.gaps.size(), kGapsMax.value());
    uint64_t previous = 0;
    for (const auto& [last, first] : seen.gaps) {
      CHECK(previous < first && first <= last);
      previous = last;
    }
    CHECK(seen.gaps.empty() || previous < seen.highest);
  }
}

void Tickets::CheckInvariants() const {
  for (const auto& [node, last] : last_) CHECK(last.session == 0 || round_min_ <= round_max_);
}

void RequestNames::CheckInvariants() const {
  CHECK_LE(versions_.size(), kVersionsMax.value());
  if (!free_.empty()) CHECK(!free_.back().IsNamedByClient());
}

void StopNotices::CheckInvariants() const { CHECK_EQ(begun_, timer_ != TimerId()); }

void ReplicaLifecycle::CheckInvariants() const {
  CHECK(is_open_ || shard_ == nullptr);
  CHECK(!is_open_ || !directory_.deleting());
  CHECK_LE(directory_.members().id, route_.members.id);
  if (shard_ != nullptr) CHECK_LE(shard_->configuration().id, route_.members.id);
  for (const NodeId node : taken_over_) CHECK(route_.members.Find(node) != nullptr);
  directory_.CheckInvariants();
}

void ShardDirectory::CheckInvariants() const { CHECK(!deleting() || members_.changed()); }

}  // namespace paxosstore
