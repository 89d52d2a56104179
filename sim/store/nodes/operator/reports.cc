#include "sim/store/nodes/operator/reports.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/nodes/node_replicas.h"
#include "sim/store/nodes/operator/application.h"
#include "sim/store/nodes/operator/cluster_changes.h"
#include "sim/store/nodes/operator/machine_setup.h"
#include "sim/store/nodes/operator/node_requests.h"
#include "sim/store/nodes/operator/procedure_steps.h"
#include "sim/store/nodes/operator/slot_map.h"

namespace paxosstore::sim {
namespace {

ORACLE_PROMISE(kReportsAreTrueName, "cluster reports are true",
               "CLUSTER, `paxosctl health` and `paxosctl cluster status` come to show which nodes "
               "hold which slots, and which of them are down.");

// Returns the rows of the first table in `output` by their nodes, with single spaces between words.
std::map<NodeId, std::string> RowsOfNodes(const std::string& output) {
  std::map<NodeId, std::string> rows;
  const std::string table = output.substr(0, output.find("\n\n"));
  for (const absl::string_view line : absl::StrSplit(table, '\n')) {
    const std::vector<std::string> words = absl::StrSplit(line, ' ', absl::SkipEmpty());
    if (uint32_t id = 0; !words.empty() && absl::SimpleAtoi(words[0], &id))
      rows[NodeId(id)] = absl::StrJoin(words.begin() + 1, words.end(), " ");
  }
  return rows;
}

class ReportAudit {
 public:
  ReportAudit(OperatorDesk& desk, SlotHolders holders)
      : desk_(desk), holders_(std::move(holders)) {}

  void Run() {
    if (random_.Below(2) == 0) idle_ = JoinUnusedNode(desk_);
    JudgeReports();
    const ServerSettings& server = cluster_.options().server;
    if (!server.password.empty() || server.tls == "required")
      Await([&] { return FindFlawInRefusal(); });
    if (members_.size() < 3) return;
    for (int plans = 0; plans < 3; ++plans) PlanRandomMove();
    PlanRemoval();
    SendInvalidSteps();
    const PlannedOperation planned(cluster_);
    cluster_.status().Disturb();
    if (const uint64_t trouble = random_.Below(6); trouble == 0) {
      CutLink();
    } else if (trouble == 1) {
      StallDisk();
    } else {
      StopMembers();
    }
    InsistOnHealth(desk_);
  }

 private:
  // Nodes need time to notice a change, so only a flaw that lasts fails the run.
  void Await(absl::FunctionRef<std::string()> find_flaw) {
    cluster_.tally(kReportsAreTrueName).Judged();
    for (const Instant start = cluster_.now();; desk_.Sleep(Milliseconds(400))) {
      const bool is_last = desk_.HealedFor(Seconds(30), start);
      const std::string flaw = find_flaw();
      if (flaw.empty()) return;
      if (!is_last) continue;
      return cluster_.judge().Fail(kReportsAreTrueName,
                                   "with the nodes {" + IdsOf(down_) + "} down, " + flaw);
    }
  }

  // Awaits that `paxosctl cluster VERB ADDRESS ARGUMENTS` exits with `code`.
  void AwaitCode(int code, const std::string& verb, std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), {"cluster", verb, DrawMemberAddress(desk_)});
    Await([&] {
      const OperatorDesk::Outcome outcome = desk_.Run({arguments});
      return outcome.code == code ? "" : absl::StrJoin(arguments, " ") + ": " + Describe(outcome);
    });
  }

  static std::string IdsOf(const std::set<NodeId>& nodes) {
    return absl::StrJoin(nodes, ",", [](std::string* out, NodeId id) { *out += ToString(id); });
  }

  // Returns between one and `most` different members.
  std::set<NodeId> DrawMembers(size_t most) {
    std::set<NodeId> nodes;
    for (const uint64_t count = 1 + random_.Below(most); nodes.size() < count;)
      nodes.insert(
          *std::next(members_.begin(), static_cast<ptrdiff_t>(random_.Below(members_.size()))));
    return nodes;
  }

