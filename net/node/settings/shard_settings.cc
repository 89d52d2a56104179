#include "net/node/settings/shard_settings.h"

#include <string>

#include "core/messages/bundle.h"
#include "core/replica/context/shard_options.h"

namespace paxosstore::settings {
namespace {

using storage::EngineKind;
using storage::LsmCompression;

constexpr uint64_t kKiB = 1 << 10, kMiB = 1 << 20, kGiB = 1 << 30, kTiB = kGiB << 10;
constexpr uint64_t kMillion = 1'000'000;

// The file gives the limit for all shards together; `*of_shard` is the share of one shard.
template <typename Io>
void BindResidentMax(const Io& io, const Host& host, uint64_t* of_shard) {
  // The default is not written for a scenario, however many shards it has.
  if (!Io::kReads && host.simulated && *of_shard == ShardOptions().resident_bytes_max) return;
  uint64_t of_all = *of_shard * host.shards;
  io.Size("resident_max", host.Bound(kMiB, kKiB), kTiB, &of_all);
  *of_shard = of_all / host.shards;
}

template <typename Io>
void BindRequests(const Io& io, const Host& host, ShardOptions* shard) {
  const Duration least = host.Bound(Milliseconds(1), {});
  io.Time("request_timeout", host.Bound(Milliseconds(100), {}), Seconds(3600),
          &shard->request_timeout);
  io.Time("resend_after", least, Seconds(60), &shard->resend_after);
  io.Time("backoff", host.Bound(Microseconds(10), {}), Seconds(60), &shard->backoff);
  io.Time("settle_after", least, Seconds(3600), &shard->settle_after);
  // The default is not written: older versions, which the simulator can run, do not know the field.
  if (Io::kReads || !shard->unanimous_writes) io.Flag("unanimous_writes", &shard->unanimous_writes);
  if (Io::kReads || shard->bundle_items_max != ShardOptions().bundle_items_max)
    io.Number("bundle_items_max", 0, kBundleItemsMax, &shard->bundle_items_max);
  io.Number("queue_per_object_max", 1, 100 * kMillion, &shard->queue_per_object_max);
  io.Number("queue_total_max", 1, 100 * kMillion, &shard->queue_total_max);
  io.Number("batch_commands_max", 1, kMillion, &shard->batch_commands_max);
  io.Number("read_elements_max", 1, 100 * kMillion, &shard->read_elements_max);
  io.Number("request_window", 1, 10'000, &shard->request_window);
  if (Io::kReads || shard->tombstone_lifetime != ShardOptions().tombstone_lifetime) {
    io.Time("tombstone_lifetime", host.Bound(Seconds(1), Milliseconds(1)), Seconds(86'400),
            &shard->tombstone_lifetime);
  }
  BindResidentMax(io, host, &shard->resident_bytes_max);
  io.Number("resident_objects_max", 0, UINT32_MAX, &shard->resident_objects_max);
  if (Io::kReads || shard->backlog_bytes_max != ShardOptions().backlog_bytes_max)
    io.Size("backlog_max", host.Bound(kMiB, kKiB), kTiB, &shard->backlog_bytes_max);
  if (Io::kReads || shard->answer_piece_bytes != ShardOptions().answer_piece_bytes) {
    io.Size("answer_piece_size", host.Bound(64 * kKiB, uint64_t{1}), kAnswerPieceBytesMax,
            &shard->answer_piece_bytes);
  }
  if (Io::kReads || shard->small_value_bytes_max != ShardOptions().small_value_bytes_max)
    io.Size("small_value_max", host.Bound(kKiB, uint64_t{1}), kMiB, &shard->small_value_bytes_max);
}

// A real node refuses these settings. Defaults are not written, because older versions, such as
// simulator guests, do not know the fields.
template <typename Io>
void BindSimulatedOnly(const Io& io, const Host& host, ShardOptions* shard) {
  const auto is_bound = [&](const char* field, auto member) {
    if constexpr (Io::kReads) {
      io.Check(host.simulated || !io.Has(field), field, "can be set only in a scenario");
      return host.simulated;
    }
    return shard->*member != ShardOptions().*member;
  };
  io.Check(host.simulated || !io.Has("internal_limit_max"), "internal_limit_max",
           "can be set only in a scenario");
  if (is_bound("heartbeat_every", &ShardOptions::heartbeat_every))
    io.Time("heartbeat_every", Milliseconds(1), Seconds(3600), &shard->heartbeat_every);
  if (is_bound("silent_heartbeats_max", &ShardOptions::silent_heartbeats_max))
    io.Number("silent_heartbeats_max", 2, 1000, &shard->silent_heartbeats_max);
  if (is_bound("expire_objects", &ShardOptions::expire_objects))
    io.Number("expire_objects", 1, kMillion, &shard->expire_objects);
  if (is_bound("object_max", &ShardOptions::object_bytes_max))
    io.Size("object_max", 2 * kKiB, 16 * kMiB, &shard->object_bytes_max);
}

template <typename Io>
void BindAntiEntropy(const Io& io, const Host& host, ShardOptions* shard) {
  io.Time("anti_entropy_every", host.Bound(Milliseconds(1), {}), Seconds(3600),
          &shard->anti_entropy_every);
  io.Number("anti_entropy_objects", 1, kMillion, &shard->anti_entropy_objects);
  io.Number("scrub_objects", 1, kMillion, &shard->scrub_objects);
  io.Size("compare_size", host.Bound(4 * kKiB, uint64_t{1}), 64 * kMiB, &shard->compare_bytes);
  io.Number("inventory_rate", 1, 100 * kMillion, &shard->inventory_rate);
  // The default is not written: older versions, which the simulator can run, do not know the field.
  if (Io::kReads || shard->repair_share_percent != ShardOptions().repair_share_percent)
    io.Number("repair_share_percent", 1, 100, &shard->repair_share_percent);
  if (uint32_t ignored = 1; Io::kReads) io.Number("repair_slowdown_max", 1, 1000, &ignored);
}

template <typename Io>
void BindElements(const Io& io, const Host& host, ShardOptions* shard) {
  io.Time("apply_after", host.Bound(Milliseconds(1), {}), Seconds(60), &shard->apply_after);
  io.Number("apply_entries_max", 1, kMillion, &shard->apply_entries_max);
  io.Number("kept_entries", 0, kMillion, &shard->kept_entries);
  io.Number("copies_max", 1, kMillion, &shard->copies_max);
  io.Size("copy_piece_size", host.Bound(4 * kKiB, uint64_t{1}), 64 * kMiB,
          &shard->copy_piece_bytes);
  io.Size("copy_rate", host.Bound(64 * kKiB, uint64_t{1}), kTiB, &shard->copy_bytes_per_second);
}

template <typename Io>
void BindStore(const Io& io, const Host& host, storage::StoreOptions* store) {
  // Offsets in a segment have 32 bits.
  io.Size("segment_size", host.Bound(kMiB, 2 * kKiB), host.Bound(2 * kGiB, 64 * kMiB),
          &store->segment_bytes);
  io.Number("spare_segments", 0, host.Bound(1000, 16), &store->spare_segments);
  io.Size("group_max", host.Bound(4 * kKiB, uint64_t{64}), kGiB, &store->group_bytes_max);
  io.Number("syncs_in_flight_max", 1, 64, &store->syncs_in_flight_max);
  io.Size("zero_chunk_size", 4 * kKiB, 64 * kMiB, &store->zero_chunk_bytes);
  io.Number("garbage_percent_max", host.Bound(5, 1), host.Bound(95, 99),
            &store->garbage_percent_max);
  io.Size("free_min", 0, kTiB, &store->free_bytes_min);
}

template <typename Io>
void BindKind(const Io& io, const char* field, EngineKind* kind) {
  std::string word(ToString(*kind));
  io.Word(field,
          {ToString(EngineKind::kBitcask), ToString(EngineKind::kLsm),
           ToString(EngineKind::kMainDelta)},
          &word);
  *kind = *storage::EngineKindNamed(word);
}

// Rules in the file replace the default rules.
template <typename Io>
void BindRules(const Io& io, std::vector<storage::EngineRule>* rules) {
  if (Io::kReads && io.Has("rules")) rules->clear();
  io.Each("rules", rules, [rules](const Io& in, storage::EngineRule* rule) {
    in.Text("prefix", &rule->prefix);
    in.Check(!rule->prefix.empty(), "prefix",
             "is missing; for all other keys, set engines.otherwise");
    in.Require("engine");
    BindKind(in, "engine", &rule->kind);
    for (const storage::EngineRule& earlier : *rules) {
      in.Check(&earlier == rule || earlier.prefix != rule->prefix, "prefix", "already has a rule");
    }
  });
}

template <typename Io>
void BindLsm(const Io& io, const Host& host, storage::LsmOptions* lsm) {
  constexpr std::string_view kWords[] = {"none", "lz4", "zstd"};  // in the order of LsmCompression
  io.Size("memtable_size", host.Bound(64 * kKiB, uint64_t{1}), 16 * kGiB, &lsm->memtable_bytes);
  io.Size("cache_size", 0, kTiB, &lsm->cache_bytes);
  std::string word(kWords[static_cast<size_t>(lsm->compression)]);
  io.Word("compression", {std::begin(kWords), std::end(kWords)}, &word);
  lsm->compression =
      static_cast<LsmCompression>(std::find(kWords, std::end(kWords), word) - kWords);
}

template <typename Io>
void BindEngines(const Io& io, const Host& host, storage::EngineOptions* engines) {
  BindRules(io, &engines->rules);
  BindKind(io, "otherwise", &engines->otherwise);
  io.Sub("bitcask", true, [&](const Io& in) {
    storage::BitcaskOptions& bitcask = engines->bitcask;
    in.Size("segment_size", host.Bound(kMiB, uint64_t{256}), 2 * kGiB, &bitcask.segment_bytes);
    in.Number("garbage_percent_max", 5, 95, &bitcask.garbage_percent_max);
    in.Size("cache_size", 0, kTiB, &bitcask.cache_bytes);
  });
  io.Sub("lsm", true, [&](const Io& in) { BindLsm(in, host, &engines->lsm); });
  io.Sub("main_delta", true, [&](const Io& in) {
    storage::MainDeltaOptions& main_delta = engines->main_delta;
    in.Size("deltas_max", host.Bound(kMiB, kKiB), kTiB, &main_delta.all_deltas_bytes_max);
    in.Number("garbage_percent_max", 5, 95, &main_delta.garbage_percent_max);
  });
}

}  // namespace

template <typename Io>
void BindShard(const Io& io, const Host& host, const ShardParts& parts) {
  io.Sub("consensus", true, [&](const Io& in) {
    BindRequests(in, host, parts.shard);
    BindSimulatedOnly(in, host, parts.shard);
    BindAntiEntropy(in, host, parts.shard);
    BindElements(in, host, parts.shard);
  });
  io.Sub("store", true, [&](const Io& in) { BindStore(in, host, parts.store); });
  io.Sub("engines", true, [&](const Io& in) { BindEngines(in, host, parts.engines); });
}

template void BindShard(const FieldReader&, const Host&, const ShardParts&);
template void BindShard(const FieldWriter&, const Host&, const ShardParts&);

}  // namespace paxosstore::settings
