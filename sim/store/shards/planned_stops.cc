#include "sim/store/shards/planned_stops.h"

#include <algorithm>
#include <vector>

#include "core/forward/stop_notices.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/requests/requests.h"
#include "sim/store/oracles/fault_free.h"

namespace paxosstore::sim {
namespace {

constexpr Duration kPollStopEvery = Milliseconds(10);

// Returns the longest time that a stop may take. The node's own requests end, then an answer that
// nobody fetches is dropped, and then the node waits at most 16 resend periods to become quiet.
Duration StopBound(const WorldOptions& options) {
  return options.shard->request_timeout * 2 + options.shard->resend_after * 20 + Seconds(1);
}

}  // namespace

void PlannedStops::Stop(NodeId node) {
  if (IsStopping(node)) {
    stops_[node].restarts = false;
    return;
  }
  const std::vector<ShardId> shards = world_->shards();
  const auto has_router = [&](ShardId shard) {
    return world_->host(node, shard).router() != nullptr;
  };
  if (world_->paused(node) || !std::ranges::all_of(shards, has_router)) {
    return world_->KillProcess(node);
  }
  world_->health().BeginFault(node, NodeFault::kDown);
  world_->queue().Cancel(stops_[node].poll);
  stops_[node] = {world_->now()};
  for (const ShardId shard : shards) world_->host(node, shard).BeginStop();
  Poll(node);
}

void PlannedStops::Start(NodeId node) {
  if (IsStopping(node)) stops_[node].restarts = true;
  world_->Start(node);
}

void PlannedStops::KillAll() {
  for (const NodeId node : world_->nodes()) {
    if (IsStopping(node)) world_->KillProcess(node);
  }
}

void PlannedStops::Poll(NodeId node) {
  if (!IsStopping(node)) return;  // Another fault has ended the process.
  Stopping& stop = stops_[node];
  const std::vector<ShardId> shards = world_->shards();
  const bool is_drained = stop.shards_drained == shards.size();
  const auto has_left = [&](ShardId shard) {
    return world_->NewestOf(shard).changed() &&
           std::ranges::any_of(
               world_->replica(node, shard).book().configurations(),
               [node](const Configuration& one) { return one.Find(node) == nullptr; });
  };
  if (is_drained || world_->now() - stop.since > StopBound(world_->options())) {
    // A replica that is given away while it drains never reports that it has drained.
    Exemption exemption = std::ranges::any_of(shards, has_left) ? kMembersChanged : nullptr;
    if (!IsFaultFreeSince(*world_, stop.since)) exemption = kRecentFault;
    if (Judges(world_->judge().tally(std::string(kPlannedChangesName) + ": stops"), exemption) &&
        !is_drained) {
      world_->judge().Fail(
          kPlannedChangesName,
          "node " + ToString(node) + " has been stopping since " + ToString(stop.since) +
              ExpectedAndSeen("all shards drain within " + ToString(StopBound(world_->options())),
                              std::to_string(stop.shards_drained) + " of " +
                                  std::to_string(shards.size()) + " have drained"));
    }
    world_->KillProcess(node);
    if (stop.restarts) world_->Start(node);
    return;
  }
  const auto is_idle = [&](ShardId shard) {
    return world_->host(node, shard).open_requests() == 0;
  };
  if (!stop.is_draining && !world_->paused(node) && std::ranges::all_of(shards, is_idle)) {
    stop.is_draining = true;
    for (const ShardId shard : shards) {
      world_->host(node, shard).Drain([&stop] { ++stop.shards_drained; });
    }
  }
  stop.poll = world_->queue().Schedule(world_->now() + kPollStopEvery, kWorld, EventKind::kWorld,
                                       [this, node] { Poll(node); });
}

// A request that has run out of time is not checked. It may have competed with others, whatever
// reason its result gives.
void CheckOutcomeIsKnown(World& world, NodeId node, Instant arrived, const Result& result,
                         const Operation& operation) {
  Exemption exemption = IsFaultFreeSince(world, arrived) ? nullptr : kRecentFault;
  if (exemption == nullptr && world.now() - arrived > world.options().shard->request_timeout / 2)
    exemption = "the request has run out of time";
  if (!Judges(world.judge().tally(kPlannedChangesName), exemption)) return;
  if (result.outcome != Outcome::kUnknown) return;
  // The removal of a tombstone hides an outcome only if the request is older than that tombstone.
  const bool blames_removal = result.reason.starts_with("the key was deleted") &&
                              world.now() - arrived < world.options().shard->tombstone_lifetime / 2;
  if (result.reason != kGivenAway && result.reason != kShuttingDown && !blames_removal) return;
  world.judge().Fail(kPlannedChangesName, "node " + ToString(node) +
                                              " does not know the outcome of a request of " +
                                              ToString(arrived) + ", because " + result.reason +
                                              ": " + ToString(operation));
}

}  // namespace paxosstore::sim
