#include "sim/streams/stream_stack.h"

#include "core/base/check.h"

namespace paxosstore::sim {

StreamStack::StreamStack(Simulation* simulation, NodeId node, StreamOptions options)
    : simulation_(simulation), sockets_(simulation, node, options) {}

Streams& StreamStack::Open(ActorId process) {
  CHECK_MSG(!process_.has_value(), "StreamStack::Open was called while a process is running");
  sockets_.PowerOn();
  return process_.emplace(StreamProcess{simulation_, &sockets_, &splits_, process});
}

void StreamStack::OnProcessKilled() {
  sockets_.CloseAll();
  EndProcess();
}

void StreamStack::OnPowerCut() {
  sockets_.PowerOff();
  EndProcess();
}

void StreamStack::EndProcess() {
  if (process_.has_value()) process_->Abandon();
  process_.reset();
}

}  // namespace paxosstore::sim
