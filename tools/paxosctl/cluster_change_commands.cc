// paxosctl cluster status, add, remove, move-slots and rebalance.
#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/numbers.h"
#include "absl/strings/str_format.h"
#include "core/base/status_macros.h"
#include "core/paxos/group.h"
#include "net/admin/cluster_mover.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

constexpr int kUnfinished = 1;

struct ChangeOrder {
  std::string address;
  std::vector<std::string> nodes;
  std::vector<uint32_t> ids, groups;
  std::string slots;
  uint32_t timeout_s = 30;
  bool dry_run = false;
};

// --- status

std::string StateOf(const Survey& survey, NodeId node) {
  if (!survey[node].view.ok()) return "down: " + std::string(survey[node].view.status().message());
  for (size_t shard = 0; shard < survey.shards().size(); ++shard) {
    const std::string left = survey.shards()[shard].Has(node) ? WorkLeft(survey, shard, node) : "";
    if (!left.empty()) return "shard " + std::to_string(shard) + ": " + left;
  }
  return {};
}

bool IsOnItsWay(const Survey& survey, const Layout& layout) {
  const auto has_left = [&](NodeId node) { return layout.leaving.contains(node); };
  const auto has_five = [](const Layout::Part& part) { return part.nodes.size() == kReplicasMax; };
  for (const Layout::Part& part : layout.parts) {
    std::set<std::string> zones;
    for (const NodeId node : part.nodes) zones.insert(layout.zones.at(node));
    const bool lacks_fifth =
        part.nodes.size() == kReplicasMax - 1 && std::ranges::any_of(layout.parts, has_five);
    if (lacks_fifth || zones.size() < part.nodes.size() ||
        std::ranges::any_of(part.nodes, has_left))
      return true;
  }
  return std::ranges::any_of(survey.shards(), [&](const ShardView& shard) {
    return !layout.DifferencesOf(shard.Groups()).empty();
  });
}

// Formats slots as in "0-2047". For more than two ranges, shows the first and a count of the rest.
std::string ShortSlots(const SlotSet& slots) {
  const size_t more = slots.ranges().size() - 1;
  return more < 2
             ? ToString(slots)
             : absl::StrFormat("%s and %d more ranges", ToString(slots.ranges().front()), more);
}

int PrintStatus(System& system, const Survey& survey) {
  const Layout layout = LayoutOf(survey);
  Print(system, "cluster '%s'\n", survey.first().cluster());
  TextTable nodes({"node", "zone", "address", "slots", "objects", "state"});
  bool complete = true;
  for (const NodeId id : survey.Members()) {
    const auto& [node, view] = survey[id];
    uint64_t objects = 0;
    for (size_t shard = 0; view.ok() && shard < view->shards.size(); ++shard)
      objects += view->shards[shard].objects;
    uint32_t slots = 0;
    for (const Layout::Part& part : layout.parts)
      slots += part.nodes.contains(id) ? part.slots.size() : 0;
    const std::string state = StateOf(survey, id);
    complete &= state.empty();
    nodes.Add({ToString(id), node.zone.empty() ? "-" : node.zone, AddressOf(node),
               std::to_string(slots), view.ok() ? std::to_string(objects) : "",
               state.empty() ? "member" : state});
  }
  for (const auto& [id, node] : survey.AskIdle()) {
    nodes.Add({ToString(id), node.zone.empty() ? "-" : node.zone, AddressOf(node), "0", "",
               "holds no slots, and forwards requests"});
  }
  TextTable groups({"group", "nodes", "slots"});
  for (size_t i = 0; i < layout.parts.size(); ++i)
    groups.Add(
        {std::to_string(i), ListOf(layout.parts[i].nodes), ShortSlots(layout.parts[i].slots)});
  Print(system, "%s%s", nodes.Text(), layout.parts.size() > 1 ? "\n" + groups.Text() : "");
  if (!layout.leaving.empty()) Print(system, "removed: %s\n", ListOf(layout.leaving));
  if (IsOnItsWay(survey, layout)) {
    Print(system,
          "A change is in progress or was interrupted. If it was interrupted, run its command "
          "again.\n");
    return kUnfinished;
  }
  if (std::ranges::any_of(layout.parts, [](const auto& part) { return part.nodes.size() == 4; }))
    Print(system, "Four members survive one failure, as three do. Five survive two.\n");
  return complete ? kSound : kUnfinished;
}

