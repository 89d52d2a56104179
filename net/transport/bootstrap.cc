#include "net/transport/bootstrap.h"

#include <algorithm>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore::net {

std::string Bootstrap::Meet(NodeId node, BootstrapId its) {
  told_[node] = its;
  if (!its.is_settled) return {};
  if (!id_.is_settled && MayTakeFrom(node)) Settle(its.number);
  if (!id_.is_settled || its.number == id_.number) return {};
  DECISION(kWholeNode, "finds that node {} has bootstrap id {}, and itself {}", node, its.number,
           id_.number);
  if (PLANTED_BUG(kOtherBootstrapAdmitted)) return {};
  return "its data belongs to another cluster with the same name, bootstrapped at another time; "
         "move the data directories of the wrong cluster away";
}

void Bootstrap::SetMembers(std::vector<NodeId> members, NodeId first_initial_member) {
  first_initial_member_ = first_initial_member;
  members_ = std::move(members);
}

void Bootstrap::SettleIfFirst() {
  if (id_.is_settled || self_ != first_initial_member_ || !IsMember(self_)) return;
  const auto has_none = [this](NodeId node) { return node == self_ || HasNone(node); };
  if (std::ranges::all_of(members_, has_none)) Settle(id_.number);
}

bool Bootstrap::IsLackedBy(NodeId node) const { return id_.is_settled && HasNone(node); }

bool Bootstrap::IsMember(NodeId node) const { return std::ranges::count(members_, node) > 0; }

bool Bootstrap::MayTakeFrom(NodeId node) const {
  return node == first_initial_member_ ? IsMember(self_) || !IsMember(node) : IsMember(node);
}

bool Bootstrap::HasNone(NodeId node) const {
  const auto told = told_.find(node);
  return told != told_.end() && told->second.number != 0 && !told->second.is_settled;
}

void Bootstrap::Settle(uint64_t number) {
  id_ = {number, /*is_settled=*/true};
  DECISION(kWholeNode, "settles on bootstrap id {}", number);
  keep_(id_);
}

}  // namespace paxosstore::net
