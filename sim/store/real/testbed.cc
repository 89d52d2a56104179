#include "sim/store/real/testbed.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "core/base/status_macros.h"
#include "sim/store/real/abilities.h"
#include "sim/store/real/etcd_requests.h"
#include "sim/store/run/fault_plan.h"

namespace paxosstore::sim::real {
namespace {

constexpr Duration kLookEvery = Milliseconds(250);

// Returns a disk size that covers the store's free-space reserve, its log segments and the data of
// a run. The disk is in memory.
uint64_t SmallDiskBytes(const sim::WorldOptions& world) {
  const uint64_t segments =
      sim::PlacementOf(world).shards() * (world.store.spare_segments + uint64_t{3});
  return world.store.free_bytes_min + segments * world.store.segment_bytes + (64 << 20);
}

// Prints a line and flushes it, because progress output follows.
void Say(const std::string& line) {
  std::printf("  %s\n", line.c_str());
  std::fflush(stdout);
}

Machines SeparateNodes(uint32_t nodes, const RealOptions& options) {
  if (options.one_machine) return OneMachine(nodes);
  absl::StatusOr<Machines> machines = MakeMachines(nodes);
  if (machines.ok()) return *std::move(machines);
  Say("the nodes share one network: " + std::string(machines.status().message()));
  return OneMachine(nodes);
}

bool FillsDisks(const sim::FaultPlan& plan) {
  return std::any_of(plan.begin(), plan.end(),
                     [](const auto& fault) { return fault.kind == sim::faults::kFullDisk; });
}

// Called only if the plan fills disks, because a disk in memory syncs faster than a real one.
absl::Status MountDisks(const std::vector<NodePlan>& nodes, uint64_t bytes) {
  for (const NodePlan& node : nodes) {
    RETURN_IF_ERROR(MountSmallDisk(node.data, bytes));
  }
  return absl::OkStatus();
}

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

absl::StatusOr<std::unique_ptr<Testbed>> PrepareTestbed(const sim::Scenario& scenario,
                                                        uint64_t seed, const RealOptions& options) {
  const bool etcd = options.system == kEtcd;
  if (const std::string why = etcd ? WhyNotEtcd(scenario.workload) : ""; !why.empty()) {
    return absl::InvalidArgumentError(why);
  }
  Machines machines = SeparateNodes(scenario.world.nodes, options);
  ASSIGN_OR_RETURN(std::vector<NodePlan> nodes,
                   options.system.empty()
                       ? PlanNodes(scenario, options.binary, options.other_binary, options.folder,
                                   machines.hosts)
                       : PlanOtherSystem(options.system, options.folder, machines.hosts));
  sim::FaultPlan faults = PlanFaults(scenario, seed);
  Means means;
  means.network = !machines.networks.empty();
  means.other_system = !options.system.empty();
  means.without_libc = etcd;
  means.whole_nodes = scenario.level == sim::Level::kNodes;
  means.preloaded = std::filesystem::exists(options.preloaded);
  means.disks =
      means.network && FillsDisks(faults) && MountDisks(nodes, SmallDiskBytes(scenario.world)).ok();
  for (const std::string& line : Differences(scenario, means)) Say(line);
  for (const std::string& line : Adapt(means, &faults)) Say(line);
  const sim::LinkOptions of_clients{scenario.workload.latency, scenario.workload.loss, {}, {}, {}};
  LinkTable links(seed, scenario.world.nodes, scenario.world.link, of_clients);
  for (uint32_t from = 1; from <= scenario.world.nodes; ++from) {
    for (uint32_t to = 1; to <= scenario.world.nodes; ++to) {
      if (InDifferentRegions(scenario.world, NodeId(from), NodeId(to)))
        links.SetDistance(from, to, scenario.world.between_regions);
    }
  }
  // Our own nodes always preload the library, because it also counts syncs.
  const bool preloads = options.system.empty() ||
                        std::any_of(faults.begin(), faults.end(), [](const sim::Fault& fault) {
                          return IsOfMachine(fault.kind);
                        });
  return std::make_unique<Testbed>(TestbedPlan{seed, std::move(nodes), std::move(machines),
                                               std::move(links), preloads ? options.preloaded : "",
                                               std::move(faults)});
}

}  // namespace paxosstore::sim::real
