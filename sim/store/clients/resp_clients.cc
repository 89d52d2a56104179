#include "sim/store/clients/resp_clients.h"

#include <algorithm>
#include <atomic>
#include <deque>
#include <utility>

#include "sim/store/clients/resp/resp_client.h"

namespace paxosstore::sim {
namespace {

// More concurrent operations on one object make the search for a linearization too slow.
constexpr uint32_t kRespClientsMax = 8;

void RemoveWhatNeedsLogs(WorkloadSpec* workload) {
  workload->clients = std::min(workload->clients, kRespClientsMax);
  // Without a reply, the id that XADD takes from the clock could be any number.
  for (CommandWeight& named : workload->mix) {
    if (named.command == "xadd/clock") named.command = "xadd";
  }
  // Without a reply, the checker has to try every member that SPOP may have taken.
  if (workload->of_ten[static_cast<size_t>(model::KeyType::kSet)] > 0) {
    workload->sizes.elements = std::min(workload->sizes.elements, Sizes().elements);
  }
  // These exist only at the interface of a shard.
  workload->use.long_waits = workload->use.flushes = workload->use.future_tokens = {};
  workload->loss = {};
  workload->links = {};
}

}  // namespace

void DrawRespUse(RandomStream& random, WorkloadSpec* workload) {
  RemoveWhatNeedsLogs(workload);
  // Returns 0, or in one of `seeds` seeds a chance from 1 / (4 * rarity) to 1 / rarity.
  const auto draw = [&random](uint64_t seeds, uint64_t rarity) {
    return random.Below(seeds) == 0 ? Ratio{1, rarity << random.Below(3)} : Ratio{};
  };
  RespUse& use = workload->resp;
  use.resp2 = draw(2, 1);
  use.inline_commands = draw(3, 2);
  use.split_bytes = draw(2, 2);
  use.late_reads = draw(3, 16);
  use.hangups = draw(2, 12);
  use.counts = draw(2, 12);
  use.split_commands = draw(2, 4);
  use.jobs = draw(2, 2);
  use.blocks = draw(3, 24);
  use.messages = draw(2, 4);
  use.bursts = draw(2, 2);
  use.subscriber_counts = use.shard_channels = {1, 3};
  use.scripts = draw(3, 16);
  use.routes = draw(2, 16);
  use.server_commands = draw(1, 16);
  use.logins = draw(2, 32);
  use.garbage = draw(3, 32);
  use.slow_readers = draw(6, 64);
  // A run has only a few hundred operations, so most seeds concentrate on one kind. Otherwise a
  // short fault would rarely meet an operation of that kind.
  Ratio* const kinds[] = {&use.counts,          &use.split_commands, &use.messages,
                          &use.server_commands, &use.logins,         &use.routes};
  if (const uint64_t kind = random.Below(std::size(kinds) + 2); kind < std::size(kinds))
    *kinds[kind] = {1, 2};
  // The oracle of scans needs the keys that split commands write.
  if (use.split_commands.numerator > 0) workload->use.listings = draw(1, 16);
}

struct RespClients::State {
  explicit State(const Context& context) : shared(context) {
    for (uint32_t i = 1; i <= shared.spec.clients; ++i) clients.emplace_back(&shared, i);
  }

  resp::SharedState shared;
  std::deque<resp::RespClient> clients;
  std::atomic<uint32_t> posted = 0;  // the number of calls of Post that have not run yet
};

RespClients::RespClients(const Context& context) : state_(std::make_shared<State>(context)) {}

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
    for (resp::RespClient& client : state.clients) client.Begin();
  });
}

void RespClients::Pause() {
  Post([](State& state) { state.shared.paused_until = ClientGroup::kUntilWoken; });
}

void RespClients::ExpectAnswers() {
  Post([](State& state) {
    state.shared.answers_expected = true;
    state.shared.paused_until = {};
    for (resp::RespClient& client : state.clients) client.Wake();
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

void RespClients::Audit() {
  Post([](State& state) { state.clients.front().RunAtEnd("the audit", resp::RunAudit); });
}

bool RespClients::idle() const {
  return state_->posted == 0 && std::ranges::all_of(state_->clients, &resp::RespClient::idle);
}

std::string RespClients::DescribeOpenOperation() const {
  for (const resp::RespClient& client : state_->clients) {
    if (!client.idle()) return client.open();
  }
  return "a call that the clients' event loop has not run yet";
}

// An operation in progress is already unknown in the history. With correct clocks a node uses a
// time between the start and the end of an operation, and no key expires early. It may expire late.
void RespClients::Finish() {
  const ClusterFacts& cluster = state_->shared.cluster();
  if (cluster.ClockErrorMax() != Duration()) return;
  History& history = state_->shared.history;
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