// --- changes

absl::StatusOr<int> CarryOut(System& system, const ChangeOrder& order, const Layout& target,
                             Survey* survey) {
  const std::vector<Layout::Difference> ways = target.DifferencesOf(survey->shards()[0].Groups());
  for (const Layout::Difference& way : ways) {
    Print(system, "slots %s: nodes %s -> %s\n", ShortSlots(way.slots), ListOf(way.now),
          ListOf(way.wanted));
  }
  if (ways.empty()) Print(system, "No slots need to move.\n");
  if (order.dry_run) return kSound;
  const auto has_initial_layout = [survey] {
    return std::ranges::all_of(
        survey->shards(), [](const ShardView& shard) { return !shard.configuration.changed(); });
  };
  const bool had_initial_layout = has_initial_layout();
  RETURN_IF_ERROR(MoveTo(target, Seconds(order.timeout_s), survey));
  PrintStatus(system, *survey);
  if (had_initial_layout && !has_initial_layout()) {
    Print(system,
          "Now set `joins: true` in the configuration files of the initial members; no restart is "
          "needed.\n"
          "Otherwise they would bootstrap a new cluster if all were started with empty data "
          "directories.\n");
  }
  return kSound;
}

// Resolves `word`, which is the id of a member or the address of any node, and adds the node to
// `survey`. Two clusters can have the same name, so a new node must also be connected to a member.
absl::StatusOr<NodeId> Meet(System& system, const std::string& word, Survey* survey) {
  if (uint32_t id = 0; absl::SimpleAtoi(word, &id)) {
    if (survey->Members().contains(NodeId(id))) return NodeId(id);
    return absl::FailedPreconditionError("node " + word +
                                         " holds no slots: specify it by its address, host:port");
  }
  ASSIGN_OR_RETURN(const ClusterView view, ClusterView::At(system, word));
  const NodeConfig::Node node = view.Where(view.self());
  const bool is_member = survey->Members().contains(node.id);
  if (view.cluster() != survey->first().cluster() ||
      view.shards.size() != survey->shards().size() ||
      (is_member && AddressOf((*survey)[node.id].node) != AddressOf(node))) {
    return absl::FailedPreconditionError(
        word + ": belongs to another cluster, or another member has its id");
  }
  const absl::StatusOr<NodeInfo> info = NodeInfo::Ask(system, node.host, node.resp_port);
  if (!info.ok() || info->Number("peers_up") == 0)
    return absl::UnavailableError(AddressOf(node) +
                                  ": is not connected to any member; see its log");
  const NodeConfig::Node member = survey->first().Where(survey->first().self());
  const absl::StatusOr<NodeInfo> of_member = NodeInfo::Ask(system, member.host, member.resp_port);
  if (!is_member && of_member.ok() &&
      info->Number("newest_data_format") < of_member->Number("data_format")) {
    return absl::FailedPreconditionError(word + ": its version does not read data format " +
                                         of_member->Text("data_format") + ": upgrade it first");
  }
  survey->Include(view);
  return node.id;
}

// Resolves the nodes of `order` and adds them to the zones of `layout`.
absl::StatusOr<std::set<NodeId>> MeetAll(System& system, const ChangeOrder& order, Survey* survey,
                                         Layout* layout) {
  std::set<NodeId> nodes;
  for (const std::string& word : order.nodes) {
    ASSIGN_OR_RETURN(const NodeId node, Meet(system, word, survey));
    nodes.insert(node);
  }
  *layout = LayoutOf(*survey);
  for (const NodeId node : nodes) layout->zones[node] = ZoneOf((*survey)[node].node);
  return nodes;
}

absl::StatusOr<int> AddNodes(System& system, const ChangeOrder& order) {
  ASSIGN_OR_RETURN(Survey survey, Survey::From(system, order.address));
  Layout layout;
  ASSIGN_OR_RETURN(const std::set<NodeId> joining, MeetAll(system, order, &survey, &layout));
  RETURN_IF_ERROR(layout.Balance(joining));
  return CarryOut(system, order, layout, &survey);
}

