// The load for a system other than PaxosStore: single commands, and one thread for each client.
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "core/runtime/runtime.h"
#include "sim/store/clients/workload/client_draws.h"
#include "sim/store/clients/workload/client_observer.h"
#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/real/load.h"
#include "sim/store/real/node_connection.h"
#include "sim/store/real/shared_history.h"
#include "sim/store/real/waits.h"

namespace paxosstore::sim::real {
namespace {

// Signals all threads of a run to stop, and wakes those that sleep.
class StopSignal {
 public:
  void Give() {
    {
      const std::lock_guard lock(mutex_);
      given_ = true;
    }
    changed_.notify_all();
  }
  // Sleeps for `length` and returns true. Returns false at once if Give is or has been called.
  bool Sleep(Duration length) const {
    std::unique_lock lock(mutex_);
    return !changed_.wait_for(lock, std::chrono::nanoseconds(length.ns), [this] { return given_; });
  }

 private:
  mutable std::mutex mutex_;
  mutable std::condition_variable changed_;
  bool given_ = false;
};

// The state that all clients of a run share.
struct ClientContext {
  const sim::WorkloadSpec* spec;
  const sim::CommandMaker* commands;
  sim::Decisions* decisions;
  std::vector<Address> nodes;
  uint32_t first_actor;  // the simulator's actor id for client 1; it keys the random choices
  SharedHistory* history;
  const StopSignal* stop;
};

// One client of a system other than PaxosStore, in a thread of its own. It draws the plain
// operations that a simulated client (sim/store/clients/store_client.h) draws for the same seed,
// but uses only what every such system has:
//
// - Requests have no ids. A write whose outcome is unknown is not sent again; a read is.
// - There are no transactions. Two commands that are one request in the simulator are two here.
class RealClient {
 public:
  // Creates client number `number`, counted from 1. The client sends nothing until Run is called.
  RealClient(const ClientContext& context, uint32_t number);

  // Issues operations until the stop signal is given.
  void Run();

  // Returns the client's counts of operations and attempts. REQUIRES: Run has returned.
  const sim::ClientCounters& counters() const { return counters_; }
  // Returns the periods in which the client waited for an answer. REQUIRES: Run has returned.
  const std::vector<Wait>& waits() const { return waits_; }

 private:
  void TakeNewName();
  void Do(uint32_t object, const model::Command& command, NodeId node);
  // Sends the command once and returns its fate: done, certainly not done, or unknown.
  sim::Fate Try(const model::Command& command, NodeId node, model::Reply* reply);
  void OnOk(SharedHistory::Handle handle, model::Reply reply, NodeId node, uint32_t attempts);

