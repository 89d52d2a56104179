// Estimates how long to wait for a node's answer before asking another node: the 99th percentile of
// its response times. The estimate is the mean plus a multiple of the deviation (RFC 6298), both of
// which follow a change within a few answers. The multiple adapts so that one answer in 100 is
// late.
#ifndef PAXOSSTORE_CORE_PEERS_RTT_ESTIMATOR_H_
#define PAXOSSTORE_CORE_PEERS_RTT_ESTIMATOR_H_

#include <algorithm>
#include <map>

#include "core/base/ids.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

class RttEstimator {
 public:
  RttEstimator(Duration least, Duration most) : least_(least), most_(most) {}

  // Records that `node` has answered a request after the time `took`.
  void Note(NodeId node, Duration took) {
    Usual& usual = usual_[node];
    if (usual.mean.ns == 0) {
      usual = {took, took / 2};
      return;
    }
    usual.Count(/*late=*/took > For(node));
    const Duration off = took > usual.mean ? took - usual.mean : usual.mean - took;
    usual.deviation = (usual.deviation * 3 + off) / 4;
    usual.mean = (usual.mean * 7 + took) / 8;
  }

  // Records that a request to `node` has timed out and that its answer will not be measured.
  void NoteLate(NodeId node) {
    if (const auto found = usual_.find(node); found != usual_.end())
      found->second.Count(/*late=*/true);
  }

  // Returns the timeout for an answer from `node`, within the bounds given to the constructor. A
  // node that was never measured gets the upper bound.
  Duration For(NodeId node) const {
    const auto found = usual_.find(node);
    if (found == usual_.end()) return most_;
    const Usual& usual = found->second;
    return std::clamp(usual.mean + usual.deviation * usual.spread / kOneDeviation, least_, most_);
  }

 private:
  static constexpr int64_t kInTimeForEachLate = 99, kOneDeviation = 400;
  struct Usual {
    void Count(bool late) {
      spread = std::clamp(spread + (late ? kInTimeForEachLate : -1), 2 * kOneDeviation,
                          8 * kOneDeviation);
    }
    Duration mean, deviation;
    int64_t spread = 4 * kOneDeviation;
  };
  Duration least_, most_;
  std::map<NodeId, Usual> usual_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PEERS_RTT_ESTIMATOR_H_
