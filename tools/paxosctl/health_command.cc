// paxosctl health: reports the state of a running cluster, and whether it can lose one more node.
#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/strings/str_format.h"
#include "core/base/status_macros.h"
#include "net/admin/cluster_health.h"
#include "net/admin/cluster_view.h"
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
  1 the cluster serves, but do not stop another node; or the disk of a node is full, two
    processes claim the id of one node, or two nodes have different values for a version of a key
  2 some slots are not served (it prints how many, and their nodes), some objects are not served
    (it names the first ones), no node could be asked, or the file cannot be read)";

std::vector<NodeHealth> AskAll(System& system, const NodeConfig& config) {
  std::vector<NodeHealth> nodes;
  for (const NodeConfig::Node& node : config.nodes) {
    nodes.push_back({node.id.value(), NodeInfo::Ask(system, node.host, node.resp_port)});
  }
  return nodes;
}

// Returns the reports of the running nodes without slots that `named` or a member knows.
std::vector<NodeInfo> AskNonMembers(const NodeConfig& named, const Survey& survey) {
  std::map<NodeId, NodeConfig::Node> nodes = survey.AskIdle();
  for (const NodeConfig::Node& node : named.nodes) {
    if (survey.Former().contains(node.id) && !survey.Members().contains(node.id))
      nodes.emplace(node.id, node);
  }
  std::vector<NodeInfo> reports;
  for (const auto& [id, node] : nodes) {
    const absl::StatusOr<NodeInfo> info = NodeInfo::Ask(survey.system(), node.host, node.resp_port);
    if (info.ok() && info->Text("cluster_name") == named.cluster) reports.push_back(*info);
  }
  return reports;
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
            "hide; see `paxosctl move-keys --help`.\n",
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
  std::optional<Survey> survey;
  ASSIGN_OR_RETURN(const NodeConfig named, ClusterNamedBy(system, source));
  const NodeConfig config = WithCurrentMembers(system, named, &survey);
  const std::vector<NodeInfo> non_members =
      survey.has_value() ? AskNonMembers(named, *survey) : std::vector<NodeInfo>();
  const ClusterHealth health =
      JudgeCluster(config.cluster, AskAll(system, config), survey, non_members);
  const std::vector<NodeHealth>& nodes = health.nodes;
  TextTable table({"node", "votes", "keys", "to restore", "in quarantine", "trouble"});
  bool restoring = false;
  for (const NodeHealth& node : nodes) {
    if (!node.info.ok()) {
      table.Add({std::to_string(node.id), "", "", "", "", node.trouble});
      continue;
    }
    restoring = restoring || node.ToRestore() > 0;
    table.Add({std::to_string(node.id), node.info->Text("voters"), node.info->Text("keys"),
               std::to_string(node.ToRestore()), Size(node.info->Number("quarantine_bytes")),
               node.trouble.empty() ? "-" : node.trouble});
  }
  Print(system, "%s", table.Text());
  PrintAwaitedPrograms(system, nodes);
  PrintPendingDeclarations(system, nodes);
  PrintFailedReloads(system, nodes);
  Print(system, "%s", health.findings);
  if (health.verdict == ClusterHealth::kDoesNotServe) {
    if (restoring)
      Print(system,
            "If several disks were lost, this will not end by itself: see paxosctl recover "
            "--help.\n");
  } else if (health.verdict == ClusterHealth::kServes) {
    Print(system, "The cluster serves. Take no other node down now%s.\n",
          restoring ? ": " + TimeLeft(system, config, nodes) : "");
  } else if (nodes.size() == 1) {
    Print(system, "The only node is healthy. Nothing is served while it is down.\n");
  } else if (nodes.size() == 2) {
    Print(system, "Both nodes are healthy. Nothing is served while one of them is down.\n");
  } else {
    Print(system, "The cluster is healthy: any one node may be taken down now.\n");
  }
  return static_cast<int>(health.verdict);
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