  void JudgeReports() {
    uint32_t unserved = 0;
    for (const auto& [nodes, slots] : groups_)
      unserved += 2 * CountAmong(nodes, down_) >= nodes.size() ? slots.size() : 0;
    const NodeId asked = DrawMember(desk_);
    Await([&] { return FindFlawInSlotMap(desk_, asked, holders_, down_); });
    Await([&] { return FindFlawInHealth(unserved); });
    Await([&] { return FindFlawInStatus(); });
    Await([&] { return FindFlawInSpareReplicas(asked); });
    if (!down_.empty()) Await([&] { return FindFlawWithSwappedHosts(asked, *down_.begin()); });
    if (cluster_.world().old_data_format == 0) Await([&] { return FindFlawInStopCheck(asked); });
    if (members_.size() < 3) return;
    if (unserved > 0 && random_.Below(3) == 0) {
      RequireRefusal(desk_,
                     {{"backup", DrawMemberAddress(desk_), WorkPath("backup"), "--timeout", "1"}},
                     "slots without a majority");
    }
    // Even a move that changes nothing needs the confirmation of a quorum of each group.
    AwaitCode(
        unserved > 0 ? 1 : 0, "move-slots",
        {ToString(asked), "--slots", ToString(holders_.Of(asked).First(1)), "--timeout", "1"});
  }

  std::string FindFlawInHealth(uint32_t unserved) {
    const OperatorDesk::Outcome health =
        asks_by_address_ ? desk_.Run({{"health", DrawMemberAddress(desk_)}}) : RunHealth(desk_);
    std::map<NodeId, std::string> rows = RowsOfNodes(health.output);
    bool is_right =
        rows.size() == members_.size() && health.code == (unserved > 0 ? 2 : int{!down_.empty()}) &&
        (unserved > 0) ==
            absl::StrContains(health.output, absl::StrCat("does not serve ", unserved, " of"));
    for (const NodeId node : members_)
      is_right &= rows[node].starts_with("down:") == down_.contains(node);
    for (const auto& [nodes, slots] : groups_) {
      const std::string line =
          absl::StrCat(" ", IdsOf(nodes), " can vote: ", slots.size(), " slots");
      const bool is_served = 2 * CountAmong(nodes, down_) < nodes.size();
      is_right &= absl::StrContains(health.output, line) != is_served;
      for (const NodeId node : nodes) is_right &= is_served || !rows[node].ends_with(" -");
    }
    return is_right ? "" : "`health` ends with " + Describe(health);
  }

  // A dead node must be reported as down even if the configuration file gives it the address of a
  // live one.
  std::string FindFlawWithSwappedHosts(NodeId live, NodeId dead) {
    FileTree files = ToolFilesOf(cluster_, live).files;
    const std::string one = '"' + cluster_.HostOf(live) + '"',
                      other = '"' + cluster_.HostOf(dead) + '"';
    absl::StrReplaceAll({{one, other}, {other, one}}, &files[kConfigFile]);
    const OperatorDesk::Outcome health = desk_.Run({{"health", WorkPath(kConfigFile)}, files});
    const std::string row = RowsOfNodes(health.output)[dead];
    const bool is_right = health.code != 0 && (row.empty() || absl::StrContains(row, "down:"));
    return is_right ? "" : "`health` with two swapped hosts ends with " + Describe(health);
  }

  std::string FindFlawInSpareReplicas(NodeId asked) {
    int64_t spare = INT64_MAX;
    for (const auto& [nodes, slots] : groups_) {
      const int64_t tolerated = (std::ssize(nodes) - 1) / 2;
      spare = std::min(spare, tolerated - static_cast<int64_t>(CountAmong(nodes, down_)));
    }
    const std::string line = absl::StrCat("paxosstore_spare_replicas ", spare, "\n");
    if (!absl::StrContains(GetPage(asked, "/metrics"), line))
      return "/metrics of node " + ToString(asked) + " lacks " + line;
    const std::string page = GetPage(asked, "/readyz");
    const bool is_right = spare >= 0 ? !down_.empty() || page.starts_with("HTTP/1.1 200")
                                     : page.starts_with("HTTP/1.1 503");
    return is_right ? "" : "/readyz of node " + ToString(asked) + " answers " + page;
  }

