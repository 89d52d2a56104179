#include "net/transport/founding.h"

#include <algorithm>

namespace paxosstore::net {

std::string Founding::Meet(NodeId node, FoundingId its) {
  if (id_.is_settled) {
    if (!its.is_settled || its.number == id_.number) return {};
    return "its data is of another cluster with the same name, founded at another time; move the "
           "data folders of the wrong one away";
  }
  if (its.is_settled) Settle(its.number);
  has_none_[node] = its.number != 0;
  return {};
}

void Founding::SettleAmong(const std::vector<NodeId>& members) {
  if (id_.is_settled || members.empty() || members.front() != self_) return;
  const auto has_none = [this](NodeId node) { return node == self_ || has_none_[node]; };
  if (std::ranges::all_of(members, has_none)) Settle(id_.number);
}

void Founding::Settle(uint64_t number) {
  id_ = {number, /*is_settled=*/true};
  keep_(id_);
}

}  // namespace paxosstore::net
