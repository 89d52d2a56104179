#include "sim/lib/streams/stream_stack.h"

#include "core/base/check.h"

namespace paxsim {

StreamStack::StreamStack(Simulation* simulation, NodeId node, StreamOptions options)
    : simulation_(simulation), sockets_(simulation, node, options) {}

void StreamStack::Open(ActorId process) {
  CHECK_MSG(process_ == nullptr || process_->sockets == nullptr,
            "StreamStack::Open was called while a process is running");
  sockets_.PowerOn();
  process_ = std::make_shared<StreamProcess>(
      StreamProcess{simulation_, &sockets_, &choices_, process, simulation_->queue().life(process),
                    &simulation_->io_errors(sockets_.node())});
}

std::unique_ptr<ProcessStreams> StreamStack::NewStreams(Executor* executor) {
  CHECK_MSG(process_ != nullptr, "StreamStack::NewStreams was called before Open");
  return std::make_unique<ProcessStreams>(process_, executor);
}

void StreamStack::OnProcessKilled() {
  EndProcess();
  sockets_.CloseAll();
}

void StreamStack::OnPowerCut() {
  EndProcess();
  sockets_.PowerOff();
}

void StreamStack::EndProcess() {
  if (process_ != nullptr) process_->sockets = nullptr;
}

}  // namespace paxsim
