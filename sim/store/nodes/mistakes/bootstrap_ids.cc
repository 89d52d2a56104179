#include "sim/store/nodes/mistakes/bootstrap_ids.h"

#include <algorithm>
#include <string>
#include <vector>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "sim/store/nodes/node_replicas.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {
namespace {

ORACLE_PROMISE(kBootstrapIdsName, "members get a bootstrap id",
               "After the faults, every member of a shard has stored the id that distinguishes its "
               "cluster from an earlier one.");

bool HasFailedToWriteOwner(NodeCluster& cluster, NodeId node) {
  return std::ranges::any_of(cluster.LogOf(node), [](const std::string& line) {
    return absl::StrContains(line, "; the next start tries again");
  });
}

// Returns true, and counts the case, if all members of `shard` have an id or are excused.
bool AreBootstrapIdsStored(NodeCluster& cluster, ShardId shard) {
  Tally& tally = cluster.tally(kBootstrapIdsName);
  const NodeId creator = cluster.replicas().placement().InitialMembersOf(shard).members.front().id;
  const std::string folder = absl::StrCat(kDataDirectory, "/shard-", shard.value());
  std::vector<NodeId> lacking;
  bool has_source = false;
  for (const NodeId node : cluster.replicas().MembersOf(shard)) {
    if (tally.ExemptIf(!cluster.serving(node), "a member is down")) return true;
    const std::string owner = cluster.computer(node).ReadTree(folder)["OWNER"];
    has_source |= node == creator || absl::StrContains(owner, "\nfounding ");
    if (absl::StrContains(owner, "\nproposal ")) lacking.push_back(node);
  }
  if (lacking.empty()) {
    tally.Judged();
    return true;
  }
  const auto has_failed = [&](NodeId node) { return HasFailedToWriteOwner(cluster, node); };
  return tally.ExemptIf(!has_source, "the node that creates the id has left too early") ||
         tally.ExemptIf(std::ranges::all_of(lacking, has_failed), "a write of the id has failed");
}

}  // namespace

void ExpectBootstrapIds(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  const Instant deadline = cluster.now() + Seconds(20);
  for (const ShardId shard : cluster.replicas().shards()) {
    while (!AreBootstrapIdsStored(cluster, shard)) {
      if (cluster.now() > deadline) {
        cluster.judge().Fail(kBootstrapIdsName,
                             "a member of shard " + ToString(shard) + " has no bootstrap id");
        return;
      }
      desk.Sleep(Milliseconds(500));
    }
  }
}

}  // namespace paxosstore::sim
