// paxosctl health: reports the state of a running cluster, and whether it can lose one more node.
#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/str_format.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "net/admin/cluster_view.h"
#include "net/admin/group_health.h"
#include "net/admin/node_info.h"
#include "net/node/config.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

constexpr char kHealthFooter[] = R"(
NODE is the configuration file of any node of the cluster, or the client address of a running node, as host:port.
  votes        the number of nodes whose votes count, as this node sees it
  to restore   objects that this node may have lost, whose elements it lacks, or that differed in its
               last comparison with another node. Until it is 0, they have fewer good copies than they should

Exit codes, for scripts that stop one node after another:
  0 every node is up and complete: it is safe to stop any one of them
  1 the cluster serves, but do not stop another node; or the disk of a node is full, or two
    processes claim the id of one node
  2 some slots are not served (it prints how many, and their nodes), no node could be asked,
    or the file cannot be read)";

constexpr int kMayTakeOneDown = 0, kServes = 1, kDoesNotServe = 2;

struct NodeHealth {
  uint32_t id = 0;
  absl::StatusOr<NodeInfo> info;

  uint64_t ToRestore() const {
    return info->Number("objects_recovering") + info->Number("objects_behind");
  }
};

std::vector<NodeHealth> AskAll(System& system, const NodeConfig& config) {
  std::vector<NodeHealth> nodes;
  for (const NodeConfig::Node& node : config.nodes) {
    nodes.push_back({node.id.value(), NodeInfo::Ask(system, node.host, node.resp_port)});
  }
  return nodes;
}

uint64_t NewestFormatInUse(const std::vector<NodeHealth>& nodes) {
  uint64_t format = 0;
  for (const NodeHealth& node : nodes) {
    if (node.info.ok()) format = std::max(format, node.info->Number("data_format"));
  }
  return format;
}

// Returns why the node is not healthy, or an empty string if it is.
std::string Trouble(const NodeConfig& config, const NodeHealth& node, const Holdings& holdings,
                    uint64_t format_in_use) {
  if (absl::IsUnauthenticated(node.info.status()))
    return "not asked: " + std::string(node.info.status().message());
  if (!node.info.ok()) return "down: " + std::string(node.info.status().message());
  const std::string cluster = node.info->Text("cluster_name");
  if (cluster != config.cluster) return "belongs to another cluster: '" + cluster + "'";
  if (node.info->Number("node_id") != node.id)
    return "down: node " + node.info->Text("node_id") + " answers at its address";
  // An old binary starts on an empty data directory even if it cannot read the format in use. The
  // other nodes send it nothing that it cannot read.
  if (node.info->Number("newest_data_format") < format_in_use)
    return "its version does not read data format " + std::to_string(format_in_use) +
           ": upgrade it";
  // A node with an empty disk reports nothing missing until it learns which shards it should hold.
  // It may have started after the survey, so its INFO is checked too. Older binaries do not report
  // shards_held.
  const bool tells = !node.info->Text("shards_held").empty();
  if (holdings.unknown > 0 || (tells && node.info->Number("shards_held") < holdings.due))
    return "has not received its slot assignment yet";
  const std::string awaited = node.info->Text("awaited_nodes");
  if (!awaited.empty()) return "cannot vote until it has heard from node " + awaited;
  if (node.info->Number("quorum_reachable") == 0)
    return "cannot reach a quorum for some or all slots";
  if (node.info->Number("disk_full") > 0) return "its disk is full: it accepts no more data";
  if (node.info->Number("shards_stalled") > 0)
    return "its disk is too slow: its votes are late or missing";
  if (node.ToRestore() > 0) return std::to_string(node.ToRestore()) + " objects to restore";
  if (node.info->Number("shards_incomplete") > 0) return "is checking for missing objects";
  return {};
}

// Estimates the remaining recovery time from the progress that the nodes make in one second.
std::string TimeLeft(System& system, const NodeConfig& config,
                     const std::vector<NodeHealth>& before) {
  system.Sleep(Seconds(1));
  const std::vector<NodeHealth> now = AskAll(system, config);
  uint64_t seconds = 0;
  for (size_t i = 0; i < now.size(); ++i) {
    if (!now[i].info.ok() || !before[i].info.ok()) continue;
    const uint64_t left = now[i].ToRestore(), was = before[i].ToRestore();
    if (left == 0) continue;
    if (left >= was) return "the remaining time is not known yet";
    seconds = std::max(seconds, left / (was - left) + 1);
  }
  return "about " + std::to_string(seconds) + " s to go";
}

