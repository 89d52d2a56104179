#include "sim/store/nodes/operator/cluster_changes.h"

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_join.h"
#include "core/replica/shard.h"
#include "sim/store/nodes/node_replicas.h"
#include "sim/store/nodes/operator/data_folders.h"
#include "sim/store/nodes/operator/key_batch.h"
#include "sim/store/nodes/operator/machine_setup.h"
#include "sim/store/nodes/operator/procedure_steps.h"
#include "sim/store/nodes/operator/restarts.h"
#include "sim/store/nodes/operator/scrapes.h"
#include "sim/store/nodes/operator/slot_holders.h"

namespace paxosstore::sim {
namespace {

using HeldSlots = std::map<NodeId, SlotSet>;

// One command of `paxosctl cluster`, and what it promises.
struct ClusterChange {
  std::string verb;
  // The arguments of the paxosctl command that follow the address of a member.
  std::vector<std::string> arguments = {};
  std::set<NodeId> receivers = {};  // the nodes that get slots
  std::set<NodeId> leavers = {};    // the nodes that may lose all their slots
  std::set<NodeId> givers = {};     // the nodes that the command names or replaces
  bool must_be_accepted = false;    // whether a refusal of the dry run is wrong
  // Describes what is wrong with the slots of one shard afterwards, or returns an empty string.
  // `was_alone` tells that no other command can still take effect.
  std::function<std::string(HeldSlots, bool was_alone)> find_flaw;