  const ClientContext context_;
  const sim::ClientDraws draws_;
  // one connection per node, indexed by node id - 1
  std::vector<std::unique_ptr<NodeConnection>> connections_;
  ClientId name_;
  uint64_t sequence_ = 0;
  uint64_t drawn_ = 0;       // the number of operations drawn under the current client id, `name_`
  uint64_t operations_ = 0;  // the number of operations drawn under all client ids
  NodeId last_good_;
  Wait wait_;
  bool waiting_ = false;
  sim::ClientCounters counters_;
  std::vector<Wait> waits_;
};

using sim::Fate;

RealClient::RealClient(const ClientContext& context, uint32_t number)
    : context_(context),
      draws_(context.decisions, context.spec, sim::ActorId(context.first_actor + number - 1),
             static_cast<uint32_t>(context.nodes.size())) {
  for (const Address& node : context_.nodes) connections_.push_back(MakeConnection(node));
  TakeNewName();
}

void RealClient::TakeNewName() {
  name_ = context_.history->NewName();
  sequence_ = drawn_ = 0;
}

void RealClient::Run() {
  while (context_.stop->Sleep(draws_.Think(operations_ + 1))) {
    ++operations_;
    sim::RandomStream random = draws_.At(sim::purposes::kCommand, operations_, 0);
    const uint32_t object = context_.commands->DrawObject(random);
    const uint64_t unique = name_.value() * 100'000 + ++drawn_;
    const NodeId node = draws_.FirstNode(operations_, last_good_);
    for (const model::Command& command : context_.commands->Draw(object, unique, random)) {
      Do(object, command, node);
    }
  }
}

Fate RealClient::Try(const model::Command& command, NodeId node, model::Reply* reply) {
  ++counters_.attempts;
  Answer answer =
      connections_[node.value() - 1]->Ask(WordsOf(command), context_.spec->attempt_timeout);
  if (answer.kind == Answer::Kind::kNotSent) return Fate::kNotDone;
  if (answer.kind == Answer::Kind::kLost) return Fate::kUnknown;
  *reply = std::move(answer.reply);
  return FateOf(*reply);
}

void RealClient::Do(uint32_t object, const model::Command& command, NodeId node) {
  const SharedHistory::Handle handle = context_.history->Start(object, name_, ++sequence_, command);
  if (!waiting_) wait_ = {context_.history->clock().now(), {}, node};
  waiting_ = true;
  Fate all = Fate::kNotDone;
  for (uint32_t attempts = 1;; ++attempts) {
    model::Reply reply;
    const Fate fate = Try(command, node, &reply);
    if (fate == Fate::kOk) return OnOk(handle, std::move(reply), node, attempts);
    if (fate == Fate::kUnknown) all = fate;
    if (fate == Fate::kUnknown && (command.MayWrite() || draws_.Abandons(operations_, attempts))) {
      break;
    }
    if (attempts >= context_.spec->attempts_max) break;
    if (!context_.stop->Sleep(draws_.RetryPause(operations_, attempts))) break;
    node = draws_.OtherNode(operations_, attempts, node);
  }
  context_.history->EndWithout(handle, all);
  ++(all == Fate::kUnknown ? counters_.unknown : counters_.not_done);
  // Like the simulated client, take a new id so that the next request is not confused with this
  // one.
  if (all == Fate::kUnknown) TakeNewName();
}

void RealClient::OnOk(SharedHistory::Handle handle, model::Reply reply, NodeId node,
                      uint32_t attempts) {
  context_.history->EndOk(handle, std::move(reply));
  ++counters_.ok;
  if (attempts > 1) ++counters_.retries_answered;
  last_good_ = node;
  wait_.to = context_.history->clock().now();
  waits_.push_back(wait_);
  waiting_ = false;
}

class PlainLoad final : public Load {
 public:
  explicit PlainLoad(const Context& context);
  ~PlainLoad() override { Join(); }

  // These clients behave in the same way with and without faults.
  void ExpectAnswers(std::vector<NodeId>) override {}
  Totals Stop() override;

 private:
  void Join();

  sim::Decisions decisions_;
  const sim::CommandMaker commands_;
  StopSignal stop_;
  std::vector<std::unique_ptr<RealClient>> clients_;
  std::vector<std::thread> threads_;
};

PlainLoad::PlainLoad(const Context& context)
    : decisions_(context.seed, nullptr), commands_(&context.scenario->workload) {
  const sim::Scenario& scenario = *context.scenario;
  const ClientContext shared{
      &scenario.workload, &commands_, &decisions_, context.nodes, FirstClientActor(scenario.world),
      context.history,    &stop_};
  for (uint32_t i = 1; i <= scenario.workload.clients; ++i) {
    clients_.push_back(std::make_unique<RealClient>(shared, i));
  }
  for (const auto& client : clients_) threads_.emplace_back([&client] { client->Run(); });
}

void PlainLoad::Join() {
  stop_.Give();
  for (std::thread& thread : threads_) thread.join();
  threads_.clear();
}

Load::Totals PlainLoad::Stop() {
  Join();
  Totals totals;
  sim::ClientCounters& sum = totals.counters;
  for (const auto& client : clients_) {
    const sim::ClientCounters& one = client->counters();
    sum.ok += one.ok;
    sum.unknown += one.unknown;
    sum.not_done += one.not_done;
    sum.attempts += one.attempts;
    sum.retries_answered += one.retries_answered;
    totals.waits.insert(totals.waits.end(), client->waits().begin(), client->waits().end());
  }
  return totals;
}

}  // namespace

std::unique_ptr<Load> StartPlainLoad(const Load::Context& context) {
  return std::make_unique<PlainLoad>(context);
}

}  // namespace paxosstore::sim::real
