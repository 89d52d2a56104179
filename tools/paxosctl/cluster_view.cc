#include "tools/paxosctl/cluster_view.h"

#include <algorithm>
#include <optional>
#include <sstream>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_split.h"
#include "core/base/status_macros.h"

namespace paxosstore::paxosctl {
namespace {

std::vector<NodeId> NodesIn(const std::string& list) {
  std::vector<NodeId> nodes;
  for (const absl::string_view word : absl::StrSplit(list, ',')) {
    if (uint32_t id = 0; absl::SimpleAtoi(word, &id)) nodes.emplace_back(id);
  }
  return nodes;
}

}  // namespace

std::string AddressOf(const NodeConfig::Node& node) {
  return node.host.empty() ? "?" : node.host + ":" + std::to_string(node.resp_port);
}

absl::StatusOr<ClusterView> ClusterView::At(const std::string& address) {
  const size_t colon = address.rfind(':');
  uint32_t port = 0;
  if (colon == std::string::npos || !absl::SimpleAtoi(address.substr(colon + 1), &port) ||
      port > UINT16_MAX) {
    return absl::InvalidArgumentError(address + ": expected host:port, where clients reach a node");
  }
  absl::StatusOr<ClusterView> view =
      At(NodeConfig::Node{NodeId(), address.substr(0, colon), 0, static_cast<uint16_t>(port)});
  if (view.ok()) return view;
  return absl::UnavailableError(address + ": " + std::string(view.status().message()));
}

absl::StatusOr<ClusterView> ClusterView::At(const NodeConfig::Node& node) {
  ClusterView view;
  ASSIGN_OR_RETURN(view.info, NodeInfo::Ask(node.host, node.resp_port, {"CLUSTER", "MEMBERS"}));
  if (node.id == NodeId() || node.id == view.self()) return view;
  return absl::UnavailableError("node " + ToString(view.self()) + " answers there");
}

bool ClusterView::IsMember(NodeId node) const {
  return std::ranges::count(NodesIn(info.Text("members")), node) > 0;
}

bool ClusterView::WasRemoved(NodeId node) const {
  return std::ranges::count(NodesIn(info.Text("former")), node) > 0;
}

NodeConfig::Node ClusterView::Where(NodeId node) const {
  NodeConfig::Node where{node, {}};
  std::istringstream(info.Text("node_" + ToString(node))) >> where.host >> where.peer_port >>
      where.resp_port;
  return where;
}

std::vector<NodeConfig::Node> ClusterView::Members() const {
  std::vector<NodeConfig::Node> members;
  for (const NodeId node : NodesIn(info.Text("members"))) members.push_back(Where(node));
  return members;
}

Survey Survey::From(const ClusterView& first) {
  const auto progress = [](const ClusterView& view) {
    return std::pair(view.configuration(), view.info.Number("shards_followed"));
  };
  Survey survey{first, {}};
  for (const NodeConfig::Node& node : first.Members()) {
    absl::StatusOr<ClusterView> view = ClusterView::At(node);
    if (view.ok() && view->info.Text("cluster_name") != first.info.Text("cluster_name")) {
      view = absl::UnavailableError("a node of another cluster answers there");
    }
    if (view.ok() && progress(*view) > progress(first)) return From(*view);
    survey.members.push_back({node, std::move(view)});
  }
  return survey;
}

absl::StatusOr<NodeConfig> LoadCurrentConfig(const std::string& file) {
  ASSIGN_OR_RETURN(NodeConfig config, LoadConfig(file, std::nullopt));
  for (const NodeConfig::Node& node : config.nodes) {
    const absl::StatusOr<ClusterView> view = ClusterView::At(node);
    if (!view.ok() || view->info.Text("cluster_name") != config.cluster) continue;
    std::vector<NodeConfig::Node> members;
    for (const auto& [told, answer] : Survey::From(*view).members) {
      // From here, the address in the file may be the only one that works.
      const NodeConfig::Node* named = config.Find(told.id);
      members.push_back(answer.ok() || named == nullptr ? told : *named);
    }
    config.nodes = std::move(members);
    break;
  }
  return config;
}

}  // namespace paxosstore::paxosctl
