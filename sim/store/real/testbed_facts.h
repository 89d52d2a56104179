// What the RESP clients are told about real nodes.
//
// A busy machine delays nodes and packets just as a fault does, and nothing reports that. So no
// period counts as free of faults, and the oracles that need such a period give no verdict.
#ifndef PAXOSSTORE_SIM_STORE_REAL_TESTBED_FACTS_H_
#define PAXOSSTORE_SIM_STORE_REAL_TESTBED_FACTS_H_

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "sim/store/clients/cluster_facts.h"
#include "sim/store/real/node_connection.h"
#include "sim/store/real/stopwatch.h"

namespace paxosstore::sim::real {

class TestbedFacts final : public sim::ClusterFacts {
 public:
  // `addresses` is indexed by node id - 1. `clock` must outlive this object.
  TestbedFacts(const Stopwatch* clock, std::vector<Address> addresses, sim::ServerSettings settings)
      : clock_(clock), addresses_(std::move(addresses)), settings_(std::move(settings)) {
    for (uint32_t i = 1; i <= addresses_.size(); ++i) nodes_.emplace_back(i);
  }

  // Declares the final members of the cluster. Until then, no node counts as a settled member.
  void Settle(std::vector<NodeId> members) { members_ = std::move(members); }

  Instant Now() const override { return clock_->now(); }
  const std::vector<NodeId>& Nodes() const override { return nodes_; }
  Endpoint AddressOf(NodeId node) const override {
    const Address& address = addresses_[node.value() - 1];
    return {address.host, address.port};
  }
  const sim::ServerSettings& settings() const override { return settings_; }
  bool IsSettledMember(NodeId node) const override {
    return std::ranges::count(members_, node) > 0;
  }
  bool FaultFreeSince(Instant) const override { return false; }
  bool QuietSince(Instant) const override { return false; }
  // AddWallTimes (verdict.h) bounds the times of expiry instead, with a margin for a real clock.
  std::optional<Duration> ClockErrorMax() const override { return std::nullopt; }
  WallTime WallAt(Instant time) const override { return clock_->WallAt(time); }

 private:
  const Stopwatch* const clock_;
  const std::vector<Address> addresses_;
  const sim::ServerSettings settings_;
  std::vector<NodeId> nodes_, members_;
};

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_TESTBED_FACTS_H_