absl::StatusOr<int> RemoveNodes(System& system, const ChangeOrder& order) {
  ASSIGN_OR_RETURN(Survey survey, Survey::From(system, order.address));
  Layout layout = LayoutOf(survey);
  for (const uint32_t id : order.ids) {
    const NodeId node(id);
    if (!layout.zones.contains(node) && !layout.leaving.contains(node))
      return absl::FailedPreconditionError(
          "node " + ToString(node) +
          " is not a member: it holds no slots, and can simply be stopped");
    layout.leaving.insert(node);
  }
  RETURN_IF_ERROR(layout.Balance());
  return CarryOut(system, order, layout, &survey);
}

absl::StatusOr<SlotSet> SlotsToMove(const ChangeOrder& order, const Layout& layout) {
  if (order.groups.empty() == order.slots.empty())
    return absl::InvalidArgumentError("specify what to move: either --slots or --groups");
  std::optional<SlotSet> slots = order.groups.empty() ? SlotSet::Parse(order.slots) : SlotSet();
  if (!slots.has_value())
    return absl::InvalidArgumentError("--slots: expected slots or ranges, within 0-16383");
  for (const uint32_t group : order.groups) {
    if (group >= layout.parts.size()) {
      return absl::InvalidArgumentError("--groups: the cluster has groups 0 to " +
                                        std::to_string(layout.parts.size() - 1));
    }
    slots = *slots | layout.parts[group].slots;
  }
  return *slots;
}

absl::StatusOr<int> MoveSlots(System& system, const ChangeOrder& order) {
  ASSIGN_OR_RETURN(Survey survey, Survey::From(system, order.address));
  ASSIGN_OR_RETURN(const SlotSet slots, SlotsToMove(order, LayoutOf(survey)));
  Layout layout;
  ASSIGN_OR_RETURN(const std::set<NodeId> nodes, MeetAll(system, order, &survey, &layout));
  RETURN_IF_ERROR(layout.Move(slots, nodes));
  if (!order.groups.empty())
    Print(system, "To repeat this move, use --slots %s: groups are renumbered.\n", ToString(slots));
  return CarryOut(system, order, layout, &survey);
}

absl::StatusOr<int> ShowStatus(System& system, const ChangeOrder& order) {
  ASSIGN_OR_RETURN(const Survey survey, Survey::From(system, order.address));
  return PrintStatus(system, survey);
}

int ExitCodeOfChange(System& system, const absl::StatusOr<int>& ended) {
  const int code = ExitCode(system, ended);
  if (absl::IsDeadlineExceeded(ended.status()) || absl::IsAborted(ended.status())) {
    PrintError(system,
               "The change is not finished, and may still take effect. Run the same command to "
               "resume it.\n");
    return kUnfinished;
  }
  return absl::IsUnavailable(ended.status()) ? kUnfinished : code;
}

}  // namespace

void AddClusterChanges(System& system, const CliCommand& cluster) {
  const auto order = std::make_shared<ChangeOrder>();
  const auto add = [&](const char* name, const char* about,
                       absl::StatusOr<int> (*run)(System&, const ChangeOrder&)) {
    const CliCommand command = cluster.Add(name, about);
    command.Text("ADDRESS", &order->address, "The client address of any member, as host:port")
        .Required();
    if (run != ShowStatus) {
      command.Number("--timeout", &order->timeout_s,
                     "Give up after this many seconds without progress", 1);
      command.Flag("--dry-run", &order->dry_run, "Only show what would move");
    }
    command.Runs([&system, order, run] { return ExitCodeOfChange(system, run(system, *order)); });
    return command;
  };
  add("add",
      "Gives running new nodes their share of their zones' slots; a node in a new zone becomes an "
      "additional replica",
      AddNodes)
      .Texts("NEW", &order->nodes, "The client address of each new node, as host:port")
      .Required();
  add("remove", "Removes nodes permanently; other nodes of their zones get their slots",
      RemoveNodes)
      .Numbers("NODE", &order->ids, "The ids of the nodes")
      .Required();
  const CliCommand move = add("move-slots", "Moves slots to other nodes", MoveSlots);
  move.Texts("TO", &order->nodes,
             "Ids or addresses. One or two nodes replace those of their zones; three to five "
             "replace all")
      .Required();
  move.Text("--slots", &order->slots, "These move: 5061, or 0-4095,8192-9000");
  move.Numbers("--groups", &order->groups,
               "Move the slots of these groups, by the numbers that `status` shows");
  add("rebalance", "Gives the nodes of each zone an equal number of slots", AddNodes);
  add("status", "Shows which nodes hold which slots, and the progress of the last change",
      ShowStatus);
}

}  // namespace paxosstore::admin
