#include "sim/store/clients/workload/client_draws.h"

namespace paxosstore::sim {

Duration ClientDraws::Think(uint64_t operation) const {
  return At(purposes::kThink, operation, 0).Between({}, spec_->think * 2);
}

NodeId ClientDraws::FirstNode(uint64_t operation, NodeId last_good) const {
  RandomStream random = At(purposes::kNode, operation, 1);
  if (last_good.value() != 0 && random.Chance(spec_->sticky)) return last_good;
  return NodeId(static_cast<uint32_t>(1 + random.Below(nodes_)));
}

NodeId ClientDraws::Preferred(uint32_t object, NodeId last_good) const {
  return spec_->home_nodes == 0 ? last_good : NodeId(1 + object % spec_->home_nodes % nodes_);
}

NodeId ClientDraws::OtherNode(uint64_t operation, uint32_t attempts, NodeId last) const {
  RandomStream random = At(purposes::kNode, operation, attempts + 1);
  const NodeId node(static_cast<uint32_t>(1 + random.Below(nodes_)));
  return node == last && nodes_ > 1 ? NodeId(node.value() % nodes_ + 1) : node;
}

Duration ClientDraws::RetryPause(uint64_t operation, uint32_t attempts) const {
  return At(purposes::kRetryPause, operation, attempts).Between({}, Milliseconds(20));
}

bool ClientDraws::Abandons(uint64_t operation, uint32_t attempts) const {
  return At(purposes::kAbandon, operation, attempts).Chance(spec_->abandon);
}

}  // namespace paxosstore::sim
