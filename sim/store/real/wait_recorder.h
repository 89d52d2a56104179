// Measures how long the RESP clients wait for answers to the operations of the history.
#ifndef PAXOSSTORE_SIM_STORE_REAL_WAIT_RECORDER_H_
#define PAXOSSTORE_SIM_STORE_REAL_WAIT_RECORDER_H_

#include <cstdint>
#include <map>
#include <vector>

#include "sim/store/clients/cluster_facts.h"
#include "sim/store/clients/workload/client_observer.h"
#include "sim/store/real/waits.h"

namespace paxosstore::sim::real {

// A wait begins with an attempt, and lasts until the client's next successful reply. So it includes
// refusals, timeouts, and operations that the client has given up.
class WaitRecorder final : public sim::ClientObserver {
 public:
  // `cluster` supplies the time, and must outlive this object.
  explicit WaitRecorder(const sim::ClusterFacts* cluster) : cluster_(cluster) {}

  // Returns the waits that have ended.
  const std::vector<Wait>& waits() const { return waits_; }

  void OnAttempt(Attempt attempt, NodeId node) override {
    open_.try_emplace(attempt.client, Wait{cluster_->Now(), {}, node});
  }
  void OnReply(Attempt attempt, const Result& result) override {
    const auto open = open_.find(attempt.client);
    if (result.outcome != Outcome::kOk || open == open_.end()) return;
    waits_.push_back({open->second.from, cluster_->Now(), open->second.node});
    open_.erase(open);
  }
  void OnBegin(uint32_t, sim::History::Handle) override {}
  void OnEnd(uint32_t, sim::History::Handle) override {}
  void OnArrival(Attempt) override {}
  void OnAnswer(Attempt) override {}

 private:
  const sim::ClusterFacts* const cluster_;
  // The wait that each client is in, keyed by the client's number.
  std::map<uint32_t, Wait> open_;
  std::vector<Wait> waits_;
};

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_WAIT_RECORDER_H_
