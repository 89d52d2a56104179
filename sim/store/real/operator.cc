#include "sim/store/real/operator.h"

#include <algorithm>
#include <filesystem>
#include <optional>

#include "sim/store/run/faults/store_faults.h"
#include "sim/store/shards/world_options.h"

namespace paxosstore::sim::real {

Operator::Operator(const Cluster* cluster) : cluster_(cluster) {
  for (const NodeId node : cluster->nodes()) {
    if (cluster->plan(node).is_initial_member) members_.push_back(node);
  }
}

void Operator::Tick() {
  if (idle()) return;
  if (paxosctl_ == nullptr) return NeedsRemoved(orders_.front()) ? orders_.pop_front() : Begin();
  const std::optional<std::string> how = paxosctl_->HowItEnded();
  if (!how.has_value()) return;
  paxosctl_.reset();
  const bool made = how == "exit code 0", refused = how == "exit code 2";
  if (made) {
    std::erase(members_, orders_.front().node);
    const bool has_left = orders_.front().kind == sim::faults::kRemoveMember;
    (has_left ? removed_ : members_).push_back(orders_.front().node);
  }
  if (made || refused) orders_.pop_front();
}

std::vector<NodeId> Operator::ReceiversOf(const sim::Fault& move) const {
  const auto& of_region = cluster_->plan(move.node).receivers;
  std::vector<NodeId> receivers(of_region.begin(), of_region.end());
  if (receivers.size() > 1) return receivers;
  for (const NodeId node : cluster_->nodes()) {
    if (node != move.node && (move.nodes >> (node.value() - 1) & 1) != 0) receivers.push_back(node);
  }
  return receivers;
}

// Returns true if the change involves a removed node. Such a change would be refused, but a removed
// node has exited, so paxosctl would treat it as down instead.
bool Operator::NeedsRemoved(const sim::Fault& order) const {
  const auto was_removed = [this](NodeId node) { return std::ranges::count(removed_, node) > 0; };
  return order.kind == sim::faults::kMoveSlots
             ? std::ranges::any_of(ReceiversOf(order), was_removed)
             : was_removed(order.node);
}

void Operator::Begin() {
  const auto address = [this](NodeId node) {
    return cluster_->plan(node).address.host + ":" +
           std::to_string(cluster_->plan(node).address.port);
  };
  const sim::Fault& order = orders_.front();
  const NodeId asked = members_[attempts_++ % members_.size()];
  const NodePlan& plan = cluster_->plan(asked);
  std::vector<std::string> words = {
      std::filesystem::path(plan.argv[0]).replace_filename("paxosctl"), "cluster"};
  if (order.kind == sim::faults::kAddMember) {
    words.insert(words.end(), {"add", address(asked), address(order.node)});
  } else if (order.kind == sim::faults::kRemoveMember) {
    words.insert(words.end(), {"remove", address(asked), ToString(order.node)});
  } else {
    words.insert(words.end(), {"move-slots", address(asked)});
    for (const NodeId node : ReceiversOf(order)) words.push_back(address(node));
    const SlotSet slots =
        order.amount == sim::kAllSlots
            ? SlotSet::All()
            : plan.movables[static_cast<size_t>(order.amount) % plan.movables.size()];
    words.insert(words.end(), {"--slots", ToString(slots)});
  }
  std::vector<std::string> environment;
  if (!plan.address.password.empty()) environment = {"REDISCLI_AUTH=" + plan.address.password};
  paxosctl_ = std::make_unique<Process>(
      ProgramStart{words, environment, plan.folder, log(), /*network=*/-1});
}

}  // namespace paxosstore::sim::real
