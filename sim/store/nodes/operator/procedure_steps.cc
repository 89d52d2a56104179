#include "sim/store/nodes/operator/procedure_steps.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "absl/strings/str_split.h"
#include "sim/store/nodes/node_replicas.h"
#include "sim/store/oracles/fault_free.h"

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
  const Endpoint member = desk.cluster().status().AddressOf(DrawMember(desk));
  if (desk.Draw("operator's form of an address").Below(8) != 7) return ToString(member);
  return "[" + member.address + "]:" + std::to_string(member.port);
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
    if (invocation.arguments[0] == "backup" && outcome.code == 2 && !outcome.files.empty()) {
      desk.cluster().judge().Fail(kCommandsDoWhatTheySayName,
                                  "a failed `backup` leaves " + outcome.files.begin()->first);
    }
    if (outcome.errors.empty() && outcome.output.empty()) {
      desk.cluster().judge().Fail(kCommandsDoWhatTheySayName,
                                  "`" + invocation.arguments[0] + "` fails without a message");
    }
  }
  return whole;
}

std::string WithDamage(OperatorDesk& desk, std::string bytes) {
  RandomStream random = desk.Draw("operator's damaged file");
  // Headers and trailers are short, so the ends of the file are preferred.
  size_t at =
      random.Below(random.Below(2) == 0 ? bytes.size() : std::min<size_t>(bytes.size(), 26));
  if (random.Below(2) == 0) at = bytes.size() - 1 - at;
  const uint64_t way = random.Below(5);
  if (way == 0) return bytes + "x";
  if (way == 1) return bytes.substr(0, at);
  bytes[at] = bytes[at] == 'x' ? 'y' : 'x';
  return bytes;
}

void RequireRefusal(OperatorDesk& desk, const OperatorDesk::Invocation& invocation,
                    const std::string& flaw) {
  const OperatorDesk::Outcome outcome = desk.Run(invocation);
  desk.cluster().tally(kCommandsDoWhatTheySayName).Judged();
  if (outcome.code == 2 && outcome.files == invocation.files) return;
  desk.cluster().judge().Fail(kCommandsDoWhatTheySayName,
                              "`" + invocation.arguments[0] + "` accepts " + flaw +
                                  ", or changes files: " + Describe(outcome));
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
  NodeCluster& cluster = desk.cluster();
  const auto recovering = [&cluster] {
    std::set<std::tuple<NodeId, ShardId, Generation>> found;
    ObservedCluster& replicas = cluster.replicas();
    for (const ShardId shard : replicas.shards()) {
      for (const NodeId node : replicas.MembersOf(shard)) {
        const ObservedReplica& replica = replicas.replica(node, shard);
        if (cluster.status().IsSettledMember(node) && replica.shard() != nullptr &&
            !HasAllVotes(replica))
          found.emplace(node, shard, replica.generations().own);
      }
    }
    return found;
  };
  const auto before = recovering();
  const OperatorDesk::Outcome health =
      desk.Run({{"health", WorkPath(kConfigFile)}, ToolFilesOf(cluster, DrawMember(desk)).files});
  for (const char* problem : {"down: ", "can count on only", "not served", "Two processes"}) {
    if (health.code == 0 && health.output.find(problem) != std::string::npos)
      cluster.judge().Fail(kHealthIsTrueName,
                           "`health` names a problem, but ends with " + Describe(health));
  }
  for (const auto& replica : recovering()) {
    if (health.code != 0 || !before.contains(replica) || cluster.world().nodes == 1) continue;
    cluster.judge().Fail(kHealthIsTrueName, "node " + ToString(std::get<NodeId>(replica)) +
                                                " has lost votes, but `health` ends with " +
                                                Describe(health));
  }
  return health;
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
