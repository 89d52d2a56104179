#include "sim/store/run/trace/node_recorder.h"

#include <paxsim/sim_network.h>

namespace paxosstore::sim {

NodeRecorder::NodeRecorder(NodeCluster* cluster, Trace* trace)
    : Recorder(cluster, trace),
      book_(cluster, this, &cluster->history(), cluster->world(), trace) {}

void NodeRecorder::Describe(const Frame& frame, TracedMessage* traced) {
  const auto& segment = static_cast<const DescribedPayload&>(*frame);
  traced->text = segment.text();
  traced->family = segment.family();
  traced->background = true;  // The decisions of the nodes say what these bytes mean.
}

void NodeRecorder::Finish() {
  RecordEnd();
  if (const auto& failure = book_.judge().failure()) failure_.Finish(*failure);
}

}  // namespace paxosstore::sim
