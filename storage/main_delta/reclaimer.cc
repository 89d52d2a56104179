#include "storage/main_delta/reclaimer.h"

#include <algorithm>

#include "core/base/threshold.h"
#include "core/elements/element_batch.h"

namespace paxosstore::storage::main_delta {
namespace {

constexpr auto kObjectsAStep = THRESHOLD(kReclaimedObjects, size_t{256});
// Many restarts leave many small log files: each counts for a part of a full one at least.
constexpr uint64_t kSmallFilePart = 16;

}  // namespace

// --- The log ---

// Twice what is needed: then each byte that is needed is written again at most once for each byte
// that is new.
bool Reclaimer::LogTooLong() const {
  const uint64_t bytes =
      std::max(log_->bytes_in_use(), log_->files() * (options_.log_file_bytes / kSmallFilePart));
  return log_->files() > 1 &&
         CROSSES(kDeltaLogBytes,
                 bytes > std::max(options_.log_bytes_min, 2 * tables_->log_bytes_needed()));
}

// Makes the oldest file needless: whatever object begins there is merged, or written again at the
// end. Looks at some objects at a time; true until it has been round all of them.
bool Reclaimer::ReclaimLog() {
  const uint64_t oldest = log_->oldest_full_file();
  if (!LogTooLong() || oldest == UINT64_MAX) {
    log_cursor_ = {};
    return false;
  }
  uint64_t bytes = 0;
  for (size_t i = 0; i < kObjectsAStep && bytes < options_.step_bytes; ++i) {
    const auto at = tables_->by_log_file().lower_bound(log_cursor_);
    if (at == tables_->by_log_file().end() || at->first.first > oldest) {
      log_cursor_ = {};
      log_->FreeOldest();
      return false;
    }
    log_cursor_ = {at->first.first, at->first.second + 1};
    if (!at->second->Busy()) MergeOrCarry(*at->second, bytes);
  }
  return true;
}

// A delta that is small beside its object is carried on; any other is better merged.
void Reclaimer::MergeOrCarry(ObjectTable& table, uint64_t& bytes) {
  const uint64_t delta = table.delta_bytes();
  const bool small = !CROSSES(kCarriedDeltaBytes, delta > options_.carry_bytes_max) &&
                     delta * 4 <= table.main_bytes();
  if (delta > 0 && !small) return merger_->Queue(table);
  bytes += table.weighed.log_bytes;
  Carry(table);
}

void Reclaimer::Carry(ObjectTable& table) {
  LogRecord record;
  record.kind = LogRecord::Kind::kState;
  record.object = table.name;
  record.entry = table.applied;
  record.progress = table.progress;
  record.known_since = table.known_since;
  if (table.main != nullptr) {
    for (const auto& run : table.main->runs) record.runs.push_back(run->place());
  }
  DeltaLayer all;
  for (const ObjectTable::Layer& layer : table.layers) all.Absorb(*layer.delta);
  record.batch = Encode(all.AsBatch());
  table.head = log_->Append(record);
  table.base_file = table.head.file;
  for (ObjectTable::Layer& layer : table.layers) layer.log_file = table.head.file;
  tables_->Reweigh(table);
}

// --- Memory ---

// As many as make up for what is too much; those that are being merged count.
bool Reclaimer::ReclaimMemory() {
  bool queued = false;
  uint64_t rest = tables_->delta_bytes();
  size_t looked_at = 0;
  for (auto at = tables_->by_delta_file().begin();
       at != tables_->by_delta_file().end() &&
       CROSSES(kAllDeltaBytes, rest > options_.all_deltas_bytes_max) && looked_at < kObjectsAStep;
       ++at, ++looked_at) {
    ObjectTable& table = *at->second;
    rest -= table.weighed.delta_bytes;
    if (table.Busy()) continue;
    merger_->Queue(table);
    queued = true;
  }
  return queued;
}

// --- Main files ---

bool Reclaimer::ReclaimMainFile() {
  const MainFile* victim = mains_->ChooseVictim();
  if (victim == nullptr) return false;
  size_t looked_at = 0;
  bool queued = false;
  for (auto at = tables_->by_run().lower_bound({victim->number, 0});
       at != tables_->by_run().end() && at->first.first == victim->number &&
       looked_at < kObjectsAStep;
       ++at, ++looked_at) {
    ObjectTable& table = *at->second;
    if (table.Busy()) continue;
    merger_->Queue(table);
    queued = true;
  }
  return queued;
}

}  // namespace paxosstore::storage::main_delta