  // A node that refuses paxosctl must not be reported as down.
  std::string FindFlawInRefusal() {
    const OperatorDesk::Outcome health =
        desk_.Run({.arguments = {"health", WorkPath(kConfigFile)},
                   .files = ToolFilesOf(cluster_, DrawMember(desk_)).files,
                   .has_credentials = false});
    const bool is_right = health.code == 2 && absl::StrContains(health.output, "not asked: ");
    return is_right ? "" : "`health` without credentials ends with " + Describe(health);
  }

  std::string FindFlawInStatus() {
    const OperatorDesk::Outcome status =
        desk_.Run({{"cluster", "status", DrawMemberAddress(desk_)}});
    std::map<NodeId, std::string> rows = RowsOfNodes(status.output);
    bool is_right = status.code == int{!down_.empty()} &&
                    (!idle_ || rows.contains(*idle_) == down_.empty()) &&
                    holders_.removed.empty() !=
                        absl::StrContains(status.output, "removed: " + IdsOf(holders_.removed));
    for (const NodeId node : members_) {
      is_right &= rows[node].starts_with(cluster_.ZoneOf(node)) &&
                  absl::StrContains(rows[node], absl::StrCat(":", kClientPort, " ",
                                                             holders_.Of(node).size(), " ")) &&
                  absl::StrContains(rows[node], down_.contains(node) ? " down:" : " member");
    }
    return is_right ? "" : "`cluster status` ends with " + Describe(status);
  }

  std::string GetPage(NodeId asked, const std::string& path) {
    return HttpGet(desk_, {cluster_.status().AddressOf(asked).address, kMetricsPort}, path);
  }

  std::string FindFlawInStopCheck(NodeId asked) {
    const std::string page = GetPage(asked, "/stopz");
    bool is_right = page.starts_with(down_.empty() ? "HTTP/1.1 200" : "HTTP/1.1 503");
    for (const NodeId node : members_)
      is_right &=
          absl::StrContains(page, "node " + ToString(node) + ": down") == down_.contains(node);
    return is_right ? "" : "/stopz of node " + ToString(asked) + " answers " + page;
  }

  // `move-slots` needs receivers in different zones. If there are fewer than three, each must
  // replace a replica in its zone, except that a slot with four replicas may gain a fifth.
  void PlanRandomMove() {
    const std::set<NodeId> to = DrawMembers(std::min<size_t>(members_.size(), 4));
    const auto slot = static_cast<uint32_t>(random_.Below(kSlots));
    const std::vector<NodeId> from = holders_.HoldersOf(slot);
    std::set<NodeId> both = to;
    both.insert(from.begin(), from.end());
    const size_t new_zones = CountZones(cluster_, both) - from.size();
    const bool is_valid = CountZones(cluster_, to) == to.size() &&
                          (to.size() >= 3 || new_zones <= (from.size() == 4 ? 1u : 0u));
    std::vector<std::string> arguments = absl::StrSplit(IdsOf(to), ',');
    arguments.insert(arguments.end(), {"--slots", std::to_string(slot), "--dry-run"});
    AwaitCode(is_valid ? 0 : 2, "move-slots", arguments);
  }

  // A slot loses its replica in a zone whose last node leaves, and must keep three.
  void PlanRemoval() {
    const std::set<NodeId> leaving = DrawMembers(2);
    const auto zone_stays = [&](NodeId node) {
      return std::ranges::any_of(members_, [&](NodeId other) {
        return !leaving.contains(other) && CountZones(cluster_, {node, other}) == 1;
      });
    };
    const bool is_valid = std::ranges::all_of(groups_, [&](const auto& group) {
      return std::ranges::count_if(group.first, zone_stays) >= 3;
    });
    AwaitCode(is_valid ? 0 : 2, "remove", {IdsOf(leaving), "--dry-run"});
    constexpr const char* kMalformed[] = {"10.0.0.1", "7001x", "10.0.0.1:x", "10.0.0.1:72537"};
    AwaitCode(2, "add", {kMalformed[random_.Below(std::size(kMalformed))], "--dry-run"});
  }

