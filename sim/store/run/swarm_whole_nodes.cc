// A swarm draws the settings and faults that only runs with whole nodes have.
#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "core/replica/context/shard_options.h"
#include "sim/store/clients/resp_clients.h"
#include "sim/store/nodes/mistakes/mistakes.h"
#include "sim/store/run/faults/fault_table.h"
#include "sim/store/run/swarm.h"
#include "storage/log/file_format.h"

namespace paxosstore::sim {
namespace {

void DrawNodeOptions(RandomStream& random, Scenario* scenario) {
  WorldOptions& world = scenario->world;
  NodeOptions& node = scenario->node;
  // A real node repairs itself whenever it has peers.
  world.store.repair = world.nodes > 1;
  world.majority_may_be_lost = world.wire = false;
  world.disk.bad_sectors = {};
  // Clients and the operator create hundreds of objects. The limits on the time of a recovery
  // assume that a round of anti-entropy over them takes seconds.
  world.shard->anti_entropy_objects = ShardOptions().anti_entropy_objects;
  if (world.nodes == 3 && random.Below(4) == 0) world.shards = 3;
  node.threads = static_cast<uint32_t>(1 + random.Below(world.shards + 1));
  node.host_names = random.Below(3) == 0;
  node.has_secret = random.Below(4) != 0;
  if (random.Below(3) == 0) node.socket_buffer_bytes = uint64_t{512} << random.Below(6);
  // A connection carries one buffer in each round trip. The limits on the time of a recovery or a
  // backup assume about a megabyte a second, which is one byte a microsecond.
  const Duration round_trip =
      (world.link.latency.base + world.link.latency.jitter / 2 + world.between_regions) * 2;
  node.socket_buffer_bytes =
      std::max(node.socket_buffer_bytes, static_cast<uint64_t>(round_trip.ns / Microseconds(1).ns));
}

void DrawServerSettings(RandomStream& random, ServerSettings* server) {
  if (random.Below(3) == 0) server->password = "s3same";
  server->forward = random.Below(5) != 0;
  server->fan_out = random.Below(8) != 0;
  if (random.Below(2) == 0) server->output_max = 1 << 20;
  // Only a flood reaches this limit, because each client has at most five connections to a node.
  if (random.Below(server->password.empty() ? 16 : 2) == 0) server->clients_max = 48;
  if (random.Below(8) == 0) server->idle_timeout = Seconds(1);
  if (random.Below(8) == 0) server->drain_max = Seconds(random.Below(2) == 0 ? 1 : 10);
}

// Lets the clients use what the settings of the nodes are about, and faults meet their commands.
void MatchClientsAndNodes(RandomStream& random, Scenario* scenario) {
  RespUse& use = scenario->workload.resp;
  if (scenario->node.server.clients_max > 0 && use.logins.numerator > 0) use.logins = {1, 4};
  // With small buffers or thresholds a burst would use up the run's events before it has been sent.
  if (scenario->node.socket_buffer_bytes < NodeOptions().socket_buffer_bytes ||
      !scenario->thresholds.empty())
    use.bursts = {};
  // These faults take only a moment, so at their usual rate they rarely hit a command in progress.
  FaultSpec& faults = scenario->faults;
  if (random.Below(4) == 0) faults["connection_resets"].every = Milliseconds(50);
  if (random.Below(2) == 0) {
    // A stop during the founding would count as a fault, and nothing would be promised about it.
    faults["planned_stops"] = {.every = Milliseconds(500),
                               .length_min = Milliseconds(1),
                               .length_max = Milliseconds(100),
                               .from = Milliseconds(600)};
  }
}

// Removes all faults except planned operations, which must lose nothing.
void KeepPlannedOperations(Scenario* scenario) {
  const FaultSpec drawn = std::exchange(scenario->faults, {});
  scenario->faults["member_changes"] = drawn["member_changes"];
  scenario->faults["planned_stops"] = drawn["planned_stops"];
  scenario->faults["procedures"] = drawn["procedures"];
  scenario->buggify = Ratio{0, 100};
  scenario->world.shard->request_timeout =
      std::max(scenario->world.shard->request_timeout, ShardOptions().request_timeout);
}

// Returns the name of a mistake that applies to the running cluster. Few clusters can do without a
// member, so those get the removed machine more often.
std::string_view DrawMistakeName(RandomStream& random, const WorldOptions& world) {
  const uint32_t members = world.initial_members > 0 ? world.initial_members : world.nodes;
  if (members > 3 && random.Below(3) == 0) return kRemovedMachine;
  std::vector<std::string_view> names(GeneralMistakeNames().begin(), GeneralMistakeNames().end());
  std::erase(names, kInterruptedFounding);
  std::erase(names, kRemovedMachine);
  return names[random.Below(names.size())];
}

// Lets node 1 begin with an older version. In most of these runs the operator then upgrades it.
void DrawUpgrade(RandomStream& random, Scenario* scenario) {
  scenario->world.old_data_format = static_cast<uint32_t>(
      storage::kOldestDataFormat + random.Below(storage::kDataFormat - storage::kOldestDataFormat));
  // The pages of HSCAN grow only for hashes in the old layout.
  scenario->thresholds["ScanReadNames"] = 16;
  if (random.Below(4) == 0) return;
  const Instant at =
      Instant() + random.Between({}, std::min(Milliseconds(600), scenario->fault_time));
  scenario->events.push_back({.at = at, .kind = faults::kProcedure, .detail = "rolling-upgrade"});
  scenario->events.back().node = NodeId(static_cast<uint32_t>(1 + random.Below(3)));
}

void AddMistake(RandomStream& random, std::string_view name, Instant at, Scenario* scenario) {
  Fault fault{.at = at, .kind = faults::kMistake, .detail = std::string(name)};
  fault.amount = static_cast<int64_t>(random.Below(1'000'000));
  fault.node = NodeId(static_cast<uint32_t>(1 + random.Below(scenario->world.nodes)));
  scenario->events.push_back(std::move(fault));
}

}  // namespace

void DrawTls(RandomStream& random, Scenario* scenario) {
  if (random.Below(4) != 0) return;
  constexpr const char* kModes[] = {"off",      "optional", "required",
                                    "required", "required", "required"};
  NodeOptions& node = scenario->node;
  node.server.tls = kModes[random.Below(4)];
  node.peer_tls = kModes[random.Below(std::size(kModes))];
  const Instant at = Instant() + std::min(random.Between(Milliseconds(300), Milliseconds(900)),
                                          scenario->fault_time);
  const bool is_required = node.peer_tls == "required";
  if (is_required && scenario->faults["mistakes"].on()) {
    AddMistake(random, "wrong certificate", at, scenario);
  } else if (scenario->faults["procedures"].on() || scenario->faults["mistakes"].on()) {
    scenario->events.push_back(
        {.at = at, .kind = faults::kProcedure, .detail = is_required ? "rotate-ca" : "enable-tls"});
    scenario->events.back().node = NodeId(1);
  }
}

void DrawSingleObjects(RandomStream& random, Scenario* scenario) {
  const WorldOptions& world = scenario->world;
  // The setting single_objects is turned off in two kinds of runs. A cluster cannot adopt it while
  // a node runs an older version, and all keys of a prefix may not fit into one object if the run
  // lowers the size limit of objects.
  const bool is_possible = world.old_data_format == 0 &&
                           world.shard->object_bytes_max >= ShardOptions().object_bytes_max;
  bool& declares = scenario->node.server.single_objects;
  declares = is_possible && (declares || random.Below(6) == 0);
}

void DrawWholeNodes(RandomStream& random, Scenario* scenario) {
  DrawNodeOptions(random, scenario);
  DrawServerSettings(random, &scenario->node.server);
  DrawRespUse(random, &scenario->workload);
  MatchClientsAndNodes(random, scenario);
  FaultSpec& spec = scenario->faults;
  // At the rate of the other families, too few runs would have two operators at once.
  if (scenario->world.initial_members > 0 && random.Below(3) == 0)
    spec["competing_changes"] = {
        .every = Milliseconds(400), .length_min = Milliseconds(20), .length_max = Seconds(2)};
  if (random.Below(3) == 0) spec["procedures"].every = {};
  // Procedures and mistakes take turns, and few fit into a run. So the runs without procedures are
  // those that are sure to have a mistake.
  if (random.Below(2) == 0 && spec["procedures"].on()) spec["mistakes"].every = {};
  if (scenario->world.nodes >= 3 && !spec["mistakes"].on() && random.Below(8) == 0)
    DrawUpgrade(random, scenario);
  if (random.Below(3) == 0) return KeepPlannedOperations(scenario);
  if (!spec["mistakes"].on()) return;
  // Many mistakes need the one loss of data that a run may have, which damage would claim first.
  for (const FaultFamilyRow& family : FaultFamilyRows()) {
    if (family.effect == FaultEffect::kDamage) spec[family.field].every = {};
  }
  for (const char* family : {"read_errors", "misreads", "rollbacks"}) spec[family].every = {};
  if (random.Below(4) == 0) AddMistake(random, kInterruptedFounding, Instant(), scenario);
  if (spec["procedures"].on()) return;
  const std::string_view name = DrawMistakeName(random, scenario->world);
  const Instant at = Instant() + random.Between(Milliseconds(300), Milliseconds(1300));
  AddMistake(random, name, std::min(at, Instant() + scenario->fault_time), scenario);
}

}  // namespace paxosstore::sim
