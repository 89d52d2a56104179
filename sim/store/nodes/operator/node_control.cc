#include "sim/store/nodes/operator/node_control.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include "absl/strings/str_split.h"

namespace paxosstore::sim {

std::string WorkPath(const std::string& name) {
  return std::string(OperatorDesk::kWorkDirectory) + "/" + name;
}

ToolFiles ToolFilesOf(NodeCluster& cluster, NodeId node) {
  constexpr std::string_view kKept[] = {
      "cluster", "self", "data_dir", "nodes", "initial_members", "joins", "threads",
      "shards",  "resp", "peers",    "tls"};
  ToolFiles copy{cluster.computer(node).ReadTree(kConfigDirectory), {}};
  std::string& config = copy.files[kConfigFile];
  const std::vector<std::string> lines = absl::StrSplit(config, '\n', absl::SkipEmpty());
  config.clear();
  for (const std::string& line : lines) {
    const std::string field = line.substr(0, line.find_first_of(": "));
    (std::ranges::count(kKept, field) > 0 ? config : copy.settings) += line + "\n";
  }
  return copy;
}

NodeId DrawMember(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  std::vector<NodeId> members;
  for (const NodeId node : cluster.status().settled_members()) {
    if (cluster.serving(node)) members.push_back(node);
  }
  if (members.empty())
    members.assign(cluster.status().settled_members().begin(),
                   cluster.status().settled_members().end());
  return members[desk.Draw("operator's member").Below(members.size())];
}

OperatorDesk::Outcome RunHealth(OperatorDesk& desk) {
  return desk.Run(
      {{"health", WorkPath(kConfigFile)}, ToolFilesOf(desk.cluster(), DrawMember(desk)).files});
}

bool AwaitHealthy(OperatorDesk& desk, Duration timeout) {
  const Instant deadline = desk.cluster().now() + timeout;
  while (RunHealth(desk).code != 0) {
    if (desk.cluster().now() >= deadline) return false;
    desk.Sleep(Milliseconds(100));
  }
  return true;
}

void StopNode(OperatorDesk& desk, NodeId node) {
  Computer& computer = desk.cluster().computer(node);
  uint64_t starts = 0;
  desk.Act([&] {
    starts = computer.starts();
    if (computer.busy()) desk.cluster().Terminate(node);
  });
  desk.WaitUntil([&] { return !computer.busy() || computer.starts() != starts; },
                 ::paxsim::kForever);
}

void StartNode(OperatorDesk& desk, NodeId node) {
  desk.Act([&] { desk.cluster().Start(node); });
}

}  // namespace paxosstore::sim
