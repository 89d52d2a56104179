// The load for a system other than PaxosStore: single commands, and one thread for each client.
#include <thread>

#include "sim/store/real/load.h"
#include "sim/store/real/real_client.h"

namespace paxosstore::paxsim::real {
namespace {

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

}  // namespace paxosstore::paxsim::real
