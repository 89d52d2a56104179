#include "net/transport/founding.h"

#include <algorithm>

namespace paxosstore::net {

std::string Founding::Meet(NodeId node, FoundingId its) {
  if (id_.is_settled) {
    if (!its.is_settled || its.number == id_.number) return {};
    return "its data is of another cluster with the same name, founded at another time; move the "
           "data folders of the wrong one away";
  }
  told_[node] = its;
  TakeSettled();
  return {};
}

void Founding::SetMembers(std::vector<NodeId> members, NodeId first_founder) {
  first_founder_ = first_founder;
  members_ = std::move(members);
  TakeSettled();
}

void Founding::SettleIfFirst() {
  if (id_.is_settled || self_ != first_founder_ || !IsMember(self_)) return;
  const auto has_none = [this](NodeId node) { return node == self_ || told_[node].number != 0; };
  if (std::ranges::all_of(members_, has_none)) Settle(id_.number);
}

bool Founding::IsMember(NodeId node) const { return std::ranges::count(members_, node) > 0; }

void Founding::TakeSettled() {
  for (const auto& [node, its] : told_) {
    if (!id_.is_settled && its.is_settled && (IsMember(node) || node == first_founder_))
      Settle(its.number);
  }
}

void Founding::Settle(uint64_t number) {
  id_ = {number, /*is_settled=*/true};
  keep_(id_);
}

}  // namespace paxosstore::net
