// paxosctl recover: creates a new cluster from the surviving data of an old one.
#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/str_format.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "net/admin/new_cluster.h"
#include "net/admin/newest_objects.h"
#include "net/node/data_identity.h"
#include "tools/paxosctl/client_commands.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

constexpr char kRecoverFooter[] = R"(
Use this when more disks are lost than the cluster can tolerate, or when all of its nodes were restored from
backups of different times. In both cases the nodes refuse to serve, because the data that is left may not be the
newest. Only you can decide to continue with it. With all nodes stopped:

  paxosctl recover /mnt/node-2-data --cluster shop-2 --to /mnt/recovered
  # copy /mnt/recovered/node-1 to node 1 as its data_dir, and so on; in all configurations:
  #   cluster: "shop-2"
  # then start them

paxosctl takes the newest state of each key in any of the directories. A write that one of the nodes had accepted
counts as done. The cluster gets a new name, so that it refuses a node that still runs on a disk of the old
cluster. Move that data directory away and start the node without it.

If no directory has all of an object, its keys keep the elements that have survived. paxosctl lists these keys before
it asks for confirmation.

The new cluster has 1, 3 or 5 nodes, also if the old one had more: `paxosctl cluster add` lets it grow again.

paxosctl only reads the given directories. Exit codes: 0 done, 1 done, but some data is incomplete, 2 nothing done.)";

struct Order {
  std::vector<std::string> from;
  std::string to;
  std::string cluster;
  std::vector<uint32_t> nodes;
  bool yes = false;
};

absl::StatusOr<std::vector<DataIdentity>> WhoseData(System& system, const Order& order) {
  std::vector<DataIdentity> sources;
  for (const std::string& folder : order.from) {
    ASSIGN_OR_RETURN(DataIdentity one, ReadDataIdentity(system, folder));
    sources.push_back(std::move(one));
  }
  if (order.cluster == sources[0].cluster) {
    return absl::InvalidArgumentError("--cluster: '" + order.cluster +
                                      "' is the old cluster's name; choose a new one, so that "
                                      "nodes of the old cluster cannot join the new one");
  }
  return sources;
}

std::vector<Configuration> LastMembersOfAll(const Placement& placement,
                                            const std::vector<CopiesOfShard>& shards) {
  std::vector<Configuration> lasts;
  for (uint32_t i = 0; i < shards.size(); ++i)
    lasts.push_back(LastMembers(shards[i], placement.InitialMembersOf(ShardId(i))));
  return lasts;
}

// Returns the nodes that are members of some shard and whose data is complete. Two data directories
// of the same node count once.
std::set<NodeId> WholeNodes(const std::vector<DataIdentity>& sources,
                            const std::vector<CopiesOfShard>& shards,
                            const std::vector<Configuration>& lasts) {
  std::set<NodeId> nodes;
  for (size_t source = 0; source < sources.size(); ++source) {
    size_t held = 0, whole = 0;
    for (size_t i = 0; i < shards.size(); ++i) {
      for (const SlotGroup& group : lasts[i].AllGroups()) {
        if (!group.Has(sources[source].node)) continue;
        ++held;
        if (shards[i][source]->IsWholeFor(group)) ++whole;
      }
    }
    if (held > 0 && whole == held) nodes.insert(sources[source].node);
  }
  return nodes;
}

// Returns the number of different nodes among `sources` that are in one of `groups`.
size_t CountMembers(const std::vector<DataIdentity>& sources,
                    const std::set<std::vector<NodeId>>& groups) {
  std::set<NodeId> nodes;
  for (const DataIdentity& source : sources) {
    const auto has_it = [&](const auto& group) {
      return std::ranges::count(group, source.node) > 0;
    };
    if (std::ranges::any_of(groups, has_it) || PLANTED_BUG(kRecoverBlamesIdleNode))
      nodes.insert(source.node);
  }
  return nodes.size();
}

// Prints what is in none of the data directories, and returns the number of objects concerned.
absl::StatusOr<uint64_t> ListLosses(System& system, const std::vector<CopiesOfShard>& shards) {
  uint64_t broken = 0;
  const auto list = [&](const NewestObject& object) {
    if (object.incomplete || object.unreadable) ++broken;
    for (const std::string& line : DescribeLosses(object)) Print(system, "%s\n", line);
    return absl::OkStatus();
  };
  for (const CopiesOfShard& copies : shards) RETURN_IF_ERROR(ForEachNewest(copies, list));
  ASSIGN_OR_RETURN(const std::optional<NewestObject> declarations, NewestDeclarations(shards));
  if (declarations.has_value()) RETURN_IF_ERROR(list(*declarations));
  return broken;
}

// Prints what may be lost, and returns whether the operator agrees to continue.
bool Agrees(System& system, const Order& order, const std::vector<DataIdentity>& sources,
            size_t members, size_t whole, uint64_t broken) {
  Print(system,
        "cluster '%s' had %u replicas of each key; the directories hold the complete data of %u of "
        "them\n",
        sources[0].cluster, members, whole);
  if (broken > 0)
    Print(system, "%u objects are partly or completely lost: no directory has a complete copy.\n",
          broken);
  if (2 * whole <= members) {
    Print(system,
          "Writes that only the other replicas acknowledged are lost permanently: the last writes "
          "before these nodes went down or were cut off.\n");
  } else if (broken == 0) {
    Print(system, "No acknowledged write is lost, unless one of the directories is an old copy.\n");
  }
  return order.yes || SomebodyAgrees(system);
}

