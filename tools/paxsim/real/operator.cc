#include "tools/paxsim/real/operator.h"

#include <filesystem>
#include <optional>

namespace paxosstore::paxsim::real {

Operator::Operator(const Cluster* cluster) : cluster_(cluster) {
  for (const NodeId node : cluster->nodes()) {
    if (cluster->plan(node).founder) members_.push_back(node);
  }
}

void Operator::Tick() {
  if (idle()) return;
  if (paxosctl_ == nullptr) return Begin();
  const std::optional<std::string> how = paxosctl_->HowItEnded();
  if (!how.has_value()) return;
  paxosctl_.reset();
  const bool made = how == "exit code 0", refused = how == "exit code 2";
  if (made) {
    std::erase(members_, orders_.front().node);
    if (orders_.front().kind == sim::FaultKind::kAddMember)
      members_.push_back(orders_.front().node);
  }
  if (made || refused) orders_.pop_front();
}

void Operator::Begin() {
  const auto address = [this](NodeId node) {
    return cluster_->plan(node).address.host + ":" +
           std::to_string(cluster_->plan(node).address.port);
  };
  const NodeId node = orders_.front().node, asked = members_[attempts_++ % members_.size()];
  const bool adds = orders_.front().kind == sim::FaultKind::kAddMember;
  const NodePlan& plan = cluster_->plan(asked);
  const std::string program = std::filesystem::path(plan.argv[0]).replace_filename("paxosctl");
  paxosctl_ = std::make_unique<Process>(
      ProgramStart{{program, "cluster", adds ? "add" : "remove", address(asked),
                    adds ? address(node) : ToString(node)},
                   {},
                   plan.folder,
                   log(),
                   /*network=*/-1});
}

}  // namespace paxosstore::paxsim::real
