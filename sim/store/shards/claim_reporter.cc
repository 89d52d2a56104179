#include "sim/store/shards/claim_reporter.h"

#include <utility>

#include "storage/entries/memory_file.h"

namespace paxosstore::sim {

std::optional<Generations> ClaimReporter::StoredGenerations() const {
  if (claimed_disk_->damaged()) return std::nullopt;
  constexpr std::string_view kFile = storage::MemoryFile::kName;
  const auto bytes =
      claimed_disk_->DurableContents(kFile, 0, claimed_disk_->DurableSize(kFile).value_or(0));
  if (!bytes.ok()) return Generations();
  absl::StatusOr<storage::StoredMemory> memory = storage::DecodeMemory(*bytes);
  if (!memory.ok()) return std::nullopt;  // The oracle "storage recovers" checks this case.
  return std::move(memory->generations);
}

bool ClaimReporter::DiskIsSound() const {
  return !claimed_disk_->damaged() && claimed_disk_->errors_given() == 0;
}

bool ClaimReporter::DiskHasLied() const {
  const DiskCounters& counters = claimed_disk_->counters();
  return counters.lying_syncs + counters.lost_writes + counters.misdirected_writes > 0;
}

}  // namespace paxosstore::sim