absl::Status CheckOrder(System& system, const Order& order) {
  if (order.cluster.empty()) return absl::InvalidArgumentError("--cluster: is empty");
  const std::set<uint32_t> nodes(order.nodes.begin(), order.nodes.end());
  const size_t count = order.nodes.size();
  if (nodes.size() != count || nodes.contains(0) ||
      (count != 0 && count != 1 && count != 3 && count != 5)) {
    return absl::InvalidArgumentError("--nodes: a cluster has 1, 3 or 5 nodes, with ids from 1");
  }
  FileSystem& files = system.files();
  if (const absl::StatusOr<FileInfo> info = files.Stat(order.to); info.ok()) {
    const absl::StatusOr<std::vector<std::string>> names = files.List(order.to);
    if (info->is_directory) RETURN_IF_ERROR(names.status());
    if (!info->is_directory || !names->empty())
      return absl::InvalidArgumentError("--to: " + order.to + " already exists and is not empty");
  }
  const std::string to = files.Canonical(order.to) + "/";
  for (const std::string& folder : order.from) {
    const std::string from = files.Canonical(folder);
    if (to.starts_with(from.ends_with('/') ? from : from + "/")) {
      return absl::InvalidArgumentError("--to: " + order.to + " is in " + folder +
                                        ", which is a read-only source");
    }
  }
  return absl::OkStatus();
}

absl::StatusOr<int> Recover(System& system, const Order& order) {
  RETURN_IF_ERROR(CheckOrder(system, order));
  ASSIGN_OR_RETURN(const std::vector<DataIdentity> sources, WhoseData(system, order));
  ASSIGN_OR_RETURN(const std::vector<CopiesOfShard> shards, OpenCopies(system, order.from));
  const std::vector<Configuration> lasts = LastMembersOfAll(sources[0].MakePlacement(), shards);
  const std::set<NodeId> whole = WholeNodes(sources, shards, lasts);
  std::set<std::vector<NodeId>> groups;
  for (const Configuration& one : lasts) {
    for (const SlotGroup& group : one.AllGroups()) groups.insert(group.nodes);
  }
  const auto count_whole = [&whole](const std::vector<NodeId>& nodes) {
    return std::ranges::count_if(nodes, [&](NodeId node) { return whole.contains(node); });
  };
  // The group with the smallest share of complete replicas determines what may be lost.
  const std::vector<NodeId> last = std::ranges::min(
      groups, {}, [&](const auto& nodes) { return 2 * count_whole(nodes) - std::ssize(nodes); });
  if (order.nodes.empty() && last.size() % 2 == 0) {
    return absl::InvalidArgumentError(
        "--nodes: is required; the old cluster had four nodes, and a new one has 3 or 5");
  }
  if (order.nodes.empty() && !lasts.front().groups.empty() && groups.size() > 1) {
    return absl::InvalidArgumentError(
        "--nodes: is required; the slots were on different nodes, and a new cluster has 3 or 5");
  }
  DataIdentity identity = sources[0];
  identity.cluster = order.cluster;
  identity.members = order.nodes.empty() ? last : std::vector<NodeId>();
  for (const uint32_t node : order.nodes) identity.members.emplace_back(node);
  std::ranges::sort(identity.members);
  identity.zoned = false;
  ASSIGN_OR_RETURN(const uint64_t broken, ListLosses(system, shards));
  if (!Agrees(system, order, sources, last.size(), static_cast<size_t>(count_whole(last)), broken))
    return absl::CancelledError("nothing has been done");
  ASSIGN_OR_RETURN(const NewClusterReport report,
                   MakeNewCluster(system, shards, identity, order.to));
  Print(system, "%u objects; %u writes with an unknown outcome were treated as chosen\n",
        report.objects, report.finished);
  for (const NodeId node : identity.members) {
    Print(system, "%s/node-%u: the data_dir of node %u\n", order.to, node.value(), node.value());
  }
  Print(system, "Now set in all configuration files: cluster: \"%s\"\n", order.cluster);
  if (std::ranges::any_of(lasts, &Configuration::changed) || sources[0].zoned)
    Print(system, "The files must list exactly these nodes, and no `initial_members`.\n");
  const bool all_there =
      broken == 0 && !whole.empty() && whole.size() == CountMembers(sources, groups);
  DECISION(
      kWholeNode,
      "calls the recovery {}: nodes {} are whole, of {} members among the sources (groups: {})",
      all_there ? "complete" : "incomplete", whole, CountMembers(sources, groups), groups);
  return all_there ? kSound : kDamaged;
}

}  // namespace

void AddRecover(System& system, const CliCommand& paxosctl) {
  const auto order = std::make_shared<Order>();
  const CliCommand command =
      paxosctl.Add("recover", "Creates a new cluster from the remaining data of an old one");
  command.Texts("DATA_DIR", &order->from, "The data_dir of each node whose data still exists")
      .Required();
  command.Text("--to", &order->to, "Where to create the new data directories, one for each node")
      .Required();
  command.Text("--cluster", &order->cluster, "The name of the new cluster").Required();
  command.Numbers("--nodes", &order->nodes,
                  "The ids of its nodes: 1, 3 or 5 of them; default: those of the old cluster");
  command.Flag("--yes", &order->yes, "Do not ask for confirmation");
  command.Footer(kRecoverFooter);
  command.Runs([&system, order] { return ExitCode(system, Recover(system, *order)); });
}

}  // namespace paxosstore::admin