  // Sends steps of `paxosctl cluster` that are well-formed, but do not fit this cluster. A node
  // must refuse them, and ask for a retry only if their configuration is not its own.
  void SendInvalidSteps() {
    const NodeId asked = DrawMember(desk_);
    const auto refuse = [&](const char* code, const auto&... parts) {
      const std::string line = absl::StrCat("CLUSTER ", parts...);
      const CommandWords step = absl::StrSplit(line, ' ');
      Await([&] {
        const auto replies = Ask(desk_, cluster_.status().AddressOf(asked), {step});
        const bool is_right = !replies.empty() && replies[0].text.starts_with(code);
        return is_right ? "" : line + " is answered with " + ToString(model::Reply::Array(replies));
      });
    };
    refuse("ERR", random_.Below(2) == 0 ? "PREPARE " : "STEPBACK ", holders_.shards.size());
    refuse("TRYAGAIN", "PREPARE 0");
    const uint32_t id = holders_.shards[0].configuration;
    refuse("TRYAGAIN", "CHANGE 0 ", id + 1, " add 1000000 ", std::string(253, '~'), " 1 65535 z 1");
    refuse("ERR", "CHANGE 0 ", id + 1, " add 99 ", std::string(254, 'h'), " 1 1 z 1");
    refuse("ERR", "CHANGE 0 ", id, " remove 99 0");
    const std::vector<NodeId> nodes = holders_.HoldersOf(0);
    if (nodes.size() == 3) refuse("ERR", "CHANGE 0 ", id, " release ", nodes[0].value(), " 0");
    if (nodes.size() == 5) refuse("ERR", "CHANGE 0 ", id, " add 99 h 1 1 z 1 0");
    if (groups_.size() > 1) refuse("ERR", "CHANGE 0 ", id, " add 99 h 1 1 z 1");
    for (const NodeId removed : holders_.removed)
      refuse("ERR", "CHANGE 0 ", id, " add ", removed.value(), " h 1 1 z 1 0");
  }

  // While INFO shows that the disk of a node has stalled, the node is neither healthy nor ready.
  void StallDisk() {
    const NodeId node = DrawMember(desk_);
    const Duration noticed_after = cluster_.world().shard->request_timeout + Seconds(1);
    const Instant end = cluster_.now() + noticed_after + Seconds(2);
    desk_.Act([&] { cluster_.StallDisk(node, end - cluster_.now()); });
    Ask(desk_, cluster_.status().AddressOf(node), {{"SET", "op:stall", "1"}}, Milliseconds(300));
    desk_.Sleep(noticed_after);
    const auto is_stalled = [&] {
      return AskFields(desk_, node, {"INFO"})["shards_stalled"] > "0" && cluster_.now() < end;
    };
    const bool was_stalled = is_stalled();
    const bool is_ready = GetPage(node, "/readyz").starts_with("HTTP/1.1 200");
    const OperatorDesk::Outcome health = RunHealth(desk_);
    const bool is_healthy = health.code == 0 || RowsOfNodes(health.output)[node].ends_with(" -");
    if (was_stalled && is_stalled() && (is_ready || is_healthy)) {
      cluster_.judge().Fail(
          kReportsAreTrueName,
          "the disk of node " + ToString(node) + " has stalled, but " +
              (is_ready ? "it is ready" : "`health` ends with " + Describe(health)));
    }
    if (cluster_.now() < end) desk_.Sleep(end - cluster_.now());
  }

  // Sends two overlapping requests for /stopz while `silent` is still connected.
  void AskBesideSilentNode(NodeId silent) {
    const NodeId asked = silent == *members_.begin() ? *members_.rbegin() : *members_.begin();
    int answers = 0;
    const auto ask = [&] {
      const std::string page = GetPage(asked, "/stopz");
      if (!page.starts_with("HTTP/1.1 503"))
        cluster_.judge().Fail(kHealthIsTrueName, "beside a paused node, /stopz answers " + page);
      ++answers;
    };
    desk_.Act([&] { cluster_.Pause(silent); });
    const std::unique_ptr<Thread> second = desk_.system().StartThread(ask);
    ask();
    desk_.WaitUntil([&] { return answers == 2; }, paxsim::kForever);
    desk_.Act([&] { cluster_.Resume(silent); });
  }

