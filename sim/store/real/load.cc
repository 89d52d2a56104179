#include "sim/store/real/load.h"

namespace paxosstore::paxsim::real {

uint32_t FirstClientActor(const sim::WorldOptions& world) {
  return 1 + world.nodes * sim::PlacementOf(world).shards();
}

Load::Load(const sim::Scenario& scenario, uint64_t seed, const std::vector<Address>& nodes)
    : decisions_(seed, nullptr),
      commands_(&scenario.workload),
      history_(scenario.workload.objects) {
  const ClientContext context{
      &scenario.workload, &commands_, &decisions_, nodes, FirstClientActor(scenario.world),
      &history_,          &stop_};
  for (uint32_t i = 1; i <= scenario.workload.clients; ++i) {
    clients_.push_back(std::make_unique<RealClient>(context, i));
  }
  for (const auto& client : clients_) threads_.emplace_back([&client] { client->Run(); });
}

void Load::Stop() {
  stop_.Give();
  for (std::thread& thread : threads_) thread.join();
  threads_.clear();
}

sim::ClientCounters Load::counters() const {
  sim::ClientCounters sum;
  for (const auto& client : clients_) {
    const sim::ClientCounters& one = client->counters();
    sum.ok += one.ok;
    sum.unknown += one.unknown;
    sum.not_done += one.not_done;
    sum.attempts += one.attempts;
    sum.retries_answered += one.retries_answered;
  }
  return sum;
}

std::vector<Wait> Load::waits() const {
  std::vector<Wait> all;
  for (const auto& client : clients_) {
    all.insert(all.end(), client->waits().begin(), client->waits().end());
  }
  return all;
}

}  // namespace paxosstore::paxsim::real
