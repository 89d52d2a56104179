// The links between clients and nodes that a scenario has cut (faults::kCutClients).
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_CUTS_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_CUTS_H_

#include <paxsim/fault.h>

#include <cstdint>
#include <map>

#include "sim/store/library.h"

namespace paxosstore::sim {

class ClientCuts {
 public:
  // Applies `fault`, which replaces any earlier one of its node.
  void Cut(Fault fault, Instant now) {
    fault.at = now;
    cuts_[fault.node] = fault;
  }
  void Heal() { cuts_.clear(); }
  // Returns true if the client with this number, from 1, cannot reach `node`.
  bool IsCut(uint32_t client, NodeId node, Instant now) const {
    const auto found = cuts_.find(node);
    if (found == cuts_.end()) return false;
    const Fault& cut = found->second;
    return client <= cut.amount && (cut.lasts == Duration() || now < cut.at + cut.lasts);
  }

 private:
  std::map<NodeId, Fault> cuts_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_CUTS_H_