  // A move to a member that is down must change nothing, and must not give up before its time-out.
  void MoveToDeadNode(NodeId dead) {
    const SlotSet lacking = SlotSet::All() - holders_.Of(dead);
    if (lacking.empty()) return;
    const ConfigurationId before = cluster_.replicas().NewestOf(ShardId()).id;
    const OperatorDesk::Outcome move =
        desk_.Run({{"cluster", "move-slots", DrawMemberAddress(desk_), ToString(dead), "--slots",
                    ToString(lacking.First(1)), "--timeout", "1"}});
    const bool is_early = absl::StrContains(move.errors, "not finished") && move.took < Seconds(1);
    cluster_.tally(kCommandsDoWhatTheySayName).Judged();
    if (move.code != 0 && !is_early && cluster_.replicas().NewestOf(ShardId()).id == before) return;
    cluster_.judge().Fail(kCommandsDoWhatTheySayName,
                          "a move to the dead node " + ToString(dead) +
                              " changes the members or gives up early: " + Describe(move));
  }

  // Kills members while the application has a request in progress.
  void StopMembers() {
    down_ = DrawMembers(std::min<size_t>(members_.size() - 1, 3));
    if (random_.Below(4) == 0) AskBesideSilentNode(*down_.begin());
    bool has_ended = false;
    const std::unique_ptr<Thread> application = desk_.system().StartThread([&] {
      RunApplication(desk_);
      has_ended = true;
    });
    desk_.Sleep(DrawFaultTime(desk_) / 4);
    std::map<NodeId, Computer::Command> commands;
    desk_.Act([&] {
      for (const NodeId node : cluster_.nodes()) {
        if (!down_.contains(node) && node != idle_) continue;
        commands[node] = DisableNode(cluster_, node);
        cluster_.KillProcess(node);
      }
    });
    desk_.WaitUntil([&] { return has_ended; }, paxsim::kForever);
    JudgeReports();
    MoveToDeadNode(*down_.begin());
    if (const NodeId dead = *down_.begin(); down_.size() == 1) RemoveClusterNode(desk_, dead);
    for (auto& [node, command] : commands) EnableNode(desk_, node, std::move(command));
  }

  // All nodes stay healthy, but a stop of a third one would leave these two without a majority.
  void CutLink() {
    const std::vector<NodeId> nodes =
        holders_.HoldersOf(static_cast<uint32_t>(random_.Below(kSlots)));
    const auto set_blocked = [&](bool blocked) {
      desk_.Act([&] {
        cluster_.network().ResetConnection(nodes[0], nodes[1]);
        cluster_.network().SetBlocked(nodes[0], nodes[1], blocked);
        cluster_.network().SetBlocked(nodes[1], nodes[0], blocked);
      });
    };
    set_blocked(true);
    Await([&] {
      const OperatorDesk::Outcome health = RunHealth(desk_);
      const bool is_named =
          absl::StrContains(health.output, "Node " + ToString(nodes[0]) + " can count on only");
      return health.code == 1 && is_named ? ""
                                          : "`health` misses a broken link: " + Describe(health);
    });
    set_blocked(false);
  }

  OperatorDesk& desk_;
  NodeCluster& cluster_ = desk_.cluster();
  const SlotHolders holders_;
  const SlotHolders::Groups groups_ = holders_.GroupsOfFirstShard();
  const std::set<NodeId> members_ = cluster_.status().settled_members();
  RandomStream random_ = desk_.Draw("operator's audit of reports");
  const bool asks_by_address_ = random_.Below(2) == 0;
  std::optional<NodeId> idle_;  // a node without slots, which stops together with `down_`
  std::set<NodeId> down_;
};

}  // namespace

void AuditReports(OperatorDesk& desk) {
  if (std::optional<SlotHolders> holders = AskSettledSlotHolders(desk))
    ReportAudit(desk, *std::move(holders)).Run();
}

}  // namespace paxosstore::sim
