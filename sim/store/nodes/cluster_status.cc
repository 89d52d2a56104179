#include "sim/store/nodes/cluster_status.h"

#include "core/base/check.h"
#include "sim/store/nodes/node_file.h"

namespace paxosstore::sim {

void ClusterStatus::SetSettled(NodeId node, bool settled) {
  if (settled) {
    settled_.insert(node);
  } else {
    settled_.erase(node);
  }
}

void ClusterStatus::EndDisturbance() {
  is_disturbed_by_operator_ = false;
  if (!free_of_faults_since_.has_value()) free_of_faults_since_ = Now();
}

void ClusterStatus::EndPlanned() {
  CHECK_GT(planned_, 0u);
  --planned_;
  planned_until_ = Now();
}

Endpoint ClusterStatus::AddressOf(NodeId node) const {
  const std::string address = simulation_->addresses().AddressOf(node);
  return {address.empty() ? DefaultAddress(node) : address, kClientPort};
}

bool ClusterStatus::FaultFreeSince(Instant since) const {
  return free_of_faults_since_.has_value() && *free_of_faults_since_ <= since;
}

bool ClusterStatus::QuietSince(Instant since) const {
  return FaultFreeSince(since) && planned_ == 0 && planned_until_ <= since;
}

std::optional<Duration> ClusterStatus::ClockErrorMax() const {
  return clocks_are_right_ ? std::optional(Duration()) : std::nullopt;
}

WallTime ClusterStatus::WallAt(Instant time) const {
  return {SimClock::kWallStart.ms + time.ns / Milliseconds(1).ns};
}

}  // namespace paxosstore::sim
