// World: the functions that compare the replicas and sum up their counters.
#include <optional>
#include <string>
#include <vector>

#include "sim/store/shards/world.h"

namespace paxosstore::sim {

std::vector<ShardId> World::shards() const {
  std::vector<ShardId> all;
  for (uint32_t s = 0; s < placement_.shards(); ++s) all.emplace_back(s);
  return all;
}

std::optional<std::vector<ReplicaState>> World::Replicas(const std::string& object) {
  std::vector<ReplicaState> replicas;
  for (const NodeId node : HoldersOf(object)) {
    if (!undamaged(node)) continue;
    const DiskModel::QuietReads quiet(&HostOf(node, object).disk());
    if (!HostOf(node, object).holds()) return std::nullopt;
    const Replica& replica = HostOf(node, object).replica();
    if (!replica.CanBeCompared()) continue;
    replicas.push_back({node, replica.Inspect(object), replica.InspectElements(object)});
  }
  return replicas;
}

std::optional<std::string> World::FindOpenRequest() const {
  // A proposed request stays open until a majority answers.
  if (!majority_undamaged()) return std::nullopt;
  for (const NodeId node : nodes()) {
    if (!undamaged(node)) continue;
    for (const auto& host : HostsOf(node)) {
      const uint64_t queued = host->serves() ? host->replica().stats().queued : 0;
      if (queued > 0) {
        return "n" + ToString(node) + " still counts " + std::to_string(queued) + " requests";
      }
    }
  }
  return std::nullopt;
}

std::optional<std::string> World::FindDivergence() {
  if (!majority_undamaged()) return std::nullopt;
  for (const ObjectTrack& object : watch_.ledger().objects()) {
    const auto replicas = Replicas(object.name);
    if (!replicas.has_value()) return "a node does not serve";
    if (auto difference = sim::FindDivergence(object.name, *replicas)) return difference;
    if (auto left = command_watch_.FindExpiredKey(object.name, *replicas, now())) return left;
  }
  return std::nullopt;
}

ShardStats World::stats() const {
  ShardStats sum;
  for (const auto& host : hosts_) AddSinceStart(host->stats(), &sum);
  return sum;
}

}  // namespace paxosstore::sim