// Prints the nodes that wait for newer binaries on other nodes. This is normal during an upgrade.
void PrintAwaitedPrograms(System& system, const std::vector<NodeHealth>& nodes) {
  for (const NodeHealth& node : nodes) {
    if (!node.info.ok()) continue;
    const std::string awaited = node.info->Text("newest_data_format_awaits");
    // A node of a new cluster does not know the versions of the others before it has heard from
    // them.
    if (awaited.empty() || !node.info->Text("awaited_nodes").empty()) continue;
    Print(system, "Node %u keeps data format %s until node %s runs a version that reads %s.\n",
          node.id, node.info->Text("data_format"), awaited, node.info->Text("newest_data_format"));
  }
}

// Prints the nodes whose setting single_objects is not in effect. This does not change the exit
// code, because a change of that setting is completed by restarting the remaining nodes.
void PrintPendingDeclarations(System& system, const std::vector<NodeHealth>& nodes) {
  for (const NodeHealth& node : nodes) {
    if (!node.info.ok()) continue;
    const std::string awaited = node.info->Text("single_objects_awaits");
    if (!awaited.empty()) {
      Print(system,
            "The single_objects of node %u take effect when node %s runs with the same ones.\n",
            node.id, awaited);
    } else if (node.info->Text("single_objects_state") == "refused") {
      Print(system,
            "The single_objects of node %u are refused. Its log names the key that they would "
            "hide.\n",
            node.id);
    }
  }
}

void PrintFailedReloads(System& system, const std::vector<NodeHealth>& nodes) {
  for (const NodeHealth& node : nodes) {
    if (node.info.ok() && node.info->Text("tls_last_reload") == "failed")
      Print(system,
            "Node %u has refused its new certificates, and would not start with them. Its log has "
            "the reason.\n",
            node.id);
  }
}

// Prints each node id that two processes claim. Returns true if there is one.
bool PrintDuplicates(System& system, const std::vector<NodeHealth>& nodes) {
  std::set<std::string> duplicates;
  for (const NodeHealth& node : nodes) {
    if (!node.info.ok()) continue;
    const std::string text = node.info->Text("duplicate_nodes");
    for (const absl::string_view one : absl::StrSplit(text, ',', absl::SkipEmpty()))
      duplicates.emplace(one);
  }
  for (const std::string& duplicate : duplicates) {
    Print(system, "Two processes claim to be node %s. Stop the one that was replaced.\n",
          absl::StrReplaceAll(duplicate, {{"=", ", with the peer addresses "}, {"/", " and "}}));
  }
  return !duplicates.empty();
}

// Returns whether every node can count on the votes of all replicas. Prints the nodes that cannot.
bool AllReachEachOther(System& system, const std::vector<NodeHealth>& nodes,
                       const std::map<NodeId, Holdings>& holdings, const GroupHealth& groups) {
  bool all = true;
  for (const NodeHealth& node : nodes) {
    const Holdings& its = holdings.at(NodeId(node.id));
    const auto told = groups.incomplete.find(NodeId(node.id));
    const GroupHealth::Votes votes =
        told != groups.incomplete.end()
            ? told->second
            : GroupHealth::Votes{node.info->Number("voters"), its.replicas};
    if (its.due == 0 || votes.counted >= votes.replicas) continue;
    Print(
        system,
        "Node %u can count on only %u of %u votes. Its log names the nodes that it cannot reach.\n",
        node.id, votes.counted, votes.replicas);
    all = false;
  }
  return all;
}

// Returns whether all groups are served. Prints the unserved groups and their numbers of slots.
bool AllGroupsServe(System& system, const GroupHealth& groups) {
  uint32_t unserved = 0;
  for (const auto& [nodes, slots] : groups.unserved) {
    Print(system, "Too few of the nodes %s can vote: %u slots are not served.\n", ListOf(nodes),
          slots);
    unserved += slots;
  }
  if (unserved > 0) Print(system, "The cluster does not serve %u of %u slots.\n", unserved, kSlots);
  DECISION_IF(unserved > 0, kWholeNode, "counts {} slots as not served", unserved);
  return MUTATE(kHealthJudgesNodes, unserved == 0, unserved < kSlots);
}

// Returns the cluster's name and its nodes from `source`, which is a file or the address of a node.
absl::StatusOr<NodeConfig> ClusterNamedBy(System& system, const std::string& source) {
  absl::StatusOr<NodeConfig> loaded = LoadConfig(system, source, std::nullopt);
  if (!absl::IsNotFound(loaded.status()) || source.find(':') == source.npos) return loaded;
  ASSIGN_OR_RETURN(const ClusterView view, ClusterView::At(system, source));
  NodeConfig config;
  config.cluster = view.cluster();
  for (const NodeId node : view.Known()) config.nodes.push_back(view.Where(node));
  return config;
}

