// Binds a scenario's cluster, network, disk, workload, phases and checks.
#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/numbers.h"
#include "core/wire/frame.h"
#include "net/node/settings/shard_settings.h"
#include "scenarios/bind.h"
#include "scenarios/chance.h"
#include "sim/store/clients/workload/commands/forms.h"
#include "sim/store/oracles/ledger.h"
#include "sim/store/run/end_phases.h"
#include "sim/store/run/faults/store_faults.h"
#include "sim/store/run/thresholds.h"
#include "storage/log/file_format.h"

namespace paxosstore::scenarios {
namespace {

template <typename Io>
void BindCluster(const Io& io, sim::WorldOptions* world) {
  const auto can_found = [](uint32_t nodes) { return nodes == 1 || nodes == 5 || nodes % 3 == 0; };
  if (Io::kReads || world->initial_members > 0)
    io.Number("initial_members", 3, sim::kNodesMax, &world->initial_members);
  io.Number("nodes", 1, sim::kNodesMax, &world->nodes);
  io.Check(can_found(world->initial_members) && world->initial_members <= world->nodes,
           "initial_members", "have to be 3, 5, 6, 9 or 12 of the nodes");
  io.Check(world->initial_members > 0 || can_found(world->nodes), "nodes",
           "the number of nodes has to be 1, 3 or 5, or 6, 9 or 12 for three zones");
  const uint32_t initial_members =
      world->initial_members > 0 ? world->initial_members : world->nodes;
  if (Io::kReads || world->old_data_format > 0) {
    io.Number("old_data_format", storage::kOldestDataFormat, storage::kDataFormat,
              &world->old_data_format);
  }
  if (Io::kReads || world->old_protocol > 0)
    io.Number("old_protocol", kHelloProtocolVersion, kOldestProtocolVersion - 1,
              &world->old_protocol);
  if (Io::kReads || world->parts > 0) io.Number("parts", 1, 16, &world->parts);
  io.Check(world->parts == 0 || world->initial_members == 3 || initial_members >= 6, "parts",
           "need 3, 6, 9 or 12 `initial_members`");
  if (Io::kReads || world->between_regions > Duration())
    io.Time("between_regions", &world->between_regions);
  io.Check(world->between_regions == Duration() ||
               (world->parts > 0 && world->initial_members == 3 && world->nodes == 6),
           "between_regions", "needs `parts`, 3 `initial_members` and 6 `nodes`");
  io.Number("shards", 1, 16, &world->shards);
}

template <typename Io>
void BindDisk(const Io& io, sim::WorldOptions* world) {
  io.Time("sync_latency", &world->disk.sync_latency.base);
  io.Time("sync_jitter", &world->disk.sync_latency.jitter);
  BindChance(io, "bad_sectors", &world->disk.bad_sectors);
  if (Io::kReads || world->disk.free_bytes != sim::DiskOptions().free_bytes)
    io.Size("free", 0, uint64_t{1} << 40, &world->disk.free_bytes);
  io.Size("fills_within", 0, uint64_t{1} << 40, &world->disk.fills_within_bytes);
  io.Number("other_files_per_rot", 0, 1000, &world->disk.other_files_per_rot);
  io.Number("suspect", 0, world->nodes, &world->suspect_disk);
}

template <typename Io>
void BindTypes(const Io& io, sim::TypesOfTen* of_ten) {
  constexpr std::pair<const char*, model::KeyType> kFields[] = {
      {"hashes_of_ten", model::KeyType::kHash},
      {"tables_of_ten", model::KeyType::kTable},
      {"lists_of_ten", model::KeyType::kList},
      {"sets_of_ten", model::KeyType::kSet},
      {"sorted_sets_of_ten", model::KeyType::kSortedSet},
      {"streams_of_ten", model::KeyType::kStream}};
  uint32_t all = 0;
  for (const auto& [field, type] : kFields) {
    uint32_t* const keys = &(*of_ten)[static_cast<size_t>(type)];
    io.Number(field, 0, 10, keys);
    all += *keys;
    io.Check(all <= 10, field, "the shares of the data types add up to more than ten");
  }
}

bool IsKnown(std::string_view command) {
  for (size_t type = 0; type < model::kKeyTypes; ++type) {
    if (sim::HasForm(static_cast<model::KeyType>(type), command)) return true;
  }
  return false;
}

// Parses a command name and its weight, such as "set 30".
std::optional<sim::CommandWeight> ParseWeight(const std::string& text) {
  constexpr uint32_t kWeightMax = 1'000'000;
  const size_t space = std::min(text.find(' '), text.size());
  uint32_t weight = 0;
  const bool good = absl::SimpleAtoi(text.substr(space), &weight);
  if (!good || weight == 0 || weight > kWeightMax || !IsKnown(text.substr(0, space)))
    return std::nullopt;
  return sim::CommandWeight{text.substr(0, space), weight};
}

template <typename Io>
void BindMix(const Io& io, std::vector<sim::CommandWeight>* mix) {
  std::vector<std::string> texts;
  for (const auto& [command, weight] : *mix) {
    texts.push_back(command + " " + std::to_string(weight));
  }
  io.Texts("mix", &texts);
  if constexpr (Io::kReads) {
    mix->clear();
    for (const std::string& text : texts) {
      const std::optional<sim::CommandWeight> weight = ParseWeight(text);
      io.Check(
          weight.has_value(), "mix",
          "\"" + text +
              "\" is not a command of the workload followed by its weight, such as \"set 30\"");
      if (weight.has_value()) mix->push_back(*weight);
    }
    const bool only_del = mix->size() == 1 && mix->front().command == "del";
    io.Check(!only_del, "mix",
             "DEL alone does not determine the type of the keys; add a command of that type");
  }
}

template <typename Io>
void BindSizes(const Io& io, sim::Sizes* sizes) {
  io.Number("name_bytes", 0, 4096, &sizes->name_bytes);
  io.Number("value_bytes", 0, 1 << 20, &sizes->value_bytes);
  io.Number("elements", 4, 10'000, &sizes->elements);
  io.Number("keys_per_tag", 1, 26, &sizes->keys_per_tag);
  io.Time("time_to_live", &sizes->time_to_live);
}

constexpr std::pair<const char*, sim::Ratio sim::RespUse::*> kRespChances[] = {
    {"resp2", &sim::RespUse::resp2},
    {"inline_commands", &sim::RespUse::inline_commands},
    {"split_bytes", &sim::RespUse::split_bytes},
    {"late_reads", &sim::RespUse::late_reads},
    {"hangups", &sim::RespUse::hangups},
    {"counts", &sim::RespUse::counts},
    {"split_commands", &sim::RespUse::split_commands},
    {"jobs", &sim::RespUse::jobs},
    {"blocks", &sim::RespUse::blocks},
    {"messages", &sim::RespUse::messages},
    {"scripts", &sim::RespUse::scripts},
    {"routes", &sim::RespUse::routes},
    {"server_commands", &sim::RespUse::server_commands},
    {"logins", &sim::RespUse::logins},
    {"garbage", &sim::RespUse::garbage},
    {"slow_readers", &sim::RespUse::slow_readers},
    {"bursts", &sim::RespUse::bursts},
    {"subscriber_counts", &sim::RespUse::subscriber_counts},
    {"shard_channels", &sim::RespUse::shard_channels},
};

template <typename Io>
void BindRespUse(const Io& io, sim::RespUse* use) {
  const bool is_used = std::ranges::any_of(
      kRespChances, [use](const auto& chance) { return (use->*chance.second).numerator > 0; });
  io.Sub("resp", is_used, [&](const Io& sub) {
    for (const auto& [name, chance] : kRespChances) BindChance(sub, name, &(use->*chance));
  });
}

template <typename Io>
void BindWorkload(const Io& io, sim::WorkloadSpec* workload) {
  io.Number("clients", 1, 1000, &workload->clients);
  io.Number("objects", 1, 100'000, &workload->objects);
  io.Number("tagged_of_ten", 0, 10, &workload->tagged_of_ten);
  BindChance(io, "hot", &workload->hot);
  io.Flag("zipf", &workload->zipf);
  io.Number("slots", 0, kSlots, &workload->slots);
  BindMix(io, &workload->mix);
  io.Sub("sizes", true, [&](const Io& sub) { BindSizes(sub, &workload->sizes); });
  io.Flag("final_reads", &workload->final_reads);
  BindTypes(io, &workload->of_ten);
  BindChance(io, "wrong_type", &workload->wrong_type);
  BindChance(io, "unusual_arguments", &workload->unusual_arguments);
  io.Number("transaction_length", 0, 1000, &workload->transaction_length);
  io.Time("think", &workload->think);
  BindChance(io, "sticky", &workload->sticky);
  io.Time("latency", &workload->latency.base);
  io.Time("jitter", &workload->latency.jitter);
  BindChance(io, "loss", &workload->loss);
  io.Time("attempt_timeout", &workload->attempt_timeout);
  io.Number("attempts_max", 1, 100, &workload->attempts_max);
  BindChance(io, "abandon", &workload->abandon);
  BindChance(io, "nameless", &workload->nameless);
  io.Flag("once", &workload->once);
  io.Flag("patient", &workload->patient);
  io.Number("readers", 0, 1000, &workload->readers);
  io.Number("name_prefix", 0, 1000, &workload->name_prefix);
  io.Number("home_nodes", 0, 12, &workload->home_nodes);
  io.Time("wave_every", {}, Seconds(1), &workload->wave_every);
  io.Number("pipeline_max", 2, 1000, &workload->pipeline_max);
  BindChance(io, "transactions", &workload->use.transactions);
  BindChance(io, "pipelines", &workload->use.pipelines);
  BindChance(io, "long_waits", &workload->use.long_waits);
  BindChance(io, "listings", &workload->use.listings);
  BindChance(io, "flushes", &workload->use.flushes);
  BindChance(io, "future_tokens", &workload->use.future_tokens);
  BindChance(io, "bad_links", &workload->links.bad);
  BindChance(io, "duplicate", &workload->links.duplicate);
  io.Time("delay_max", &workload->links.delay_max);
  BindRespUse(io, &workload->resp);
  io.Texts("keys", &workload->keys);
  io.Check(std::ranges::count(workload->keys, std::string()) == 0, "keys", "has an empty name");
}

// `words` has the names of the values of the enum, in their order.
template <typename Io, typename Enum>
void BindEnum(const Io& io, const char* field, const settings::Words& words, Enum* value) {
  std::string word(words[static_cast<size_t>(*value)]);
  io.Word(field, words, &word);
  const auto found = std::ranges::find(words, word);
  if (Io::kReads && found != words.end()) *value = static_cast<Enum>(found - words.begin());
}

template <typename Io>
void BindRepairPhase(const Io& io, sim::Scenario* scenario) {
  sim::RepairSpec& repair = scenario->repair;
  io.Require("damage");
  BindEnum(io, "damage",
           {"none", "missed_writes", "log_rot", "wrong_element", "lost_disk", "member_change"},
           &repair.damage);
  BindEnum(io, "load", {"none", "new_keys", "hot_key"}, &repair.load);
  io.Time("pause", &repair.pause);
  const sim::WorldOptions& world = scenario->world;
  io.Check(!scenario->swarm, "damage",
           "cannot be set in a swarm, which draws the damage to suit its cluster");
  io.Check(scenario->idle && world.store.repair && world.nodes > 1, "damage",
           "needs `idle`, `repair: true` and more than one node");
  io.Check(repair.damage != sim::RepairSpec::Damage::kMemberChange || world.initial_members > 0,
           "damage", "needs a cluster that names its `initial_members`");
}

template <typename Io>
void BindLoadPhase(const Io& io, sim::Scenario* scenario) {
  sim::LoadSpec& load = scenario->load;
  BindEnum(io, "burst", {"none", "strings", "hashes", "hot_key"}, &load.burst);
  BindEnum(io, "expensive", {"none", "removal", "read", "script", "loop", "batch"},
           &load.expensive);
  io.Number("slowness", 1, 10'000, &load.slowness);
  io.Number("in_flight", 16, 100'000, &load.in_flight);
  io.Number("elements", 1, 1'000'000, &load.elements);
}

template <typename Io>
void BindPhases(const Io& io, sim::Scenario* scenario) {
  io.Time("faults", &scenario->fault_time);
  io.Time("grace", &scenario->grace);
  io.Time("calm", &scenario->calm_time);
  io.Time("convergence_max", &scenario->convergence_max);
  if (Io::kReads || scenario->event_budget > 0)
    io.Number("event_budget", 0, 1'000'000'000, &scenario->event_budget);
  if (Io::kReads || scenario->failover) io.Flag("failover", &scenario->failover);
  io.Check(!scenario->failover || sim::SuitsFailoverPhase(scenario->world), "failover",
           "needs three or more nodes in one region");
  if (Io::kReads || scenario->idle) io.Flag("idle", &scenario->idle);
  io.Sub("repair", scenario->repair.damage != sim::RepairSpec::Damage::kNone,
         [&](const Io& sub) { BindRepairPhase(sub, scenario); });
  io.Sub("load", scenario->load.on(), [&](const Io& sub) { BindLoadPhase(sub, scenario); });
}

template <typename Io>
void BindScript(const Io& io, sim::Scenario* scenario) {
  std::vector<sim::ScriptedOperation>& script = scenario->workload.script;
  io.Each("operation", &script, [&](const Io& element, sim::ScriptedOperation* operation) {
    BindOperation(element, *scenario, operation);
  });
  const auto earlier = [](const auto& a, const auto& b) { return a.at < b.at; };
  std::stable_sort(script.begin(), script.end(), earlier);
}

// An absent field differs from 0, because a swarm may then draw the value.
template <typename Io>
void BindBuggify(const Io& io, std::optional<sim::Ratio>* buggify) {
  if constexpr (Io::kReads) {
    if (!io.Has("buggify")) return;
    buggify->emplace();
  }
  if (buggify->has_value()) BindChance(io, "buggify", &**buggify);
}

// Lowers the thresholds that `internal_limit_max` stands for in the scenarios of version 1.0.0.
void ReadInternalLimit(const FieldReader& consensus, sim::ThresholdValues* values) {
  uint64_t limit = 0;
  consensus.Number("internal_limit_max", 2, UINT32_MAX, &limit);
  if (limit == 0) return;
  for (const char* count :
       {"BundledQueries", "CollectedObjects", "CollectorProposals", "ComparerSkips",
        "DamagedObjects", "DemotedObjects",   "DifferingObjects",   "DigestObjects",
        "EarlyMessages",  "EntriesBehind",    "ExaminedRecords",    "ListingLooks",
        "OwnPieces",      "QueuedCopies",     "RepairsSent",        "ResolvedExceptions",
        "SweptObjects",   "ConfirmedObjects", "UnmarkedRows",       "VisitedTombstones"}) {
    values->emplace(count, limit);
  }
  for (const char* size :
       {"CatchUpQueueBytes", "DonorQueueBytes", "ExpiryLoadedBytes", "GatheredBytes",
        "RepairQueueBytes", "RepliedBytes", "ScrubbedBytes", "UnanimousValueBytes"}) {
    values->emplace(size, 64 * limit);
  }
}

template <typename Io>
void BindThresholds(const Io& io, sim::ThresholdValues* values) {
  std::vector<std::pair<std::string, uint64_t>> listed(values->begin(), values->end());
  io.Each("threshold", &listed, [values](const Io& element, auto* one) {
    element.Text("name", &one->first);
    const sim::ThresholdInfo* const info = sim::FindThreshold(one->first);
    element.Check(info != nullptr, "name",
                  "is no threshold that can be lowered; see sim/store/run/thresholds.def");
    if (info == nullptr) return;
    element.Require("value");
    element.Number("value", info->least, INT64_MAX, &one->second);
    (*values)[one->first] = one->second;
  });
  if constexpr (Io::kReads)
    io.Sub("consensus", true, [values](const Io& sub) { ReadInternalLimit(sub, values); });
}

// Purposes that keep no random choices at all are named in a separate list.
template <typename Io>
void BindRestrictions(const Io& io, std::vector<sim::Restriction>* all) {
  std::vector<std::string> calm;
  std::vector<sim::Restriction> some;
  for (const sim::Restriction& one : *all) {
    if (one.kept.empty()) {
      calm.push_back(one.purpose);
    } else {
      some.push_back(one);
    }
  }
  io.Texts("calm", &calm);
  io.Each("only", &some, BindRestriction<Io>);
  if constexpr (Io::kReads) *all = some;
  for (const std::string& name : calm) {
    CheckPurpose(io, "calm", name);
    if (Io::kReads) all->push_back({name, {}});
  }
}

template <typename Io>
void BindWholeNode(const Io& io, sim::NodeOptions* node) {
  io.Number("threads", 1, 16, &node->threads);
  io.Flag("host_names", &node->host_names);
  io.Flag("secret", &node->has_secret);
  for (const auto& [field, mode] :
       {std::pair("tls_clients", &node->server.tls), std::pair("tls_peers", &node->peer_tls)}) {
    if (Io::kReads || *mode != "off") io.Word(field, {"off", "optional", "required"}, mode);
  }
  io.Size("socket_buffer", 256, 16 << 20, &node->socket_buffer_bytes);
  sim::ServerSettings* const server = &node->server;
  io.Text("password", &server->password);
  io.Flag("forward", &server->forward);
  io.Flag("fan_out", &server->fan_out);
  if (Io::kReads || server->single_objects) io.Flag("single_objects", &server->single_objects);
  if (Io::kReads || server->output_max > 0)
    io.Size("output_max", 1 << 20, 1 << 30, &server->output_max);
  for (const auto& [field, limit] : {std::pair("pipeline_max", &server->pipeline_max),
                                     std::pair("in_flight_max", &server->in_flight_max),
                                     std::pair("clients_max", &server->clients_max)}) {
    if (Io::kReads || *limit > 0) io.Number(field, 1, 1'000'000, limit);
  }
  for (const auto& [field, limit] : {std::pair("idle_timeout", &server->idle_timeout),
                                     std::pair("drain_max", &server->drain_max)}) {
    if (Io::kReads || limit->ns > 0) io.Time(field, Seconds(1), Seconds(3600), limit);
  }
}

template <typename Io>
void BindLevel(const Io& io, sim::Scenario* scenario) {
  std::string level = scenario->level == sim::Level::kNodes ? "nodes" : "shards";
  io.Word("level", {"shards", "nodes"}, &level);
  scenario->level = level == "nodes" ? sim::Level::kNodes : sim::Level::kShards;
  io.Sub("node", true, [&](const Io& sub) { BindWholeNode(sub, &scenario->node); });
  if constexpr (Io::kReads)
    io.Check(level == "nodes" || !io.Has("node"), "node", "needs level: \"nodes\"");
}

constexpr uint64_t kLimitBytesMax = uint64_t{1} << 30;
constexpr uint64_t kLimitCountMax = 1'000'000;

// A timer of zero would keep an engine on a full disk busy without letting time pass.
template <typename Io>
void BindPositiveTime(const Io& io, const char* field, Duration* time) {
  io.Time(field, Milliseconds(1), Seconds(60), time);
}

template <typename Io>
void BindBitcaskLimits(const Io& io, storage::BitcaskOptions* bitcask) {
  io.Size("flush_size", 1, kLimitBytesMax, &bitcask->flush_bytes);
  BindPositiveTime(io, "flush_after", &bitcask->flush_after);
  BindPositiveTime(io, "retry_after", &bitcask->retry_after);
  io.Number("free_files", 0, kLimitCountMax, &bitcask->free_files);
}

template <typename Io>
void BindLsmLimits(const Io& io, storage::LsmOptions* lsm) {
  io.Size("block_size", 1, kLimitBytesMax, &lsm->block_bytes);
  io.Number("restart_interval", 1, kLimitCountMax, &lsm->restart_interval);
  io.Number("filter_bits_per_key", 0, 64, &lsm->filter_bits_per_key);
  io.Size("table_size", 1, kLimitBytesMax, &lsm->table_bytes);
  io.Number("level0_tables", 1, kLimitCountMax, &lsm->level0_tables);
  io.Size("level1_size", 1, kLimitBytesMax, &lsm->level1_bytes);
  io.Size("step_size", 1, kLimitBytesMax, &lsm->step_bytes);
  io.Number("open_tables", 1, kLimitCountMax, &lsm->open_tables);
  io.Number("changes_kept", 0, kLimitCountMax, &lsm->changes_kept);
  io.Number("range_deletes_max", 0, kLimitCountMax, &lsm->range_deletes_max);
  io.Size("manifest_size", 1, kLimitBytesMax, &lsm->manifest_bytes);
  BindPositiveTime(io, "retry_after", &lsm->retry_after);
}

template <typename Io>
void BindMainDeltaLimits(const Io& io, storage::MainDeltaOptions* main_delta) {
  io.Size("flush_size", 1, kLimitBytesMax, &main_delta->flush_bytes);
  BindPositiveTime(io, "flush_after", &main_delta->flush_after);
  BindPositiveTime(io, "retry_after", &main_delta->retry_after);
  io.Size("log_file_size", 256, kLimitBytesMax, &main_delta->log_file_bytes);
  io.Size("log_min", 1, kLimitBytesMax, &main_delta->log_bytes_min);
  io.Size("block_size", 1, kLimitBytesMax, &main_delta->block_bytes);
  io.Size("run_size", 1, kLimitBytesMax, &main_delta->run_bytes);
  io.Size("main_file_size", 256, kLimitBytesMax, &main_delta->main_file_bytes);
  io.Size("delta_min", 1, kLimitBytesMax, &main_delta->delta_bytes_min);
  io.Number("delta_percent_max", 1, 100, &main_delta->delta_percent_max);
  io.Size("delta_max", 1, kLimitBytesMax, &main_delta->delta_bytes_max);
  io.Size("step_size", 1, kLimitBytesMax, &main_delta->step_bytes);
  io.Size("carry_max", 0, kLimitBytesMax, &main_delta->carry_bytes_max);
  io.Size("history_max", 0, kLimitBytesMax, &main_delta->history_bytes_max);
}

template <typename Io>
void BindStorageLimits(const Io& io, sim::WorldOptions* world) {
  io.Time("seal_after", &world->store.seal_after);
  io.Flag("hints", &world->store.hints);
  storage::EngineOptions& engines = world->engines;
  io.Sub("bitcask", true, [&](const Io& sub) { BindBitcaskLimits(sub, &engines.bitcask); });
  io.Sub("lsm", true, [&](const Io& sub) { BindLsmLimits(sub, &engines.lsm); });
  io.Sub("main_delta", true, [&](const Io& sub) { BindMainDeltaLimits(sub, &engines.main_delta); });
}

}  // namespace

template <typename Io>
void BindLinks(const Io& io, sim::LinkOptions* link) {
  io.Time("latency", &link->latency.base);
  io.Time("jitter", &link->latency.jitter);
  BindChance(io, "loss", &link->loss);
  BindChance(io, "duplicate", &link->duplicate);
  BindChance(io, "reorder", &link->reorder);
  io.Time("reorder_delay_max", &link->reorder_delay_max);
}

template <typename Io>
void BindScenario(const Io& io, sim::Scenario* scenario) {
  io.Sub("cluster", true, [&](const Io& sub) { BindCluster(sub, &scenario->world); });
  sim::WorldOptions& world = scenario->world;
  settings::BindShard(io, {.shards = world.shards, .simulated = true},
                      {&*world.shard, &world.store, &world.engines});
  io.Sub("storage_limits", true, [&](const Io& sub) { BindStorageLimits(sub, &world); });
  io.Sub("network", true, [&](const Io& sub) { BindLinks(sub, &scenario->world.link); });
  io.Sub("disk", true, [&](const Io& sub) { BindDisk(sub, &scenario->world); });
  io.Sub("workload", true, [&](const Io& sub) { BindWorkload(sub, &scenario->workload); });
  io.Flag("swarm", &scenario->swarm);
  io.Number("campaign_weight", 0, 1000, &scenario->campaign_weight);
  const uint32_t nodes = scenario->swarm ? sim::kNodesMax : world.nodes;  // a swarm draws the count
  io.Sub("faults", true, [&](const Io& sub) { BindFaults(sub, nodes, &scenario->faults); });
  io.Flag("storage_damage", &scenario->storage_damage);
  io.Flag("wire", &scenario->world.wire);
  io.Texts("may_fail", &scenario->may_fail);
  io.Flag("repair", &scenario->world.store.repair);
  io.Flag("majority_may_be_lost", &scenario->world.majority_may_be_lost);
  BindBuggify(io, &scenario->buggify);
  BindThresholds(io, &scenario->thresholds);
  io.Each("event", &scenario->events, [&](const Io& element, sim::Fault* fault) {
    BindEvent(element, scenario->world.nodes, fault);
  });
  BindLevel(io, scenario);
  io.Sub("phases", true, [&](const Io& sub) { BindPhases(sub, scenario); });
  io.Sub("checks", true, [&](const Io& sub) {
    sub.Number("search_one_seed_in", 0, 1'000'000, &scenario->search_one_seed_in);
    sub.Number("power_cut_probe_one_in", 0, 1'000'000, &scenario->probe.one_boundary_in);
    sub.Number("power_cut_images_max", 1, 100'000, &scenario->probe.images_max);
    sub.Number("engine_probe_one_in", 0, 1'000'000, &scenario->probe.engines_one_in);
    sub.Number("damage_probe_one_in", 0, 1'000'000, &scenario->probe.damage_one_in);
    sub.Number("read_one_batch_in", 0, 1'000'000, &world.read_one_batch_in);
    sub.Flag("full_pace", &scenario->world.full_pace);
    sub.Each("latency", &scenario->latency_bounds, BindLatencyBound<Io>);
    sub.Flag("may_acknowledge_nothing", &scenario->may_acknowledge_nothing);
    sub.Time("silence_max", &scenario->world.silence_max);
  });
  io.Sub("lua", !scenario->workload.lua.program.empty(),
         [&](const Io& sub) { BindLua(sub, scenario); });
  BindScript(io, scenario);
  BindRestrictions(io, &scenario->only);
  if constexpr (Io::kReads) CheckScenarioSuitsFaults(io, *scenario);
}

template void BindScenario(const FieldReader&, sim::Scenario*);
template void BindScenario(const FieldWriter&, sim::Scenario*);
template void BindLinks(const FieldReader&, sim::LinkOptions*);
template void BindLinks(const FieldWriter&, sim::LinkOptions*);

}  // namespace paxosstore::scenarios
