// These functions turn a randomly drawn scenario into one that stresses a single kind of request:
// blocking commands, transactions, reads of a busy key, writes beyond the backlog limit, or large
// values. See swarm_focus.h.
#include <algorithm>

#include "core/replica/context/shard_options.h"
#include "sim/store/clients/workload/commands/forms.h"
#include "sim/store/run/swarm_focus.h"

namespace paxosstore::sim {
namespace {

// The files and steps that a swarm usually draws are so small that a large collection would take
// minutes. So the engines get their default sizes, except those that make them flush and merge.
void UseLargerEngines(storage::EngineOptions* engines) {
  engines->bitcask = {};
  engines->lsm = {};
  engines->main_delta = {};
  engines->bitcask.segment_bytes = engines->main_delta.log_file_bytes = 64 << 10;
  engines->lsm.memtable_bytes = engines->lsm.table_bytes = 32 << 10;
  engines->lsm.level1_bytes = engines->main_delta.main_file_bytes = 128 << 10;
  engines->main_delta.delta_bytes_min = 8 << 10;
}

// Node 1 restarts without a link to node 3. It then knows only two clocks, and they differ.
void HideTimeFromFirstNode(Scenario* scenario) {
  scenario->faults["clocks"] = RateOf(2000, 1);
  const Instant at = Instant() + Seconds(1);
  const NodeId node(1);
  FaultPlan& events = scenario->events;
  events.push_back({.at = at, .kind = faults::kCutLink, .node = node, .nodes = 0b100});
  events.push_back({.at = at + Milliseconds(100), .kind = faults::kKillProcess, .node = node});
  events.push_back({.at = at + Milliseconds(101), .kind = faults::kRestart, .node = node});
}

// Most commands get the same weight. Those that remove a key are rare, and so is XADD with the
// clock, after which the other ids of the grammar are too small.
uint32_t WeightInLongTransactions(const CommandForm& form) {
  // These two show the whole state of a key, before later commands overwrite a mistake.
  if (form.name == "dump" || form.name == "pexpiretime") return 8;
  if (IsForAnyType(form.name) || form.name == "xadd/clock") return 1;
  if (form.name == "xgroup" || form.name == "xreadgroup") return 25;
  return std::max(form.weight, 10u);
}

void SliceAllWrites(Scenario* scenario) {
  scenario->thresholds["UnslicedCost"] = 1'000;
  scenario->thresholds["SliceCost"] = 4'000;
}

}  // namespace

// Blocked requests wait for rare writes. Either nothing fails, or two nodes are cut off for long.
void DrawWaitersRun(RandomStream& random, Scenario* scenario) {
  SetShape(scenario, random.Below(2) == 0 ? 3 : 6);
  UseQueues(random, &scenario->workload);
  scenario->workload.clients += 4;
  scenario->workload.think = Milliseconds(50 << random.Below(4));
  scenario->workload.mix = {{"rpush", 2u << random.Below(2)}, {"blpop", 3}};
  ShardOptions& shard = *scenario->world.shard;
  shard.queue_per_object_max = shard.queue_total_max = 100;
  shard.heartbeat_every = Milliseconds(125);
  if (random.Below(2) == 0) return;
  scenario->workload.mix = {{"rpush", 1}, {"blpop", 8}};
  const Instant at = Instant() + random.Between(Milliseconds(300), Seconds(1));
  for (const NodeId node : {NodeId(1), NodeId(2)})
    scenario->events.push_back({.at = at, .kind = faults::kIsolate, .node = node});
}

// Nodes are cut off briefly while blocked requests wait for rare writes. Anti-entropy is as slow as
// in a store with many keys, so it does not make up for the lost messages.
void DrawMissedWakeUpsRun(RandomStream& random, Scenario* scenario) {
  SetShape(scenario, 3);
  *scenario->world.shard = {.anti_entropy_every = Seconds(8)};
  scenario->world.link = {};
  scenario->world.disk.sync_latency = DiskOptions().sync_latency;
  WorkloadSpec& workload = scenario->workload;
  UseQueues(random, &workload);
  workload.clients = 120;
  workload.objects = 40;
  workload.hot = {};
  workload.think = Seconds(6);
  workload.mix = {{"rpush", 1}, {"blpop", 30}};
  Instant at = Instant() + Seconds(4);
  for (uint32_t i = 0; i < 12; ++i) {
    scenario->events.push_back({.at = at, .kind = faults::kIsolate, .node = NodeId(1 + i % 3)});
    at = at + random.Between(Milliseconds(500), Seconds(2));
    scenario->events.push_back({.at = at, .kind = faults::kUnblock, .node = NodeId()});
    at = at + Seconds(3);
  }
  scenario->fault_time = at - Instant();
  scenario->event_budget = 0;
}

// Blocked requests keep popping, so that faults hit pops in flight. An object remembers so few
// requests that the retries of these pops expire.
void DrawBusyQueuesRun(RandomStream& random, Scenario* scenario) {
  UseQueues(random, &scenario->workload);
  scenario->workload.clients = 8;
  scenario->workload.think = Milliseconds(4 << random.Below(3));
  scenario->workload.mix = {{"rpush", 4}, {"blpop", 2}, {"ltrim", 1}};
  scenario->world.shard->request_window = 1u << random.Below(3);
  scenario->faults["partitions"] = RateOf(500, 3000);
}

// Reads yield after each element, so that writes, expiry and faults happen in the middle of them.
void DrawLongReadsRun(RandomStream& random, Scenario* scenario) {
  scenario->world.shard->read_elements_max = 1;
  WorkloadSpec& workload = scenario->workload;
  workload = {.clients = 6,
              .objects = 1,
              .tagged_of_ten = 10,
              .mix = {{"hset", 6}, {"hgetall", 6}, {"eval/scan", 3}, {"pexpire", 1}},
              .think = Milliseconds(4 << random.Below(3))};
  workload.of_ten[static_cast<size_t>(model::KeyType::kHash)] = 10;
  workload.sizes = {.elements = 96, .keys_per_tag = 4, .time_to_live = Milliseconds(200)};
  workload.use.pipelines = workload.use.transactions = {1, 4};
  if (random.Below(2) == 0) {
    SliceAllWrites(scenario);
    // Replicas that do not delegate their writes choose entries between each other's slices.
    if (random.Below(4) != 0) scenario->world.old_data_format = 14;
    workload.mix.push_back({"eval/hset", 6});
    workload.think = Milliseconds(4);
  }
  if (random.Below(3) != 0) return;
  // The copy of a forwarded read arrives while the replica is still evaluating the original.
  SetShape(scenario, 6);
  scenario->world.link.latency = {Microseconds(40), Microseconds(320), {}, {}};
  scenario->world.link.duplicate = {1, 4};
}

// Hashes are converted and strings are split into chunks, while clients use and watch them.
void DrawLayoutsRun(RandomStream& random, Scenario* scenario) {
  scenario->thresholds["ConvertedFields"] = 1;
  scenario->thresholds["FirstChunkBits"] = 2;
  scenario->thresholds["ScanReadNames"] = 16;
  if (random.Below(3) == 0) SliceAllWrites(scenario);
  // Hashes and large strings are stored in data format 14 until node 1 is upgraded.
  scenario->world.old_data_format = 14;
  scenario->events.push_back(
      {.at = Instant() + random.Between(Milliseconds(200), Milliseconds(600)),
       .kind = faults::kExchangeBuild,
       .node = NodeId(1)});
  WorkloadSpec& workload = scenario->workload;
  workload = {.clients = 5,
              .objects = 4u << random.Below(3),
              .tagged_of_ten = 1,
              .mix = {{"hset", 12}, {"append", 8}, {"hrandfield", 3}, {"get", 3}},
              .think = Milliseconds(4 << random.Below(3))};
  for (const char* form : {"hdel", "hget", "hgetall", "eval/scan", "set", "setrange", "getrange",
                           "bitfield", "bitcount", "del", "copy", "rename", "dump", "pexpire"})
    workload.mix.push_back({form, 1});
  workload.of_ten[static_cast<size_t>(model::KeyType::kHash)] = 5;
  workload.sizes.elements = 24;
  workload.use.transactions = {1, 4};
}

// Transactions watch keys that share a tag, while other clients keep undoing each other's writes.
void DrawTransactionsRun(RandomStream& random, Scenario* scenario) {
  scenario->workload = {.clients = 8,
                        .objects = 1,
                        .tagged_of_ten = 10,
                        .mix = {{"incr", 3}, {"decr", 3}, {"del", 1u << random.Below(3)}},
                        .think = Milliseconds(10)};
  scenario->workload.use.transactions = {1, 3};
  if (random.Below(3) == 0) return;
  // Many keys come and go, so that the object cannot keep all their removals in its head.
  scenario->thresholds["RemovalsInHead"] = 1;
  scenario->workload.sizes.keys_per_tag = static_cast<uint32_t>(3 + random.Below(4));
  scenario->workload.clients = 16;
  scenario->workload.mix.insert(scenario->workload.mix.end(), {{"rename", 2}, {"copy", 1}});
  scenario->workload.use.listings = {random.Below(2), 8};
  scenario->workload.use.flushes = {1, 1};
}

// One client sends long transactions with all data commands. A command costs far less than a
// request, so these runs execute most of the commands of a campaign.
void DrawLongTransactionsRun(RandomStream& random, Scenario* scenario) {
  SetShape(scenario, 3);
  WorldOptions& world = scenario->world;
  *world.shard = {.anti_entropy_every = Milliseconds(250)};
  world.link = {};
  world.disk.sync_latency = DiskOptions().sync_latency;
  world.disk.free_bytes = UINT64_MAX;
  world.store.segment_bytes = 256 << 10;
  UseLargerEngines(&world.engines);
  WorkloadSpec& workload = scenario->workload;
  workload = {.clients = 1,
              .objects = 20,
              .tagged_of_ten = 10,
              .hot = {},
              .of_ten = {0, 1, 1, 1, 1, 2, 2},
              .unusual_arguments = {1, 3},
              .transaction_length = 170,
              .sizes = {.value_bytes = 50, .keys_per_tag = 3},
              .final_reads = true,
              .think = Milliseconds(25),
              .nameless = {1, 1}};
  if (random.Below(3) == 0) workload.sizes.elements = random.Below(2) == 0 ? 4 : 32;
  workload.sizes.time_to_live = Milliseconds(int64_t{4} << random.Below(12));
  for (size_t type = 0; type < model::kKeyTypes; ++type) {
    for (const CommandForm* form : FormsFor(static_cast<model::KeyType>(type))) {
      const bool is_slow = form->name.starts_with("eval") || form->name.ends_with("/old");
      if (is_slow || std::ranges::count(workload.mix, form->name, &CommandWeight::command) > 0)
        continue;
      workload.mix.push_back({form->name, WeightInLongTransactions(*form)});
    }
  }
  if (random.Below(4) == 0) HideTimeFromFirstNode(scenario);
  // Few runs have this focus, so they lower the thresholds of the data types more often.
  for (const char* name :
       {"ExpiredKeys", "ListRemovals", "PickedFromAll", "RankLevelBits", "RebuiltElements",
        "ScriptScanKeys", "ScriptScanNames", "TableIndexKeys"}) {
    if (random.Below(2) == 0) scenario->thresholds.emplace(name, 1 + random.Below(2));
  }
  scenario->event_budget = 0;
}

// One client sends transactions in which about half of the commands are random scripts.
void DrawScriptsRun(RandomStream& random, Scenario* scenario) {
  DrawLongTransactionsRun(random, scenario);
  WorkloadSpec& workload = scenario->workload;
  workload.objects = 10;
  workload.of_ten = {0, 2, 0, 1, 2, 2, 1};
  workload.transaction_length = 8;
  workload.mix = {{"pexpire", 3}};
  for (const CommandForm& form : FormsOf("any type: scripts"))
    workload.mix.push_back(
        {form.name, form.name == "eval/libraries" || form.name == "eval/limit" ? 25u : 12});
}

// One node writes an object without a pause, and the others read it.
void DrawReadersRun(RandomStream& random, Scenario* scenario) {
  SetShape(scenario, random.Below(4) == 0 ? 5 : 3);
  LatencyModel& link = scenario->world.link.latency;
  link = {Microseconds(1280 << random.Below(2)), Microseconds(20 << random.Below(4)), {}, {}};
  *scenario->world.shard = {.backoff = Milliseconds(4 << random.Below(3))};
  scenario->workload = {.clients = 5,
                        .objects = 1,
                        .tagged_of_ten = 0,
                        .mix = {{"incrby", 1}},
                        .think = Microseconds(200),
                        .patient = true,
                        .readers = 2};
  if (random.Below(2) == 0) scenario->faults["connection_resets"] = RateOf(1500, 1);
  if (random.Below(2) == 0) scenario->faults["one_way_links"] = RateOf(1000, 20);
  scenario->fault_time = Seconds(4);
  scenario->event_budget = 0;
}

// The clients write more than the backlog limit allows, and some disks stall.
void DrawBacklogRun(RandomStream& random, Scenario* scenario) {
  SetShape(scenario, 3);
  WorldOptions& world = scenario->world;
  *world.shard = {.request_timeout = Milliseconds(400),
                  .backlog_bytes_max = 4096u << random.Below(3)};
  world.link.latency.base = std::min(world.link.latency.base, Milliseconds(2));
  world.disk.free_bytes = UINT64_MAX;
  WorkloadSpec& workload = scenario->workload;
  workload = {.clients = 8, .objects = 40, .hot = {}, .think = Milliseconds(10), .sticky = {1, 1}};
  workload.sizes.value_bytes = 2048;
  if (random.Below(2) == 0) {
    // The engines would keep everything in memory for long, if nobody asked them to flush.
    workload.of_ten[static_cast<size_t>(model::KeyType::kHash)] = 10;
    world.engines.lsm.memtable_bytes = 1 << 20;
    world.engines.bitcask.flush_bytes = world.engines.main_delta.flush_bytes = 1 << 20;
    return;
  }
  workload.nameless = {1, 1};
  // Cold keys have to wait for the stalled disks too.
  if (random.Below(2) == 0) world.shard->resident_objects_max = 2;
  if (random.Below(4) == 0) world.shard->queue_total_max = 4;
  const Instant at = Instant() + random.Between(Milliseconds(200), Milliseconds(400));
  const Duration length = Milliseconds(100 << random.Below(6));
  for (const NodeId node : {NodeId(1), NodeId(2)})
    scenario->events.push_back(
        {.at = at, .kind = faults::kStallDisk, .node = node, .length = length});
}

// One collection grows to thousands of elements, or to large ones. Few clients use it, so that its
// history stays cheap to check, and it is copied at the default rate.
void DrawLargeCollectionsRun(RandomStream& random, Scenario* scenario) {
  SetShape(scenario, 3);
  *scenario->world.shard = {.anti_entropy_every = Milliseconds(120)};
  scenario->world.link = {};
  scenario->world.store.segment_bytes = 256 << 10;
  scenario->thresholds.clear();
  UseLargerEngines(&scenario->world.engines);
  const auto type = static_cast<model::KeyType>(1 + random.Below(model::kKeyTypes - 1));
  WorkloadSpec& workload = scenario->workload;
  workload = {.clients = 2,
              .objects = 1,
              .tagged_of_ten = random.Below(2) == 0 ? 10u : 0,
              .wrong_type = {},
              .mix = {{"copy", 2}, {"dump", 1}},
              .final_reads = true,
              .think = Milliseconds(50)};
  workload.of_ten[static_cast<size_t>(type)] = 10;
  for (const CommandForm& form : FormsOf(SectionOf(type))) {
    if (form.name == "xadd" || form.name == "xadd/clock" || form.name == "table.drop") continue;
    const uint32_t weight = form.note == "grows" ? 40 : form.name == "del" ? 1 : form.weight;
    workload.mix.push_back({form.name, std::max(weight, 1u)});
  }
  const bool has_values = type != model::KeyType::kSet && type != model::KeyType::kSortedSet;
  if (has_values && random.Below(3) == 0) {
    workload.sizes.value_bytes = 16'384u << random.Below(4);
  } else {
    workload.sizes.elements = 512u << random.Below(4);
  }
  scenario->fault_time = Seconds(3);
  for (const char* family : {"crashes", "partitions", "wipes"}) {
    if (random.Below(2) == 0) scenario->faults[family] = RateOf(1000, 600);
  }
}

// The values are so large that they take a noticeable time on the links and disks.
void DrawLargeValuesRun(RandomStream& random, Scenario* scenario) {
  SetShape(scenario, 3);
  WorldOptions& world = scenario->world;
  *world.shard = {.backoff = Microseconds(250 << random.Below(5)),
                  .anti_entropy_every = Milliseconds(60 << random.Below(2)),
                  .small_value_bytes_max = 1024};
  if (random.Below(2) == 0) {
    for (const char* name : {"CatchUpQueueBytes", "DonorQueueBytes", "RangeQueueBytes",
                             "RepairQueueBytes", "UnanimousValueBytes"})
      scenario->thresholds[name] = 1024;
  }
  world.link.latency.base = std::min(world.link.latency.base, Milliseconds(5));
  world.store.segment_bytes = 256 << 10;
  WorkloadSpec& workload = scenario->workload;
  workload = {.clients = 4,
              .objects = 2u << random.Below(3),
              .tagged_of_ten = 0,
              .mix = {{"set", 3}, {"get", 1}}};
  workload.sizes.value_bytes = 8192u << random.Below(5);
  scenario->fault_time = Seconds(3);
  FaultSpec& faults = scenario->faults;
  faults.bandwidth_min = 100'000;
  if (random.Below(3) == 0) {
    // The links are fast, but a value is often still in them when the one before it is chosen.
    faults.bandwidth_min = 4'000'000;
    world.link.latency = LinkOptions().latency;
    world.disk.sync_latency = DiskOptions().sync_latency;
    workload.think = Milliseconds(2);
    workload.sizes.value_bytes = 128 << 10;
    scenario->fault_time = Milliseconds(600);
  }
  faults["bandwidth"] = RateOf(400, 1000);
  for (FaultRate* rate : {&faults["disk_stalls"], &faults["crashes"], &faults["one_way_links"]}) {
    if (random.Below(2) == 0) *rate = RateOf(500, 600);
  }
  // In this data format the digests of anti-entropy also list the objects that are being written.
  if (random.Below(3) == 0) world.old_data_format = 14;
}

}  // namespace paxosstore::sim
