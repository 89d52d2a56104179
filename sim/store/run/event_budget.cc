#include "sim/store/run/event_budget.h"

#include <algorithm>

#include "sim/lib/kernel/sim_random.h"

namespace paxosstore::sim {
namespace {

constexpr uint64_t kUnlimitedOneIn = 10;
// The first fault is planned after 200 ms, and a listed event needs time to have its effect.
constexpr Duration kAfterLastEvent = Milliseconds(500);

}  // namespace

EventBudget::EventBudget(const Scenario& scenario, uint64_t seed)
    : events_(scenario.event_budget), faults_end_earliest_(Instant{} + kAfterLastEvent) {
  for (const Fault& event : scenario.events) {
    faults_end_earliest_ = std::max(faults_end_earliest_, event.at + kAfterLastEvent);
  }
  if (SubSeed(seed, "event budget") % kUnlimitedOneIn == 0) {
    faults_end_earliest_ = Instant{} + scenario.fault_time;
  }
}

bool EventBudget::EndsFaults(Instant now, uint64_t events) const {
  return applies() && now >= faults_end_earliest_ && events >= events_ * 2 / 3;
}

}  // namespace paxosstore::sim
