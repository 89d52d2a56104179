#include "sim/store/clients/resp_clients.h"

#include <algorithm>
#include <atomic>
#include <deque>
#include <utility>

#include "sim/store/clients/client.h"
#include "sim/store/clients/operations.h"

namespace paxosstore::sim {

struct RespClients::State {
  explicit State(Context context) : shared(std::move(context)) {
    for (uint32_t i = 1; i <= shared.spec().clients; ++i) clients.emplace_back(&shared, i);
  }

  resp::SharedState shared;
  std::deque<resp::Client> clients;
  std::atomic<uint32_t> posted = 0;  // the number of calls of Post that have not run yet
};

RespClients::RespClients(Context context) : state_(std::make_shared<State>(std::move(context))) {}

RespClients::~RespClients() = default;

void RespClients::Post(void (*step)(State&)) {
  ++state_->posted;
  state_->shared.context.loop->Post([weak = std::weak_ptr(state_), step] {
    const std::shared_ptr<State> state = weak.lock();
    if (state == nullptr) return;
    step(*state);
    --state->posted;
  });
}

void RespClients::Begin() {
  Post([](State& state) {
    for (resp::Client& client : state.clients) client.ScheduleNext();
  });
}

void RespClients::Pause() {
  Post([](State& state) { state.shared.paused = true; });
}

void RespClients::ExpectAnswers() {
  Post([](State& state) {
    state.shared.answers_expected = true;
    state.shared.paused = false;
    for (resp::Client& client : state.clients) client.Resume();
  });
}

void RespClients::Stop() {
  Post([](State& state) { state.shared.stopped = true; });
}

void RespClients::ReadAllKeys() {
  Post(
      [](State& state) { state.clients.front().RunAtEnd("the final reads", resp::RunFinalReads); });
}

void RespClients::FlushAll() {
  Post([](State& state) { state.clients.front().RunAtEnd("the final FLUSHALL", resp::RunFlush); });
}

bool RespClients::idle() const {
  return state_->posted == 0 && std::ranges::all_of(state_->clients, &resp::Client::idle);
}

std::string RespClients::DescribeOpenOperation() const {
  for (const resp::Client& client : state_->clients) {
    if (!client.idle()) return client.open();
  }
  return "a call that the clients' event loop has not run yet";
}

// An operation in progress is already unknown in the history. With correct clocks a node uses a
// time between the start and the end of an operation, and no key expires early. It may expire late.
void RespClients::Finish() {
  const ClusterFacts& cluster = state_->shared.cluster();
  if (cluster.ClockErrorMax() != Duration()) return;
  History& history = *state_->shared.context.history;
  constexpr int64_t kRoundingMs = 2;
  for (uint32_t object = 0; object < history.objects(); ++object) {
    for (Operation& operation : history.of(object)) {
      operation.time.now_min = cluster.WallAt(operation.started_at).ms - kRoundingMs;
      if (operation.fate != Fate::kOk) continue;
      operation.time.now_max = cluster.WallAt(operation.ended_at).ms + kRoundingMs;
      operation.time.expired_max = operation.time.now_max;
    }
  }
}

const ClientCounters& RespClients::counters() const { return state_->shared.counters; }

}  // namespace paxosstore::sim
