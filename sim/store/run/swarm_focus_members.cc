// These functions turn a randomly drawn scenario into one that stresses forwarding or
// membership changes. See swarm_focus.h.
#include <algorithm>

#include "core/replica/context/shard_options.h"
#include "sim/store/run/swarm_focus.h"

namespace paxosstore::sim {
namespace {

// The slots move often, and the links are fast enough for many changes in one run.
void MoveSlotsOften(RandomStream& random, Scenario* scenario) {
  const uint64_t shape = random.Below(4);
  SetShape(scenario, shape < 2 ? 4 : 6, 3, shape % 2 == 0 ? 1 : 2);
  if (shape == 3) SetShape(scenario, 5, 3);
  LatencyModel& link = scenario->world.link.latency;
  link.base = std::min(link.base, Microseconds(640));
  scenario->faults["member_changes"] = RateOf(40 << random.Below(3), 50);
}

}  // namespace

// Many requests arrive at nodes without a replica of their object.
void DrawForwardingRun(RandomStream& random, Scenario* scenario) {
  random.Below(2) == 0 ? SetShape(scenario, 6) : SetShape(scenario, 5, 3);
  WorkloadSpec& workload = scenario->workload;
  workload.clients = 8;
  workload.sticky = {};
  FaultSpec& faults = scenario->faults;
  faults.crash_all_nodes = {};
  const uint64_t kind = random.Below(8);
  if (kind == 0) {
    // Nothing fails, but now and then a message is late, and others overtake it.
    workload = {.clients = 24, .objects = 48, .hot = {}, .think = Milliseconds(1), .sticky = {}};
    scenario->world.link.latency = {Microseconds(160), Microseconds(80), {}, {}};
    scenario->world.link.reorder = {1, 50};
    scenario->world.disk.sync_latency.base = Microseconds(1280);
    *scenario->world.shard = {};
    return;
  }
  if (kind < 3) {
    // The faults end early, and the nodes have many seconds to return to their usual routes.
    workload = {.clients = 6, .objects = 12, .think = Milliseconds(40), .sticky = {}};
    scenario->world.shard->request_timeout = Seconds(1);
    faults["crashes"] = faults["partitions"] = RateOf(300, 300);
    faults["crashes"].until = faults["partitions"].until = Milliseconds(900);
    scenario->event_budget = 0;
    return;
  }
  // The clients send each request only once, so a wrong "not done" is not hidden by a retry.
  workload.nameless = {random.Below(4), 3};
  workload.patient = true;
  if (random.Below(2) == 0) {
    scenario->world.shard->answer_piece_bytes = 16;
    workload.sizes.value_bytes = std::max(workload.sizes.value_bytes, 64u);
  }
  if (random.Below(2) == 0) scenario->world.link.duplicate = scenario->world.link.reorder = {1, 8};
  for (FaultRate* rate :
       {&faults["crashes"], &faults["pauses"], &faults["partitions"], &faults["bad_links"],
        &faults["connection_resets"], &faults["bandwidth"], &faults["planned_stops"]}) {
    if (random.Below(3) == 0) *rate = RateOf(100 << random.Below(3), 100 << random.Below(5));
  }
  if (!faults["bandwidth"].on()) return;
  // The queues of the narrow links hold more than can be sent in the time of a request.
  workload.sizes.value_bytes = std::max(workload.sizes.value_bytes, 4096u);
  workload.sizes.elements = Sizes().elements;
  *scenario->world.shard = {.request_timeout = Milliseconds(400)};
}

// Slots move and nodes are stopped while nothing fails, so clients must notice nothing.
void DrawPlannedChangesRun(RandomStream& random, Scenario* scenario) {
  MoveSlotsOften(random, scenario);
  WorkloadSpec& workload = scenario->workload;
  const uint64_t clients = random.Below(3);
  if (clients == 0) UseQueues(random, &workload);
  if (clients == 1) {
    workload = {.clients = 6, .objects = 2, .mix = {{"append", 3}, {"get", 1}, {"del", 1}}};
    workload.use.pipelines = {1, 1};
  }
  if (clients == 2 && random.Below(2) == 0) workload.use.pipelines = {1, 1};
  workload.think = Milliseconds(2 << random.Below(3));
  if (random.Below(2) == 0) *scenario->world.shard = {};
  if (random.Below(3) == 0) scenario->faults["planned_stops"] = RateOf(1500, 50);
}

// Nodes fail at the steps of frequent changes, and are back soon enough to meet the next ones.
void DrawInterruptedChangesRun(RandomStream& random, Scenario* scenario) {
  MoveSlotsOften(random, scenario);
  scenario->workload.think = std::max(scenario->workload.think, Milliseconds(32));
  FaultSpec& faults = scenario->faults;
  faults.faults_at_steps = {1, 1};
  if (random.Below(2) == 0) faults["wipes"] = RateOf(1000, 20);
  if (random.Below(2) == 0) faults["crashes"] = RateOf(200, 10);
  if (random.Below(2) == 0) faults["slow_links"] = RateOf(500, 1000);
}

}  // namespace paxosstore::sim
