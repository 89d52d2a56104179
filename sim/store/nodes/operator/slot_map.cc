#include "sim/store/nodes/operator/slot_map.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "sim/store/nodes/operator/node_requests.h"

namespace paxosstore::sim {
namespace {

struct MappedRange {
  Slots slots;
  std::vector<NodeId> order = {};  // the nodes in the order in which clients should try them
};

struct SlotMap {
  std::vector<MappedRange> ranges;
  std::map<NodeId, std::string> hosts;
};

SlotMap ParseSlotMap(const model::Reply& reply) {
  SlotMap map;
  for (const model::Reply& item : reply.items) {
    MappedRange range{{static_cast<uint32_t>(item.items.at(0).integer),
                       static_cast<uint32_t>(item.items.at(1).integer)}};
    for (size_t i = 2; i < item.items.size(); ++i) {
      const std::vector<model::Reply>& peer = item.items[i].items;
      range.order.emplace_back(static_cast<uint32_t>(std::stoul(peer.at(2).text, nullptr, 16)));
      map.hosts[range.order.back()] = peer[1].integer == kClientPort ? peer[0].text : "";
    }
    map.ranges.push_back(std::move(range));
  }
  return map;
}

// Returns true if each slot is listed once, with its holders. With all nodes up, each must be the
// first for its share of the slots. With zones, its load must go to two nodes if it fails.
bool ListsHolders(const SlotMap& map, const SlotHolders& holders, bool are_all_up) {
  std::map<NodeId, SlotSet> held;
  std::map<std::set<NodeId>, int64_t> excess;
  uint32_t next = 0;
  for (const auto& [slots, order] : map.ranges) {
    if (order.empty() || std::exchange(next, slots.last + 1) != slots.first) return false;
    const int64_t size = slots.size();
    for (const NodeId node : order) {
      held[node] = held[node] | slots;
      excess[{node}] += (node == order[0] ? size : 0) - size / std::ssize(order);
    }
    if (holders.shards[0].slots.size() > 5 && order.size() > 1)
      excess[{order[0], order[1]}] += order[0] < order[1] ? size : -size;
  }
  const auto is_rounding = [&](const auto& one) {
    return std::abs(one.second) <= 2 * std::ssize(map.ranges);
  };
  return held == holders.shards[0].slots &&
         (!are_all_up || std::ranges::all_of(excess, is_rounding));
}

std::string WordsOfReply(const model::Reply& reply) {
  if (reply.kind == model::Reply::Kind::kInteger) return absl::StrCat(reply.integer, " ");
  std::string words = reply.text.empty() ? "" : reply.text + " ";
  for (const model::Reply& item : reply.items) words += WordsOfReply(item);
  return words;
}

std::string RightNodeLines(const SlotMap& map, NodeId self, const std::set<NodeId>& down) {
  std::string lines;
  for (const auto& [node, host] : map.hosts) {
    std::string slots;
    for (const MappedRange& range : map.ranges) {
      if (range.order[0] == node)
        absl::StrAppend(&slots, " ", range.slots.first, "-", range.slots.last);
    }
    std::string state = "master - 0 0 1 connected";
    if (down.contains(node))
      state = absl::StrCat("master,fail", slots.empty() ? "" : "?", " - 0 0 1 disconnected");
    absl::StrAppendFormat(&lines, "%040x %s:%u@%u %s%s%s\n", node.value(), host, kClientPort,
                          kClientPort, node == self ? "myself," : "", state, slots);
  }
  return lines;
}

}  // namespace

std::string FindFlawInSlotMap(OperatorDesk& desk, NodeId node, const SlotHolders& holders,
                              const std::set<NodeId>& down) {
  std::vector<CommandWords> commands;
  for (const char* name : {"SLOTS", "SHARDS", "NODES", "INFO"})
    commands.push_back({"CLUSTER", name});
  const std::vector<model::Reply> replies =
      Ask(desk, desk.cluster().status().AddressOf(node), commands);
  if (replies.size() < commands.size()) return "node " + ToString(node) + " does not answer";
  const auto flaw = [&](size_t i) {
    return "node " + ToString(node) + " answers CLUSTER " + commands[i][1] + " with " +
           WordsOfReply(replies[i]);
  };
  const SlotMap map = ParseSlotMap(replies[0]);
  if (!ListsHolders(map, holders, down.empty())) return flaw(0);
  for (const auto& [id, host] : map.hosts) {
    if (host != desk.cluster().HostOf(id) && host != desk.cluster().status().AddressOf(id).address)
      return flaw(0);
  }
  if (replies[3].text.find(absl::StrCat("known_nodes:", map.hosts.size(), "\r")) ==
      std::string::npos)
    return flaw(3);
  const bool says_ok = replies[3].text.find("cluster_state:ok") != std::string::npos;
  bool reaches_all = true;
  std::string shards;
  for (const auto& [slots, order] : map.ranges) {
    const auto silent =
        std::ranges::count_if(order, [&](NodeId one) { return down.contains(one); });
    const bool is_cut_off = 2 * silent >= std::ssize(order);
    if (is_cut_off && says_ok) return flaw(3);
    reaches_all = reaches_all && !is_cut_off;
    // Without a majority, only the nodes that this one does not reach may be able to serve.
    const auto may_serve = [&](NodeId one) { return down.contains(one) == is_cut_off; };
    if (!std::ranges::is_partitioned(order, may_serve) || (!says_ok && order[0] == node))
      return flaw(0);
    absl::StrAppend(&shards, "slots ", slots.first, " ", slots.last, " nodes ");
    for (const NodeId one : order) {
      absl::StrAppendFormat(
          &shards, "id %040x port %u ip %s endpoint %s role %s replication-offset 0 health %s ",
          one.value(), kClientPort, map.hosts.at(one), map.hosts.at(one),
          one == order[0] ? "master" : "replica", may_serve(one) ? "online" : "failed");
    }
  }
  if (WordsOfReply(replies[1]) != shards) return flaw(1);
  if (replies[2].text != RightNodeLines(map, node, down)) return flaw(2);
  return reaches_all && !says_ok ? flaw(3) : "";
}

}  // namespace paxosstore::sim
