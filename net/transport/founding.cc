#include "net/transport/founding.h"

#include <algorithm>
#include <utility>

namespace paxosstore::net {

Founding::Founding(NodeId self, FoundingId own, const std::vector<NodeId>& founders,
                   absl::AnyInvocable<void(FoundingId)> keep)
    : id_(own), keep_(std::move(keep)) {
  for (const NodeId node : founders) proposals_[node] = node == self ? own.number : 0;
}

std::string Founding::Meet(NodeId node, FoundingId its) {
  if (id_.is_settled) {
    if (!its.is_settled || its.number == id_.number) return {};
    return "its data is of another cluster with the same name, founded at another time; move the "
           "data folders of the wrong one away";
  }
  if (its.is_settled) {
    Settle(its.number);
  } else if (const auto founder = proposals_.find(node); founder != proposals_.end()) {
    founder->second = its.number;
    if (std::ranges::none_of(proposals_, [](const auto& one) { return one.second == 0; }))
      Settle(proposals_.begin()->second);
  }
  return {};
}

void Founding::Settle(uint64_t number) {
  id_ = {number, /*is_settled=*/true};
  keep_(id_);
}

}  // namespace paxosstore::net
