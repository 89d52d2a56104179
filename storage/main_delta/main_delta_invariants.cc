// The Main/Delta engine: what holds between any two events.
#include "core/base/check.h"
#include "storage/main_delta/main_delta_engine.h"

namespace paxosstore::storage::main_delta {

void ObjectTable::CheckInvariants() const {
  CHECK_EQ(applied == EntryId(), !progress.empty());
  CHECK_LE(known_since, applied);
  CHECK_LE(history.since(), known_since);
  // Until the switch, readers need the layers that are being merged.
  CHECK_LE(frozen, layers.size());
  const size_t merging = job == nullptr ? 0 : job->layers().size();
  CHECK_EQ(frozen, merging);
  if (layers.empty()) return;
  CHECK_GT(layers.front().log_file, 0u);
  CHECK_LE(layers.front().log_file, layers.back().log_file);
  CHECK_LE(layers.back().log_file, head.file);
}

// A crash must find all files that memory relies on.
void MainDeltaEngine::CheckInvariants() const {
  const Tables::ByFile& logged = tables_.by_log_file();
  if (!logged.empty()) CHECK_GE(logged.begin()->first.first, log_.oldest_file());
  const Tables::ByFile& runs = tables_.by_run();
  if (!runs.empty()) CHECK(mains_.Contains(runs.begin()->first.first));
}

}  // namespace paxosstore::storage::main_delta
