#include "sim/store/run/background_writer.h"

#include <utility>
#include <variant>

namespace paxosstore::sim {
namespace {

constexpr Duration kRepeatWriteAfter = Milliseconds(20);

}  // namespace

BackgroundWriter::BackgroundWriter(World* world, NodeId node, Duration pause, Writes writes)
    : state_(std::make_shared<State>(State{world, node, pause, std::move(writes)})) {
  SendAfter(Duration(), state_);
}

void BackgroundWriter::SendAfter(Duration delay, const std::shared_ptr<State>& state) {
  state->world->queue().Schedule(state->world->now() + delay, kWorld, EventKind::kWorld,
                                 [weak = std::weak_ptr(state)] {
                                   if (const auto alive = weak.lock()) Send(alive);
                                 });
}

void BackgroundWriter::Send(const std::shared_ptr<State>& state) {
  Write write = state->writes(state->succeeded);
  state->finished = write.empty();
  if (state->finished) return;
  Request request;
  request.object = write[1];
  request.commands.push_back(std::get<model::Command>(model::ParseCommand(std::move(write))));
  ReplicaHost& host = state->world->HostOf(state->node, request.object);
  if (!host.serves()) return SendAfter(kRepeatWriteAfter, state);
  host.Submit(std::move(request), [weak = std::weak_ptr(state)](const Result& result) {
    const auto alive = weak.lock();
    if (alive == nullptr) return;
    if (result.outcome != Outcome::kOk) return SendAfter(kRepeatWriteAfter, alive);
    ++alive->succeeded;
    SendAfter(alive->pause, alive);
  });
}

}  // namespace paxosstore::sim
