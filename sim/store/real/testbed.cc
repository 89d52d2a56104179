#include "sim/store/real/testbed.h"

#include <utility>

namespace paxosstore::paxsim::real {
namespace {

constexpr Duration kLookEvery = Milliseconds(250);

}  // namespace

Testbed::Testbed(TestbedPlan plan)
    : machines_(std::move(plan.machines)),
      machine_faults_(plan.preloaded, &plan.nodes),
      links_(machines_.interfaces.empty()
                 ? nullptr
                 : std::make_unique<Links>(machines_.interfaces, plan.links)),
      cluster_(std::move(plan.nodes), machines_.networks),
      disks_(&cluster_, plan.seed),
      injector_({&cluster_, &disks_, &machine_faults_, links_.get()}, std::move(plan.faults)),
      vitals_(cluster_.nodes().size()) {}

Testbed::~Testbed() {
  for (const NodeId node : cluster_.nodes()) cluster_.Kill(node);
}

void Testbed::Step(Instant now) {
  injector_.Tick(now);
  cluster_.Supervise(now);
  if (now < looked_at_ + kLookEvery) return;
  looked_at_ = now;
  for (const NodeId node : cluster_.nodes()) vitals_[node.value() - 1].Look(cluster_.pid(node));
}

std::optional<NodeId> Testbed::FindSilent() const {
  for (const NodeId node : injector_.changes().members()) {
    if (!WhyNotServing(cluster_.plan(node).address).empty()) return node;
  }
  return std::nullopt;
}

std::vector<Address> Testbed::Addresses(const std::vector<NodeId>& nodes) const {
  std::vector<Address> addresses;
  for (const NodeId node : nodes) addresses.push_back(cluster_.plan(node).address);
  return addresses;
}

sim::LinkCounters Testbed::links() const {
  return links_ == nullptr ? sim::LinkCounters() : links_->counters();
}

}  // namespace paxosstore::paxsim::real