  std::string Name() const {
    return "`cluster " + verb + " " + absl::StrJoin(arguments, " ") + "`";
  }
};

OperatorDesk::Invocation InvocationOf(OperatorDesk& desk, const ClusterChange& change,
                                      const std::vector<std::string>& flags = {}) {
  std::vector<std::string> words = {"cluster", change.verb, DrawMemberAddress(desk)};
  words.insert(words.end(), change.arguments.begin(), change.arguments.end());
  words.insert(words.end(), flags.begin(), flags.end());
  return {words};
}

bool PassesDryRun(OperatorDesk& desk, const ClusterChange& change) {
  constexpr int kRefused = 2;
  const Instant start = desk.cluster().now();
  OperatorDesk::Outcome outcome;
  Insist(desk, "plan " + change.Name(), [&] {
    outcome = desk.Run(InvocationOf(desk, change, {"--dry-run"}));
    return outcome.code == kRefused ? absl::OkStatus() : StatusOf(outcome);
  });
  if (change.must_be_accepted &&
      MustSucceed(desk.cluster(), NothingHinders(desk.cluster(), start)) &&
      outcome.code == kRefused)
    desk.cluster().judge().Fail(kCommandsSucceedName,
                                change.Name() + " ends with " + Describe(outcome));
  return outcome.code == 0;
}

// Runs both commands, the second one after a random delay, and blocks until both have ended. The
// first one is often suspended while it plans, so that it continues with an outdated view.
void RunTogether(OperatorDesk& desk, OperatorDesk::Invocation first,
                 const OperatorDesk::Invocation& second) {
  if (RandomStream random = desk.Draw("operator's suspension"); random.Below(3) != 0) {
    std::vector<std::string> dry_run = first.arguments;
    dry_run.emplace_back("--dry-run");
    first.suspend_after = random.Between({}, desk.Run({dry_run}).took * 5 / 4);
  }
  const Duration delay = DrawFaultTime(desk);
  bool has_ended = false;
  const std::unique_ptr<Thread> rival = desk.system().StartThread([&] {
    desk.Sleep(delay);
    desk.Run(second);
    has_ended = true;
  });
  desk.Run(first);
  // A fiber that is blocked in the thread's destructor could not be unwound.
  desk.WaitUntil([&has_ended] { return has_ended; }, paxsim::kForever);
}

// Cuts `node` off from its peers, but not from paxosctl, from the moment at which it learns of the
// newest configuration until a running command has set `outcome`.
void IsolateReceiver(OperatorDesk& desk, NodeId node,
                     const std::optional<OperatorDesk::Outcome>& outcome) {
  NodeCluster& cluster = desk.cluster();
  const ConfigurationId id = cluster.replicas().ConfigurationOf(ShardId());
  const uint64_t starts = cluster.computer(node).starts();
  const auto count_replicas = [&] {
    size_t replicas = 0;
    for (const SlotGroup& group : cluster.replicas().NewestOf(ShardId()).AllGroups())
      replicas += group.nodes.size() * group.slots.size();
    return replicas;
  };
  const size_t before = count_replicas();
  const auto is_transferring = [&] {
    const ObservedReplica& replica = cluster.replicas().replica(node, ShardId());
    if (replica.shard() == nullptr || cluster.computer(node).starts() != starts) return false;
    const Generations known = replica.generations();
    return known.configuration.id == id && known.taken_over < id;
  };
  const auto set_blocked = [&](bool blocked) {
    desk.Act([&] {
      for (const NodeId peer : cluster.nodes()) {
        if (peer != node) cluster.network().SetBlocked(peer, node, blocked);
      }
    });
  };
  desk.WaitUntil([&] { return outcome.has_value() || is_transferring(); }, paxsim::kForever);
  set_blocked(true);
  desk.WaitUntil([&] { return outcome.has_value(); }, paxsim::kForever);
  if ((outcome->code == 0 || count_replicas() < before) && is_transferring()) {
    cluster.judge().Fail(kCommandsDoWhatTheySayName,
                         "a change has not awaited the state transfer of node " + ToString(node));
  }
  // A replica uses a configuration only once it is durable.
  if (is_transferring() &&
      cluster.replicas().replica(node, ShardId()).shard()->configuration().id == id)
    ExportUnfinishedFolder(desk, node);
  set_blocked(false);
}

// Kills or isolates a receiver as soon as it has got slots, so that its state transfer cannot
// finish.
void RunWithDeadReceiver(OperatorDesk& desk, const ClusterChange& change) {
  NodeCluster& cluster = desk.cluster();
  const NodeId node = *change.receivers.begin();
  const auto newest = [&]() -> const Configuration& {
    return cluster.replicas().NewestOf(ShardId());
  };
  const auto count_slots = [&](size_t replicas_max) {
    uint32_t slots = 0;
    for (const SlotGroup& group : newest().AllGroups())
      slots += group.Has(node) && group.nodes.size() <= replicas_max ? group.slots.size() : 0;
    return slots;
  };
  const auto run = [&] { return desk.Run(InvocationOf(desk, change, {"--timeout", "1"})); };
  const uint32_t before = count_slots(5);
  std::optional<OperatorDesk::Outcome> outcome;
  const std::unique_ptr<Thread> mover = desk.system().StartThread([&] { outcome = run(); });
  while (count_slots(5) <= before) {
    const ConfigurationId seen = newest().id;
    desk.WaitUntil([&] { return outcome.has_value() || newest().id != seen; }, paxsim::kForever);
    if (outcome.has_value()) return;
  }
  cluster.status().Disturb();
  if (desk.Draw("operator's lost receiver").Below(2) == 0)
    return IsolateReceiver(desk, node, outcome);
  Computer::Command command = DisableNode(cluster, node);
  desk.Act([&] { cluster.KillProcess(node); });
  desk.WaitUntil([&] { return outcome.has_value(); }, paxsim::kForever);
  // A later run knows that the node may lack data only while the slots have an extra replica.
  if (outcome->code != 0 && change.receivers.size() <= 3 && count_slots(4) == count_slots(5))
    outcome = run();
  if (outcome->code == 0) {
    cluster.judge().Fail(kCommandsDoWhatTheySayName, change.Name() + " exited with 0, but node " +
                                                         ToString(node) +
                                                         " died before its state transfer");
  }
  RequireFailureInMetrics(desk, DrawMember(desk), node);
  EnableNode(desk, node, std::move(command));
}

// Half of the time, runs the command in a way that may leave its work unfinished, and returns true.
bool RunCarelessly(OperatorDesk& desk, const ClusterChange& change) {
  RandomStream random = desk.Draw("operator's carelessness");
  const uint64_t way = random.Below(6);
  if (way < 3) return false;
  if (way == 3) {
    const OperatorDesk::Invocation second = InvocationOf(desk, change, {"--timeout", "1"});
    RunTogether(desk, InvocationOf(desk, change, {"--timeout", "1"}), second);
    return true;
  }
  if (way == 4 && !change.receivers.empty()) {
    RunWithDeadReceiver(desk, change);
    return true;
  }
  for (uint64_t runs = 1 + random.Below(3); runs > 0; --runs) {
    OperatorDesk::Invocation invocation = InvocationOf(desk, change);
    invocation.fault_after = DrawFaultTime(desk);
    desk.Run(invocation);
  }
  desk.Run({{"cluster", "status", DrawMemberAddress(desk)}});
  return true;
}

// Follows the advice that paxosctl prints after the first change.
void ForbidBootstrap(NodeCluster& cluster) {
  for (const NodeId node : cluster.nodes()) {
    const std::string text = cluster.computer(node).ReadTree(kConfigDirectory)[kConfigFile];
    if (!text.empty() && text.find("joins:") == text.npos)
      cluster.computer(node).WriteTree(kConfigDirectory, {{kConfigFile, text + "joins: true\n"}});
  }
}

// Records the nodes that hold slots as the settled members.
void SettleMembers(NodeCluster& cluster, const SlotHolders& holders) {
  for (const NodeId node : cluster.nodes())
    cluster.status().SetSettled(node, !holders.Of(node).empty());
  if (holders.changed()) ForbidBootstrap(cluster);
}

// Runs the command until it exits with 0, and judges the result. `follows_rival` tells that another
// change was interrupted. Returns false if the run has failed.
bool CompleteChange(OperatorDesk& desk, const ClusterChange& change, bool follows_rival = false) {
  NodeCluster& cluster = desk.cluster();
  const Instant start = cluster.now();
  const bool was_healthy = RunHealth(desk).code == 0;
  const PlannedOperation planned(cluster);
  for (const NodeId node : change.leavers) cluster.status().SetSettled(node, false);
  bool was_alone = !follows_rival && !RunCarelessly(desk, change);
  const auto is_easy = [&] { return was_healthy && was_alone && NothingHinders(cluster, start); };
  const bool is_done = Insist(desk, "complete " + change.Name(), [&] {
    const OperatorDesk::Outcome outcome = desk.Run(InvocationOf(desk, change));
    if (MustSucceed(cluster, is_easy()) && outcome.code != 0)
      cluster.judge().Fail(kCommandsSucceedName, change.Name() + " ends with " + Describe(outcome));
    was_alone = was_alone && outcome.code == 0;
    return StatusOf(outcome);
  });
  const std::optional<SlotHolders> after =
      is_done ? AskSlotHolders(desk, change.receivers) : std::nullopt;
  if (!after.has_value()) return false;
  cluster.tally(kCommandsDoWhatTheySayName).Judged();
  const auto fail = [&](const std::string& flaw) {
    cluster.judge().Fail(kCommandsDoWhatTheySayName, change.Name() + " exited with 0, but " + flaw);
  };
  for (const SlotHolders::Shard& shard : after->shards) {
    if (const std::string flaw = change.find_flaw(shard.slots, was_alone); !flaw.empty())
      fail(flaw);
  }
  if (is_easy() && !after->transferring.empty())
    fail("node " + ToString(*after->transferring.begin()) + " has not finished its state transfer");
  SettleMembers(cluster, *after);
  return true;
}

// Returns true if the change was made.
bool MakeChange(OperatorDesk& desk, const ClusterChange& change) {
  if (!PassesDryRun(desk, change)) return false;
  const KeyBatch keys = KeyBatch::Write(desk);
  if (!CompleteChange(desk, change)) return false;
  const uint64_t stop = desk.Draw("operator's stop after a change").Below(4);
  if (stop == 3) StopAnyNode(desk, DrawMember(desk), Milliseconds(500));
  if (stop == 2) StopMajority(desk);
  keys.Verify(desk, kCommandsDoWhatTheySayName, "after " + change.Name());
  return true;
}

// Returns the slots as they are before a change, or nullopt if the cluster cannot change.
std::optional<SlotHolders> HoldersBeforeChange(OperatorDesk& desk) {
  if (desk.cluster().status().settled_members().size() < 3) return std::nullopt;
  return AskSlotHolders(desk);
}

// The next three return the command for a request, or nullopt if the request does not apply. They
// set up the machines of new nodes.
std::optional<ClusterChange> PrepareAddition(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  const bool has_zones = HasZones(cluster.world());
  if (cluster.status().IsSettledMember(node)) return std::nullopt;
  if (!has_zones && cluster.status().settled_members().size() >= 5) return std::nullopt;
  const std::optional<SlotHolders> before = HoldersBeforeChange(desk);
  if (!before.has_value() || before->removed.contains(node) || !JoinNode(desk, node))
    return std::nullopt;
  const auto find_flaw = [=](HeldSlots held, bool) -> std::string {
    if (has_zones ? !held[node].empty() : held[node] == SlotSet::All()) return "";
    return "the node holds the slots {" + ToString(held[node]) + "}";
  };
  return ClusterChange{.verb = "add",
                       .arguments = {ToString(cluster.status().AddressOf(node))},
                       .receivers = {node},
                       .must_be_accepted = !has_zones,
                       .find_flaw = find_flaw};
}

std::optional<ClusterChange> PrepareRemoval(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  const size_t members = cluster.status().settled_members().size();
  if (!cluster.status().IsSettledMember(node) || members <= 3) return std::nullopt;
  const auto find_flaw = [node](HeldSlots held, bool) -> std::string {
    return held[node].empty() ? "" : "the node holds the slots " + ToString(held[node]);
  };
  return ClusterChange{.verb = "remove",
                       .arguments = {ToString(node)},
                       .leavers = {node},
                       .givers = {node},
                       .must_be_accepted = !HasZones(cluster.world()),
                       .find_flaw = find_flaw};
}

std::optional<ClusterChange> PrepareMove(OperatorDesk& desk, SlotSet slots,
                                         const std::set<NodeId>& receivers) {
  NodeCluster& cluster = desk.cluster();
  if (!HasZones(cluster.world())) return std::nullopt;
  const std::optional<SlotHolders> before = HoldersBeforeChange(desk);
  if (!before.has_value()) return std::nullopt;
  ClusterChange change{.verb = "move-slots", .receivers = receivers, .find_flaw = nullptr};
  for (const NodeId node : receivers) {
    if (before->removed.contains(node) || !JoinNode(desk, node)) return std::nullopt;
    change.arguments.push_back(cluster.status().IsSettledMember(node)
                                   ? ToString(node)
                                   : ToString(cluster.status().AddressOf(node)));
  }
  // Three receivers replace all nodes. Fewer replace those of their zones.
  const auto is_replaced = [&cluster, receivers](NodeId node) {
    const auto shares_zone = [&](NodeId one) {
      return cluster.ZoneOf(one) == cluster.ZoneOf(node);
    };
    return !receivers.contains(node) &&
           (receivers.size() >= 3 || std::ranges::any_of(receivers, shares_zone));
  };
  for (const NodeId node : cluster.status().settled_members()) {
    if (is_replaced(node)) change.givers.insert(node);
    if (is_replaced(node) && (before->Of(node) - slots).empty()) change.leavers.insert(node);
  }
  // Clients and procedures need a settled member at all times, so one slot may have to stay.
  if (change.leavers == cluster.status().settled_members()) {
    const SlotSet stays = slots.First(1);
    slots = slots - stays;
    std::erase_if(change.leavers, [&](NodeId node) { return !(before->Of(node) & stays).empty(); });
  }
  if (slots.empty()) return std::nullopt;
  change.arguments.insert(change.arguments.end(), {"--slots", ToString(slots)});
  change.find_flaw = [=, &cluster](HeldSlots held, bool was_alone) -> std::string {
    for (const NodeId node : cluster.nodes()) {
      if ((receivers.contains(node) && !(slots - held[node]).empty()) ||
          (was_alone && !(held[node] - slots - before->Of(node)).empty()) ||
          (is_replaced(node) && !(slots & held[node]).empty()))
        return "node " + ToString(node) + " holds the slots {" + ToString(held[node]) + "}";
    }
    return "";
  };
  return change;
}

std::optional<ClusterChange> PrepareChange(OperatorDesk& desk, const ChangeRequest& request) {
  if (request.kind == ChangeRequest::Kind::kMoveSlots)
    return PrepareMove(desk, request.slots, request.nodes);
  const NodeId node = *request.nodes.begin();
  return request.kind == ChangeRequest::Kind::kAdd ? PrepareAddition(desk, node)
                                                   : PrepareRemoval(desk, node);
}

// Returns true if, in any order of their steps, both changes can be completed and leave a settled
// member.
bool MayCompete(NodeCluster& cluster, const ClusterChange& one, const ClusterChange& other) {
  size_t removals = 0;
  std::set<NodeId> untouched = cluster.status().settled_members();
  for (const ClusterChange* change : {&one, &other}) {
    for (const NodeId node : change->givers) untouched.erase(node);
    if (change->verb != "remove") continue;
    ++removals;
    const NodeId node = *change->leavers.begin();
    if (one.receivers.contains(node) || other.receivers.contains(node)) return false;
  }
  return !untouched.empty() && cluster.status().settled_members().size() >= 3 + removals;
}

}  // namespace

void ChangeCluster(OperatorDesk& desk, const ChangeRequest& request) {
  if (request.kind == ChangeRequest::Kind::kRemove)
    return RemoveClusterNode(desk, *request.nodes.begin());
  if (const std::optional<ClusterChange> change = PrepareChange(desk, request))
    MakeChange(desk, *change);
}

void RemoveClusterNode(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  const Instant start = cluster.now();
  const std::optional<ClusterChange> change = PrepareRemoval(desk, node);
  if (!change.has_value() || !MakeChange(desk, *change)) return;
  // The node's stop is a part of the planned operation.
  const PlannedOperation planned(cluster);
  const auto is_over = [&] {
    return !cluster.computer(node).busy() || !cluster.status().FaultFreeSince(start);
  };
  if (!desk.WaitUntil(is_over, Seconds(30)))
    cluster.judge().Fail(kCommandsDoWhatTheySayName,
                         "the removed node " + ToString(node) + " runs on");
}

void ChangeClusterTwiceAtOnce(OperatorDesk& desk, const ChangeRequest& first,
                              const ChangeRequest& second, Duration length) {
  NodeCluster& cluster = desk.cluster();
  std::vector<ClusterChange> changes;
  for (const ChangeRequest* request : {&first, &second}) {
    std::optional<ClusterChange> change = PrepareChange(desk, *request);
    if (change.has_value() && PassesDryRun(desk, *change)) changes.push_back(*std::move(change));
  }
  if (changes.empty()) return;
  if (changes.size() == 1 || !MayCompete(cluster, changes[0], changes[1])) {
    MakeChange(desk, changes[0]);
    return;
  }
  const KeyBatch keys = KeyBatch::Write(desk);
  const PlannedOperation planned(cluster);
  // Two interleaved changes are no procedure of the documents, so clients may see errors.
  cluster.status().Disturb();
  std::vector<OperatorDesk::Invocation> invocations;
  std::set<NodeId> receivers;
  for (ClusterChange& change : changes) {
    for (const NodeId node : change.givers) cluster.status().SetSettled(node, false);
    receivers.insert(change.receivers.begin(), change.receivers.end());
    change.must_be_accepted = false;
    invocations.push_back(InvocationOf(desk, change));
    invocations.back().fault_after = length;
  }
  RunTogether(desk, invocations[0], invocations[1]);
  // A step of the second command may still take effect, so the result of the first is not judged.
  if (PassesDryRun(desk, changes[0])) {
    Insist(desk, "complete " + changes[0].Name(),
           [&] { return StatusOf(desk.Run(InvocationOf(desk, changes[0]))); });
  }
  if (PassesDryRun(desk, changes[1])) {
    CompleteChange(desk, changes[1], /*follows_rival=*/true);
  } else if (const std::optional<SlotHolders> holders = AskSlotHolders(desk, receivers)) {
    SettleMembers(cluster, *holders);
  }
  keys.Verify(desk, kCommandsDoWhatTheySayName,
              "after " + changes[0].Name() + " and " + changes[1].Name() + " at once");
}

void RebalanceCluster(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  if (cluster.status().settled_members().size() < 3) return;
  const auto find_flaw = [&](HeldSlots held, bool was_alone) -> std::string {
    for (const auto& [one, more] : held) {
      for (const auto& [other, fewer] : held) {
        // Shares are equal up to a twentieth, or up to a few slots if they are small.
        if (was_alone && cluster.ZoneOf(one) == cluster.ZoneOf(other) &&
            more.size() > fewer.size() + more.size() / 20 + 16)
          return "node " + ToString(one) + " holds " + std::to_string(more.size()) +
                 " slots, and node " + ToString(other) + " " + std::to_string(fewer.size());
      }
    }
    return "";
  };
  MakeChange(desk, {.verb = "rebalance",
                    .must_be_accepted = !HasZones(cluster.world()),
                    .find_flaw = find_flaw});
}

}  // namespace paxosstore::sim
