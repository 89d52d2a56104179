// The internal limits of the log and the engines. A node's configuration cannot change them.
#include "scenarios/bind.h"

namespace paxosstore::scenarios {
namespace {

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

}  // namespace

template <typename Io>
void BindStorageLimits(const Io& io, sim::WorldOptions* world) {
  io.Time("seal_after", &world->store.seal_after);
  io.Flag("hints", &world->store.hints);
  storage::EngineOptions& engines = world->engines;
  io.Sub("bitcask", true, [&](const Io& sub) { BindBitcaskLimits(sub, &engines.bitcask); });
  io.Sub("lsm", true, [&](const Io& sub) { BindLsmLimits(sub, &engines.lsm); });
  io.Sub("main_delta", true, [&](const Io& sub) { BindMainDeltaLimits(sub, &engines.main_delta); });
}

template void BindStorageLimits(const FieldReader&, sim::WorldOptions*);
template void BindStorageLimits(const FieldWriter&, sim::WorldOptions*);

}  // namespace paxosstore::scenarios
