#include "sim/store/nodes/operator/procedure_steps.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/str_split.h"

namespace paxosstore::sim {

bool Insist(OperatorDesk& desk, const std::string& goal,
            absl::FunctionRef<absl::Status()> attempt) {
  constexpr Duration kPatience = Seconds(60);
  desk.cluster().tally(kProceduresEndName).Judged();
  for (const Instant start = desk.cluster().now();; desk.Sleep(Milliseconds(100))) {
    const bool is_last = desk.HealedFor(kPatience, start);
    const absl::Status status = attempt();
    if (status.ok()) return true;
    if (!is_last) continue;
    desk.cluster().judge().Fail(kProceduresEndName,
                                "the operator cannot " + goal + " within " + ToString(kPatience) +
                                    " without faults: " + std::string(status.message()));
    return false;
  }
}

absl::Status StatusOf(const ProcessEnd& end) {
  return end.code == 0 ? absl::OkStatus() : absl::UnknownError(Describe(end));
}

bool InsistOnHealth(OperatorDesk& desk) {
  return Insist(desk, "get a healthy cluster", [&] { return StatusOf(RunHealth(desk)); });
}

std::string DrawMemberAddress(OperatorDesk& desk) {
  return ToString(desk.cluster().status().AddressOf(DrawMember(desk)));
}

std::vector<NodeId> AnsweringNodes(NodeCluster& cluster) {
  std::vector<NodeId> nodes = cluster.nodes();
  std::erase_if(nodes, [&](NodeId node) { return !cluster.serving(node) || cluster.paused(node); });
  return nodes;
}

Duration DrawFaultTime(OperatorDesk& desk) {
  RandomStream random = desk.Draw("operator's kill");
  const Duration most = Milliseconds(int64_t{5} << random.Below(8));
  return random.Between({}, most);
}

OperatorDesk::Outcome RunWithFault(OperatorDesk& desk, OperatorDesk::Invocation invocation,
                                   const OperatorDesk::Outcome& whole) {
  invocation.fault_after = desk.Draw("operator's kill").Between({}, whole.took);
  return desk.Run(invocation);
}

OperatorDesk::Outcome RunWithIoErrors(OperatorDesk& desk, OperatorDesk::Invocation invocation) {
  const OperatorDesk::Outcome whole = desk.Run(invocation);
  if (whole.code != 0) return whole;
  std::vector<size_t> used;
  for (size_t call = 0; call < kIoCalls; ++call) {
    if (whole.calls[call] > 0) used.push_back(call);
  }
  RandomStream random = desk.Draw("operator's input/output errors");
  for (uint64_t runs = random.Below(5); runs > 0 && !used.empty(); --runs) {
    const size_t call = used[random.Below(used.size())];
    invocation.io_error = {static_cast<IoCall>(call), 1 + random.Below(whole.calls[call])};
    const OperatorDesk::Outcome outcome = desk.Run(invocation);
    if (outcome.code == 0) return outcome;
    if (outcome.errors.empty() && outcome.output.empty()) {
      desk.cluster().judge().Fail(kCommandsDoWhatTheySayName,
                                  "`" + invocation.arguments[0] + "` fails without a message");
    }
  }
  return whole;
}

bool NothingHinders(NodeCluster& cluster, Instant since) {
  return cluster.status().FaultFreeSince(since) && cluster.options().server.clients_max == 0;
}

bool MustSucceed(NodeCluster& cluster, bool is_undisturbed) {
  return cluster.tally(kCommandsSucceedName)
      .JudgedUnless(!is_undisturbed, "a fault or another operation may hinder the command");
}

bool PlaysOldVersion(NodeCluster& cluster, NodeId node) {
  return std::ranges::count(cluster.computer(node).command().arguments, kPlayDataFormat) > 0;
}

Computer::Command DisableNode(NodeCluster& cluster, NodeId node) {
  Computer::Command command = cluster.computer(node).command();
  cluster.computer(node).set_command({});
  return command;
}

void EnableNode(OperatorDesk& desk, NodeId node, Computer::Command command) {
  desk.cluster().computer(node).set_command(std::move(command));
  StartNode(desk, node);
}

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
  desk.WaitUntil([&] { return !computer.busy() || computer.starts() != starts; }, paxsim::kForever);
}

void StartNode(OperatorDesk& desk, NodeId node) {
  desk.Act([&] { desk.cluster().Start(node); });
}

}  // namespace paxosstore::sim
