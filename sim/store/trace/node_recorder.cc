#include "sim/store/trace/node_recorder.h"

#include "sim/network/described_payload.h"

namespace paxosstore::sim {

NodeRecorder::NodeRecorder(NodeCluster* cluster, Trace* trace)
    : Recorder(cluster, trace),
      cluster_(cluster),
      book_(cluster, &cluster->history(), cluster->world().objects, trace) {
  cluster->set_on_log([cluster, trace](NodeId machine, std::string_view line) {
    if (machine.value() <= trace->nodes)
      trace->notes.push_back({cluster->moment(), machine, /*is_state=*/false, std::string(line)});
  });
}

void NodeRecorder::Describe(const Frame& frame, TracedMessage* traced) {
  const auto& segment = static_cast<const DescribedPayload&>(*frame);
  traced->text = segment.text();
  traced->family = segment.family();
}

void NodeRecorder::Finish() {
  cluster_->set_on_log(nullptr);
  book_.trace().end = book_.Now();
  if (const auto& failure = book_.judge().failure()) failure_.Finish(*failure);
}

}  // namespace paxosstore::sim
