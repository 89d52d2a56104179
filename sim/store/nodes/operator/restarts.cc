#include "sim/store/nodes/operator/restarts.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "sim/store/clients/oracle_names.h"
#include "sim/store/nodes/operator/key_batch.h"
#include "sim/store/nodes/operator/node_requests.h"
#include "sim/store/nodes/operator/operator_desk.h"
#include "sim/store/nodes/operator/procedure_steps.h"
#include "sim/store/nodes/operator/readiness_probes.h"
#include "sim/store/nodes/operator/slot_holders.h"

namespace paxosstore::sim {
namespace {

// Calls `restart`, which must stop `node` and start it again, while a write is sent to that node.
// Fails the run if, without any fault, the write gets no reply but takes effect. REQUIRES: a fiber
// of the desk.
void RestartDuringWrite(OperatorDesk& desk, NodeId node, absl::FunctionRef<void()> restart) {
  NodeCluster& cluster = desk.cluster();
  const Instant start = cluster.now();
  const Duration drain_max = cluster.options().server.drain_max;
  const bool has_time_to_drain = drain_max == Duration() || drain_max >= Seconds(2);
  if (!has_time_to_drain || !cluster.status().FaultFreeSince(start) ||
      !cluster.status().IsSettledMember(node))
    return restart();
  const std::string key = "op:drain:" + std::to_string(start.ns);
  const auto ask = [&](const char* command, Duration timeout) {
    return Ask(desk, cluster.status().AddressOf(node), {{command, key}}, timeout);
  };
  // The first write shows how long the second one will take.
  const std::vector<model::Reply> first = ask("INCR", Milliseconds(500));
  if (first.empty() || first[0].kind == model::Reply::Kind::kError) return restart();
  const Duration latency = cluster.now() - start;
  std::optional<bool> was_answered;
  const std::unique_ptr<Thread> writer =
      desk.system().StartThread([&] { was_answered = !ask("INCR", Seconds(15)).empty(); });
  desk.Sleep(desk.Draw("operator's stop during a write").Between(latency / 4, latency));
  restart();
  // A fiber that is blocked in the thread's destructor could not be unwound.
  desk.WaitUntil([&] { return was_answered.has_value(); }, paxsim::kForever);
  if (*was_answered || !cluster.status().FaultFreeSince(start)) return;
  const std::vector<model::Reply> value = ask("GET", Milliseconds(500));
  if (value.empty() || value[0].text != "2") return;
  cluster.judge().Fail(resp::kPlannedStopName,
                       "node " + ToString(node) +
                           " stopped after SIGTERM without a reply to INCR " + key +
                           ", which has taken effect");
}

// For each node: how often its machine has started, and whether a process runs.
using NodeLives = std::map<NodeId, std::pair<uint64_t, bool>>;

NodeLives LivesOfNodes(NodeCluster& cluster) {
  NodeLives lives;
  for (const NodeId node : cluster.nodes())
    lives[node] = {cluster.computer(node).starts(), cluster.computer(node).busy()};
  return lives;
}

bool ToleratesAStop(NodeCluster& cluster) { return cluster.status().settled_members().size() >= 3; }

// Runs `paxosctl health`, which must not exit with 0 if a member has been down all the time.
OperatorDesk::Outcome RunJudgedHealth(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  const NodeLives before = LivesOfNodes(cluster);
  OperatorDesk::Outcome health = RunHealth(desk);
  const NodeLives after = LivesOfNodes(cluster);
  cluster.tally(kHealthIsTrueName).Judged();
  for (const NodeId node : cluster.status().settled_members()) {
    if (health.code != 0 || before.at(node).second || before.at(node) != after.at(node)) continue;
    cluster.judge().Fail(
        kHealthIsTrueName,
        "node " + ToString(node) + " is down, but `health` ends with " + Describe(health));
  }
  return health;
}

bool SaysItMayStop(OperatorDesk& desk, NodeId node) {
  const std::string address = desk.cluster().addresses().AddressOf(node);
  return !address.empty() &&
         HttpGet(desk, {address, kMetricsPort}, "/stopz").starts_with("HTTP/1.1 200");
}

// Waits until new keys can be written in all parts of the slots. A partition or a slow disk may
// delay that, but only the end of another process excuses a failure after the faults.
void RequireService(OperatorDesk& desk, NodeId stopped, NodeLives lives) {
  constexpr Duration kServesWithin = Seconds(20);
  NodeCluster& cluster = desk.cluster();
  lives.erase(stopped);
  for (const Instant start = cluster.now();; desk.Sleep(Milliseconds(100))) {
    const bool is_last = desk.HealedFor(kServesWithin, start);
    if (KeyBatch::Write(desk, 28).complete()) return;
    NodeLives now = LivesOfNodes(cluster);
    now.erase(stopped);
    if (now != lives) return;
    if (!is_last) continue;
    return cluster.judge().Fail(kHealthIsTrueName, "a health check succeeded, but without node " +
                                                       ToString(stopped) +
                                                       " some slots are not served");
  }
}

// Waits briefly until the node that has just started serves, and the others count on it again.
void AwaitReturn(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  if (!cluster.status().IsSettledMember(node)) return;
  desk.WaitUntil([&] { return cluster.serving(node); }, Seconds(2));
  // A node that is not back when the planned operation ends is a fault in the eyes of clients.
  if (!AwaitHealthy(desk, Seconds(2))) cluster.status().Disturb();
}

void StopAndStart(OperatorDesk& desk, NodeId node) {
  const PlannedOperation planned(desk.cluster());
  RestartDuringWrite(desk, node, [&] {
    ProbeReadinessMeanwhile(desk, node);
    StopNode(desk, node);
    desk.Sleep(desk.Draw("operator's pause").Between({}, Milliseconds(200)));
    StartNode(desk, node);
    ProbeReadinessMeanwhile(desk, node);
    AwaitReturn(desk, node);
  });
}

// Restarts those of `nodes` that run, after calling `prepare` for each. Returns false if it has
// stopped early.
bool RollThrough(OperatorDesk& desk, const std::vector<NodeId>& nodes,
                 absl::FunctionRef<void(NodeId)> prepare) {
  constexpr Duration kGoesOnFor = Seconds(3);
  for (const NodeId node : nodes) {
    const auto runs = [&] { return desk.cluster().computer(node).busy(); };
    do {
      if (desk.HealedFor(kGoesOnFor)) return false;
    } while (runs() && !AwaitHealthy(desk, Seconds(1)));
    prepare(node);
    if (runs()) StopAndStart(desk, node);
  }
  return true;
}

// While a member runs an old version, `node` must keep that version's data format, and refuse the
// databases that need a newer one.
void RequireOldFormat(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  const std::string format = AskFields(desk, node, {"INFO", "server"})["data_format"];
  const std::vector<model::Reply> replies =
      Ask(desk, cluster.status().AddressOf(node),
          {CommandWords{"SELECT", "9"}, {"SET", "op:upgrade", "1"}});
  if (std::stoul("0" + format) > cluster.world().old_data_format ||
      (replies.size() == 2 && replies[1] == model::Reply::Ok())) {
    cluster.judge().Fail(
        kCommandsDoWhatTheySayName,
        "node " + ToString(node) + " uses a newer data format than another member can read");
  }
}

absl::Status CheckNewestFormat(OperatorDesk& desk) {
  for (const NodeId node : desk.cluster().status().settled_members()) {
    std::map<std::string, std::string> info = AskFields(desk, node, {"INFO", "server"});
    if (info["data_format"].empty() || info["data_format"] != info["newest_data_format"])
      return absl::UnavailableError("node " + ToString(node) + " has '" + info["data_format"] +
                                    "'");
  }
  return absl::OkStatus();
}

}  // namespace

void CheckHealth(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  const Instant start = cluster.now();
  if (RunJudgedHealth(desk).code != 0) return;
  // The exit code 1 is possible without a fault, while a node catches up with the clients' writes.
  const OperatorDesk::Outcome again = RunJudgedHealth(desk);
  if (MustSucceed(cluster, NothingHinders(cluster, start)) && again.code != 0 && again.code != 1)
    cluster.judge().Fail(kCommandsSucceedName, "`health` ends with " + Describe(again));
}

void StopAnyNode(OperatorDesk& desk, NodeId node, Duration timeout) {
  NodeCluster& cluster = desk.cluster();
  if (!ToleratesAStop(cluster) || !cluster.status().IsSettledMember(node)) return;
  const bool asks_node = desk.Draw("operator's health check").Below(2) == 1;
  NodeLives lives;
  for (const Instant deadline = cluster.now() + timeout;; desk.Sleep(Milliseconds(20))) {
    lives = LivesOfNodes(cluster);
    if ((asks_node && SaysItMayStop(desk, node)) || RunJudgedHealth(desk).code == 0) break;
    if (cluster.now() >= deadline) return;
  }
  const PlannedOperation planned(cluster);
  Computer::Command command = DisableNode(cluster, node);
  if (desk.Draw("operator's way to stop").Below(4) == 3) {
    cluster.status().Disturb();
    desk.Act([&] { cluster.KillProcess(node); });
  } else {
    StopNode(desk, node);
  }
  RequireService(desk, node, std::move(lives));
  RunJudgedHealth(desk);
  EnableNode(desk, node, std::move(command));
  AwaitReturn(desk, node);
}

void StopMajority(OperatorDesk& desk) {
  constexpr Duration kNoticedWithin = Seconds(20);
  NodeCluster& cluster = desk.cluster();
  const std::optional<SlotHolders> holders = AskSlotHolders(desk);
  if (!holders.has_value()) return;
  RandomStream random = desk.Draw("operator's outage");
  const auto slot = static_cast<uint32_t>(random.Below(kSlots));
  std::vector<NodeId> victims = holders->HoldersOf(slot);
  for (size_t spared = (victims.size() - 1) / 2; spared > 0; --spared)
    victims.erase(victims.begin() + static_cast<ptrdiff_t>(random.Below(victims.size())));
  const PlannedOperation planned(cluster);
  cluster.status().Disturb();
  std::map<NodeId, Computer::Command> commands;
  desk.Act([&] {
    for (const NodeId node : victims) {
      commands[node] = DisableNode(cluster, node);
      cluster.KillProcess(node);
    }
  });
  // The other nodes count on the votes of the victims until they notice the loss.
  for (const Instant start = cluster.now();; desk.Sleep(Milliseconds(100))) {
    const bool is_last = desk.HealedFor(kNoticedWithin, start);
    const OperatorDesk::Outcome health = RunJudgedHealth(desk);
    if (health.code == 2) break;
    if (!is_last) continue;
    return cluster.judge().Fail(kHealthIsTrueName,
                                "a majority of the replicas of slot " + std::to_string(slot) +
                                    " is down, but `health` ends with " + Describe(health));
  }
  for (const NodeId node : holders->HoldersOf(slot)) {
    if (!commands.contains(node)) RequireNotReady(desk, node);
  }
  for (auto& [node, command] : commands) EnableNode(desk, node, std::move(command));
  AwaitHealthy(desk, Seconds(2));
}

void RestartNode(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  if (!cluster.computer(node).busy()) return;
  if (!ToleratesAStop(cluster) || !AwaitHealthy(desk, Milliseconds(500)))
    cluster.status().Disturb();
  StopAndStart(desk, node);
}

bool RestartAll(OperatorDesk& desk) {
  return ToleratesAStop(desk.cluster()) && RollThrough(desk, desk.cluster().nodes(), [](NodeId) {});
}

void UpgradeAll(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  const auto is_old = [&](NodeId one) { return PlaysOldVersion(cluster, one); };
  if (!ToleratesAStop(cluster) || std::ranges::none_of(cluster.status().settled_members(), is_old))
    return;
  RequireOldFormat(desk, node);
  const auto roll_back = [&](NodeId one) {
    cluster.InstallNode(one, {kPlayDataFormat, std::to_string(cluster.world().old_data_format)});
  };
  if (cluster.status().IsSettledMember(node) && !is_old(node) &&
      !RollThrough(desk, {node}, roll_back))
    return;
  std::vector<NodeId> nodes = cluster.nodes();
  std::erase_if(nodes, [&](NodeId one) { return !is_old(one); });
  const PlannedOperation planned(cluster);
  if (RollThrough(desk, nodes, [&](NodeId one) { cluster.InstallNode(one); }))
    Insist(desk, "get the newest data format", [&] { return CheckNewestFormat(desk); });
}

void ChangeSecret(OperatorDesk& desk) {
  const std::string new_key = "the second secret of one simulated cluster\n";
  NodeCluster& cluster = desk.cluster();
  if (!ToleratesAStop(cluster)) return;
  const auto files_of = [&](NodeId node) {
    return cluster.computer(node).ReadTree(kConfigDirectory);
  };
  const std::string old_key = files_of(DrawMember(desk))[kSecretFile];
  if (old_key.ends_with(new_key)) return;
  for (const std::string& keys : {old_key + new_key, new_key}) {
    for (const NodeId node : cluster.nodes()) {
      if (files_of(node).contains(kSecretFile))
        cluster.computer(node).WriteTree(kConfigDirectory, {{kSecretFile, keys}});
    }
    if (!RollThrough(desk, cluster.nodes(), [](NodeId) {})) return;
  }
}

}  // namespace paxosstore::sim
