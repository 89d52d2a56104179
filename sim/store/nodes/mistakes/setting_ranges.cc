#include "sim/store/nodes/mistakes/setting_ranges.h"

#include <google/protobuf/text_format.h>

#include <cstdint>
#include <vector>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "core/base/check.h"
#include "core/replica/context/shard_options.h"
#include "net/node/config.h"
#include "net/node/config.pb.h"

namespace paxosstore::sim {
namespace {

// Sizes are in bytes, durations are in microseconds, and flags are 0 or 1.
struct SettingRange {
  template <typename Number>
  SettingRange(const char* path, uint64_t from, uint64_t to, Number option)
      : name(path), least(from), most(to), value(static_cast<uint64_t>(option)) {}
  SettingRange(const char* path, uint64_t from, uint64_t to, Duration option)
      : SettingRange(path, from, to, option.ns / 1000) {
    unit = "us";
  }

  std::string name;
  uint64_t least, most, value;
  const char* unit = "";
};

// Returns all numeric settings, with the values that their options have in `c`.
std::vector<SettingRange> SettingRangesOf(const NodeConfig& c) {
  constexpr uint64_t kKiB = 1 << 10, kMiB = 1 << 20, kGiB = 1 << 30, kTiB = kGiB << 10;
  constexpr uint64_t kMs = 1000, kSecond = 1000 * kMs, kMinute = 60 * kSecond, kHour = 60 * kMinute;
  constexpr uint64_t kMillion = 1'000'000;
  return {
      {"threads", 1, 1024, c.threads},
      {"joins", 0, 1, c.joins},
      {"resp.clients_max", 1, kMillion, c.server.clients_max},
      {"resp.pipeline_max", 1, kMillion, c.server.pipeline_max},
      {"resp.in_flight_max", 1, 100 * kMillion, c.server.in_flight_max},
      {"resp.wait_max", kMs, kHour, c.server.wait_max},
      {"resp.bulk_max", kKiB, 10 * kMiB, c.server.bulk_bytes_max},
      {"resp.output_max", kMiB, kTiB, c.server.output_bytes_max},
      {"resp.memory_max", kMiB, kTiB, c.server.memory_max},
      {"resp.idle_timeout", 0, kMillion * kSecond, c.server.idle_timeout},
      {"resp.drain_max", kSecond, kHour, c.server.drain_max},
      {"resp.fan_out", 0, 1, c.server.fan_out},
      {"resp.forward", 0, 1, c.server.forward},
      {"resp.protected_mode", 0, 1, c.server.protected_mode},
      {"peers.queue_max", 64 * kKiB, kTiB, c.network.outgoing.queue_bytes_max},
      {"peers.heartbeat_every", 10 * kMs, kMinute, c.network.heartbeat_every},
      {"peers.silent_heartbeats", 2, 1000, c.network.silent_heartbeats_max},
      {"peers.redial_max", 10 * kMs, kHour, c.network.outgoing.redial_max},
      {"consensus.request_timeout", 100 * kMs, kHour, c.shard->request_timeout},
      {"consensus.resend_after", kMs, kMinute, c.shard->resend_after},
      {"consensus.backoff", 10, kMinute, c.shard->backoff},
      {"consensus.settle_after", kMs, kHour, c.shard->settle_after},
      {"consensus.unanimous_writes", 0, 1, c.shard->unanimous_writes},
      {"consensus.bundle_items_max", 0, 64, c.shard->bundle_items_max},
      {"consensus.queue_per_object_max", 1, 100 * kMillion, c.shard->queue_per_object_max},
      {"consensus.queue_total_max", 1, 100 * kMillion, c.shard->queue_total_max},
      {"consensus.batch_commands_max", 1, kMillion, c.shard->batch_commands_max},
      {"consensus.read_elements_max", 1, 100 * kMillion, c.shard->read_elements_max},
      {"consensus.request_window", 1, 10'000, c.shard->request_window},
      {"consensus.tombstone_lifetime", kSecond, 24 * kHour, c.shard->tombstone_lifetime},
      {"consensus.resident_max", kMiB, kTiB, c.shard->resident_bytes_max},
      {"consensus.resident_objects_max", 0, UINT32_MAX, c.shard->resident_objects_max},
      {"consensus.backlog_max", kMiB, kTiB, c.shard->backlog_bytes_max},
      {"consensus.answer_piece_size", 64 * kKiB, 4 * kMiB, c.shard->answer_piece_bytes},
      {"consensus.small_value_max", kKiB, kMiB, c.shard->small_value_bytes_max},
      {"consensus.anti_entropy_every", kMs, kHour, c.shard->anti_entropy_every},
      {"consensus.anti_entropy_objects", 1, kMillion, c.shard->anti_entropy_objects},
      {"consensus.scrub_objects", 1, kMillion, c.shard->scrub_objects},
      {"consensus.compare_size", 4 * kKiB, 64 * kMiB, c.shard->compare_bytes},
      {"consensus.inventory_rate", 1, 100 * kMillion, c.shard->inventory_rate},
      {"consensus.repair_share_percent", 1, 100, c.shard->repair_share_percent},
      {"consensus.apply_after", kMs, kMinute, c.shard->apply_after},
      {"consensus.apply_entries_max", 1, kMillion, c.shard->apply_entries_max},
      {"consensus.kept_entries", 0, kMillion, c.shard->kept_entries},
      {"consensus.copies_max", 1, kMillion, c.shard->copies_max},
      {"consensus.copy_piece_size", 4 * kKiB, 64 * kMiB, c.shard->copy_piece_bytes},
      {"consensus.copy_rate", 64 * kKiB, kTiB, c.shard->copy_bytes_per_second},
      {"store.segment_size", kMiB, 2 * kGiB, c.store.segment_bytes},
      {"store.spare_segments", 0, 1000, c.store.spare_segments},
      {"store.group_max", 4 * kKiB, kGiB, c.store.group_bytes_max},
      {"store.syncs_in_flight_max", 1, 64, c.store.syncs_in_flight_max},
      {"store.zero_chunk_size", 4 * kKiB, 64 * kMiB, c.store.zero_chunk_bytes},
      {"store.garbage_percent_max", 5, 95, c.store.garbage_percent_max},
      {"store.free_min", 0, kTiB, c.store.free_bytes_min},
      {"engines.bitcask.segment_size", kMiB, 2 * kGiB, c.engines.bitcask.segment_bytes},
      {"engines.bitcask.garbage_percent_max", 5, 95, c.engines.bitcask.garbage_percent_max},
      {"engines.bitcask.cache_size", 0, kTiB, c.engines.bitcask.cache_bytes},
      {"engines.lsm.memtable_size", 64 * kKiB, 16 * kGiB, c.engines.lsm.memtable_bytes},
      {"engines.lsm.cache_size", 0, kTiB, c.engines.lsm.cache_bytes},
      {"engines.main_delta.deltas_max", kMiB, kTiB, c.engines.main_delta.all_deltas_bytes_max},
      {"engines.main_delta.garbage_percent_max", 5, 95, c.engines.main_delta.garbage_percent_max},
  };
}

void WriteSetting(const SettingRange& setting, google::protobuf::Message* block) {
  const std::vector<std::string> path = absl::StrSplit(setting.name, '.');
  const google::protobuf::FieldDescriptor* field = nullptr;
  for (const std::string& name : path) {
    if (field != nullptr) block = block->GetReflection()->MutableMessage(block, field);
    field = block->GetDescriptor()->FindFieldByName(name);
    CHECK(field != nullptr);
  }
  const char* const quote =
      field->type() == google::protobuf::FieldDescriptor::TYPE_STRING ? "'" : "";
  CHECK(google::protobuf::TextFormat::ParseFieldValueFromString(
      absl::StrCat(quote, setting.value, setting.unit, quote), field, block));
}

absl::StatusOr<NodeConfig> ParseSettings(System& system, uint64_t shards,
                                         const std::vector<SettingRange>& given) {
  config::Config message;
  for (const SettingRange& setting : given) WriteSetting(setting, &message);
  std::string text;
  google::protobuf::TextFormat::PrintToString(message, &text);
  absl::StrAppend(&text, "cluster: 'c' data_dir: 'd' shards: ", shards,
                  " nodes { id: 1 host: 'h' resp_port: 1 peer_port: 2 }");
  return ParseConfig(system, text, kConfigFile, /*self=*/1);
}

std::string FindAcceptedOutlier(System& system, RandomStream& random) {
  std::vector<SettingRange> given;
  for (SettingRange setting : SettingRangesOf(NodeConfig())) {
    if (setting.most == 1 || setting.most == UINT32_MAX) continue;  // Its type has no other values.
    setting.value =
        setting.least > 0 && random.Below(2) == 0 ? setting.least - 1 : setting.most + 1;
    given.push_back(setting);
  }
  const absl::Status errors = ParseSettings(system, 1, given).status();
  for (const SettingRange& setting : given) {
    const std::string field = absl::StrCat(setting.name, ": ", setting.value, setting.unit);
    if (!absl::StrContains(errors.message(), field + " is not between"))
      return "no error names " + field;
  }
  return "";
}

}  // namespace

std::string FindMisreadSetting(System& system, RandomStream& random) {
  const uint64_t shards = 1 + random.Below(64);
  std::vector<SettingRange> expected = SettingRangesOf(NodeConfig()), given;
  for (SettingRange& setting : expected) {
    const bool is_shared = setting.name == "consensus.resident_max";
    if (is_shared) setting.value = system.limits().memory_bytes / 8;
    if (setting.name == "resp.in_flight_max") setting.value *= shards;
    if (random.Below(4) != 0) {
      const uint64_t values[] = {setting.least, setting.most,
                                 setting.least + random.Below(setting.most - setting.least)};
      setting.value = values[random.Below(3)];
      given.push_back(setting);
    }
    if (is_shared) setting.value /= shards;
  }
  const absl::StatusOr<NodeConfig> parsed = ParseSettings(system, shards, given);
  if (!parsed.ok()) return "valid settings are refused: " + parsed.status().ToString();
  const std::vector<SettingRange> found = SettingRangesOf(*parsed);
  for (size_t i = 0; i < found.size(); ++i) {
    if (found[i].value != expected[i].value)
      return absl::StrCat(found[i].name, " is ", found[i].value, " instead of ", expected[i].value);
  }
  return FindAcceptedOutlier(system, random);
}

}  // namespace paxosstore::sim