absl::StatusOr<int> Health(System& system, const std::string& source) {
  std::map<NodeId, Holdings> holdings;
  std::optional<Survey> survey;
  ASSIGN_OR_RETURN(const NodeConfig named, ClusterNamedBy(system, source));
  const NodeConfig config = WithCurrentMembers(system, named, &holdings, &survey);
  const std::vector<NodeHealth> nodes = AskAll(system, config);
  TextTable table({"node", "votes", "keys", "to restore", "in quarantine", "trouble"});
  const uint64_t format_in_use = NewestFormatInUse(nodes);
  size_t whole = 0;
  std::set<NodeId> reach_all;
  bool restoring = false;
  for (const NodeHealth& node : nodes) {
    const std::string trouble = Trouble(config, node, holdings[NodeId(node.id)], format_in_use);
    DECISION(kWholeNode, "judges node {}: {}", node.id, trouble.empty() ? "healthy" : trouble);
    if (trouble.empty()) ++whole;
    if (!node.info.ok()) {
      table.Add({std::to_string(node.id), "", "", "", "", trouble});
      continue;
    }
    restoring = restoring || node.ToRestore() > 0;
    const bool is_it = node.info->Text("cluster_name") == config.cluster &&
                       node.info->Number("node_id") == node.id;
    if (is_it && node.info->Number("quorum_reachable") > 0) reach_all.emplace(node.id);
    table.Add({std::to_string(node.id), node.info->Text("voters"), node.info->Text("keys"),
               std::to_string(node.ToRestore()), Size(node.info->Number("quarantine_bytes")),
               trouble.empty() ? "-" : trouble});
  }
  Print(system, "%s", table.Text());
  if (std::ranges::none_of(nodes, [](const NodeHealth& node) { return node.info.ok(); })) {
    Print(system, "No node could be asked, so the state of the cluster is unknown.\n");
    return kDoesNotServe;
  }
  PrintAwaitedPrograms(system, nodes);
  PrintPendingDeclarations(system, nodes);
  PrintFailedReloads(system, nodes);
  const bool has_duplicates = !PLANTED_BUG(kHealthOmitsTwin) && PrintDuplicates(system, nodes);
  if (!survey.has_value() && reach_all.empty()) {
    Print(system, "The cluster does not serve: no node reaches a quorum for all slots.\n");
    return kDoesNotServe;
  }
  const GroupHealth groups = survey.has_value() ? JudgeGroups(*survey, reach_all) : GroupHealth();
  if (!AllGroupsServe(system, groups)) {
    if (restoring)
      Print(system,
            "If several disks were lost, this will not end by itself: see paxosctl recover "
            "--help.\n");
    return kDoesNotServe;
  }
  bool may_lose_one = !has_duplicates && whole == nodes.size() &&
                      AllReachEachOther(system, nodes, holdings, groups);
  if (PLANTED_BUG(kHealthContentWithMajority)) may_lose_one = 2 * whole > nodes.size();
  if (PLANTED_BUG(kHealthIgnoresRecovery))
    may_lose_one = std::ranges::all_of(nodes, [](const auto& node) { return node.info.ok(); });
  DECISION(kWholeNode, "says that {} node may be stopped: {} of {} are healthy (duplicate ids: {})",
           may_lose_one ? "one" : "no", whole, nodes.size(), has_duplicates);
  if (may_lose_one && nodes.size() == 1) {
    Print(system, "The only node is healthy. Nothing is served while it is down.\n");
    return kMayTakeOneDown;
  }
  if (may_lose_one) {
    Print(system, "The cluster is healthy: any one node may be taken down now.\n");
    return kMayTakeOneDown;
  }
  Print(system, "The cluster serves. Take no other node down now%s.\n",
        restoring ? ": " + TimeLeft(system, config, nodes) : "");
  return kServes;
}

}  // namespace

void AddHealth(System& system, const CliCommand& paxosctl) {
  const auto source = std::make_shared<std::string>();
  const CliCommand command = paxosctl.Add(
      "health", "Shows the health of a running cluster, and whether it is safe to stop a node now");
  command.Text("NODE", source.get(), "The configuration file or the client address of any node")
      .Required();
  command.Footer(kHealthFooter);
  command.Runs([&system, source] { return ExitCode(system, Health(system, *source)); });
}

}  // namespace paxosstore::admin
