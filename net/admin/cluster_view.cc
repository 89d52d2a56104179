#include "net/admin/cluster_view.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <sstream>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_split.h"
#include "absl/strings/strip.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/runtime/system.h"

namespace paxosstore::admin {
namespace {

std::vector<NodeId> NodesIn(const std::string& list) {
  std::vector<NodeId> nodes;
  for (const absl::string_view word : absl::StrSplit(list, ',')) {
    if (uint32_t id = 0; absl::SimpleAtoi(word, &id)) nodes.emplace_back(id);
  }
  return nodes;
}

// Parses a list such as "0-99:1,2,3 100-16383:2,3,4".
std::vector<SlotGroup> ParseGroups(const std::string& text) {
  std::vector<SlotGroup> groups;
  std::istringstream in(text);
  for (std::string slots, nodes; std::getline(in >> std::ws, slots, ':') >> nodes;) {
    if (const std::optional<SlotSet> range = SlotSet::Parse(slots))
      groups.push_back({range->ranges().front(), NodesIn(nodes)});
  }
  return groups;
}

ShardView ParseShard(const NodeInfo& info, uint64_t number) {
  const std::string name = "_" + std::to_string(number);
  ShardView shard;
  uint32_t id = 0;
  std::string members, former;
  std::istringstream(info.Text("shard" + name)) >> id >> members >> shard.taken_over >>
      shard.objects_taken >> shard.objects >> former;
  shard.configuration = Configuration::OfFounders(NodesIn(members));
  shard.configuration.id = ConfigurationId(id);
  shard.configuration.former = NodesIn(former);
  shard.configuration.groups = ParseGroups(info.Text("slots" + name));
  const std::vector<SlotGroup> handovers = ParseGroups(info.Text("handovers" + name));
  for (SlotGroup& group : shard.configuration.groups) {
    if (const SlotGroup* const handover = FindGroup(handovers, group.slots.first))
      group.handover = handover->nodes;
  }
  if (info.fields().contains("voters" + name))
    shard.voters = ParseGroups(info.Text("voters" + name));
  shard.keepers =
      NodesIn(shard.configuration.groups.empty() ? members : info.Text("keepers" + name));
  return shard;
}

}  // namespace

std::string AddressOf(const NodeConfig::Node& node) {
  return node.host.empty() ? "?" : ToString(Endpoint{node.host, node.resp_port});
}

absl::StatusOr<NodeConfig::Node> ParseAddress(const std::string& address) {
  const size_t colon = address.rfind(':');
  uint32_t port = 0;
  if (colon == std::string::npos || !absl::SimpleAtoi(address.substr(colon + 1), &port) ||
      port > UINT16_MAX) {
    return absl::InvalidArgumentError(
        address + ": expected the client address of a node, as host:port or [host]:port");
  }
  std::string host = address.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  return NodeConfig::Node{NodeId(), host, 0, static_cast<uint16_t>(port)};
}

absl::StatusOr<ClusterView> ClusterView::At(System& system, const std::string& address) {
  ASSIGN_OR_RETURN(const NodeConfig::Node node, ParseAddress(address));
  absl::StatusOr<ClusterView> view = At(system, node);
  if (view.ok()) return view;
  return absl::UnavailableError(address + ": " + std::string(view.status().message()));
}

absl::StatusOr<ClusterView> ClusterView::At(System& system, const NodeConfig::Node& node) {
  ASSIGN_OR_RETURN(NodeInfo info,
                   NodeInfo::Ask(system, node.host, node.resp_port, {"CLUSTER", "MEMBERS"}));
  ASSIGN_OR_RETURN(ClusterView view, Of(std::move(info)));
  if (node.id != NodeId() && node.id != view.self())
    return absl::UnavailableError("node " + ToString(view.self()) + " answers there");
  return view;
}

absl::StatusOr<ClusterView> ClusterView::Of(NodeInfo info) {
  ClusterView view{std::move(info), {}};
  const uint64_t shards = view.info.Number("shards");
  if (shards == 0) return absl::UnavailableError("its reply names no shards");
  for (uint64_t i = 0; i < shards; ++i) view.shards.push_back(ParseShard(view.info, i));
  return view;
}

NodeConfig::Node ClusterView::Where(NodeId node) const {
  NodeConfig::Node where{node, {}};
  std::istringstream line(info.Text("node_" + ToString(node)));
  std::getline((line >> where.host >> where.peer_port >> where.resp_port).ignore(), where.zone);
  return where;
}

std::set<NodeId> ClusterView::Known() const {
  std::set<NodeId> nodes;
  for (const auto& [name, text] : info.fields()) {
    absl::string_view number = name;
    if (uint32_t id = 0; absl::ConsumePrefix(&number, "node_") && absl::SimpleAtoi(number, &id))
      nodes.emplace(id);
  }
  return nodes;
}

absl::StatusOr<Survey> Survey::From(System& system, const std::string& address) {
  ASSIGN_OR_RETURN(ClusterView first, ClusterView::At(system, address));
  return Survey(system, std::move(first));
}

Survey::Survey(System& system, ClusterView first, AskFn ask)
    : system_(&system), ask_(std::move(ask)), first_(std::move(first)), shards_(first_.shards) {
  AskAgain();
}

void Survey::Include(const ClusterView& view) {
  Ask(view.Where(view.self()));
  // The answer may show a newer configuration, if somebody else is changing the members.
  if (!PLANTED_BUG(kSurveyMissesNewMember)) AskNewMembers();
}

void Survey::AskAgain() {
  const std::map<NodeId, Asked> before = std::exchange(asked_, {});
  for (const auto& [node, asked] : before) {
    if (!asked.node.host.empty()) Ask(asked.node);
  }
  AskNewMembers();
}

// The nodes that answer may know further members and their addresses.
void Survey::AskNewMembers() {
  const auto where = [this](NodeId node) {
    NodeConfig::Node found = first_.Where(node);
    for (const auto& [other, asked] : asked_) {
      if (found.host.empty() && asked.view.ok()) found = asked.view->Where(node);
    }
    return found;
  };
  for (bool more = true; std::exchange(more, false);) {
    for (const NodeId node : Members()) {
      const auto asked = asked_.find(node);
      if (asked != asked_.end() && (!asked->second.node.host.empty() || where(node).host.empty()))
        continue;
      Ask(where(node));
      more = true;
    }
  }
}

void Survey::Ask(NodeConfig::Node node) {
  absl::StatusOr<ClusterView> view = absl::UnavailableError("its address is unknown");
  if (!node.host.empty()) view = ask_ ? ask_(node.id) : ClusterView::At(*system_, node);
  if (view.ok() && (view->cluster() != first_.cluster() || view->shards.size() != shards_.size())) {
    view = absl::UnavailableError("a node of another cluster answers there");
  }
  for (size_t i = 0; view.ok() && i < shards_.size(); ++i) {
    if (view->shards[i].configuration.id > shards_[i].configuration.id)
      shards_[i] = view->shards[i];
  }
  if (view.ok()) node.zone = view->Where(node.id).zone;
  DECISION(kWholeNode, "surveys node {}, and knows the members {}: {}", node.id, Members(),
           view.status());
  asked_.insert_or_assign(node.id, Asked{node, std::move(view)});
}

std::set<NodeId> Survey::Members() const {
  std::set<NodeId> nodes;
  for (const ShardView& shard : shards_) {
    for (const Member& member : shard.configuration.members) nodes.insert(member.id);
  }
  return nodes;
}

std::set<NodeId> Survey::Former() const {
  std::set<NodeId> nodes;
  for (const ShardView& shard : shards_)
    nodes.insert(shard.configuration.former.begin(), shard.configuration.former.end());
  return nodes;
}

std::map<NodeId, NodeConfig::Node> Survey::AskIdle() const {
  // Query all nodes in parallel, since each query of a node that is gone waits for the timeout.
  std::map<std::string, absl::StatusOr<ClusterView>> by_address;
  const std::set<NodeId> members = Members();
  for (const auto& [member, asked] : asked_) {
    for (const NodeId id : asked.view.ok() ? asked.view->Known() : std::set<NodeId>()) {
      if (!members.contains(id)) by_address.try_emplace(AddressOf(asked.view->Where(id)));
    }
  }
  std::vector<std::unique_ptr<Thread>> queries;
  for (auto& query : by_address) {
    queries.push_back(system_->StartThread(
        [this, &query] { query.second = ClusterView::At(*system_, query.first); }));
  }
  queries.clear();  // waits for the answers
  std::map<NodeId, NodeConfig::Node> idle;
  for (const auto& [address, view] : by_address) {
    if (view.ok() && view->cluster() == first_.cluster() && !members.contains(view->self()))
      idle[view->self()] = view->Where(view->self());
  }
  return idle;
}

NodeConfig WithCurrentMembers(System& system, NodeConfig config, std::optional<Survey>* told) {
  for (const NodeConfig::Node& node : config.nodes) {
    const absl::StatusOr<ClusterView> view = ClusterView::At(system, node);
    if (!view.ok() || view->cluster() != config.cluster) continue;
    const Survey survey(system, *view);
    std::vector<NodeConfig::Node> members;
    for (const NodeId id : survey.Members()) {
      // The address in the file may be the only one that is reachable from this machine.
      const NodeConfig::Node* named = config.Find(id);
      members.push_back(survey[id].view.ok() || named == nullptr ? survey[id].node : *named);
    }
    config.nodes = std::move(members);
    if (told != nullptr) *told = survey;
    break;
  }
  return config;
}

}  // namespace paxosstore::admin
