#include "net/admin/replica_copy.h"

#include <utility>

#include "core/base/status_macros.h"
#include "core/elements/double_buffered_engine.h"
#include "core/forward/shard_directory.h"
#include "storage/bitcask/bitcask_engine.h"
#include "storage/log/slot.h"
#include "storage/log/store_files.h"
#include "storage/lsm/lsm_engine.h"
#include "storage/main_delta/main_delta_engine.h"

namespace paxosstore::admin {

absl::StatusOr<std::unique_ptr<ReplicaCopy>> ReplicaCopy::Open(FileSystem& files,
                                                               const std::string& folder,
                                                               NodeId node) {
  std::unique_ptr<ReplicaCopy> copy(new ReplicaCopy());
  copy->folder_ = folder;
  copy->node_ = node;
  copy->disk_ = files.OpenReadOnlyDisk(folder);
  Disk* disk = copy->disk_.get();
  const ShardDirectory beside(disk, storage::IsStoreFile);
  copy->held_ = beside.HasReplica() && !beside.deleting();
  copy->has_moved_ = beside.members().changed();
  Executor* executor = &copy->executor_;
  storage::StoreOptions options;
  options.repair = options.keep_votes = true;
  auto entries = storage::LogEntryStore::Recover(disk, executor, options);
  if (!entries.ok()) return storage::WithFile(folder, entries.status());
  copy->entries_ = *std::move(entries);
  storage::EngineSet::Engines engines;
  ASSIGN_OR_RETURN(engines[0],
                   storage::BitcaskEngine::Open(disk, executor, {.keep_damaged = true}, {}));
  ASSIGN_OR_RETURN(engines[1],
                   storage::LsmEngine::Open(disk, executor, {.keep_damaged = true}, {}));
  ASSIGN_OR_RETURN(engines[2],
                   storage::MainDeltaEngine::Open(disk, executor, {.keep_damaged = true}, {}));
  copy->engine_set_ = std::make_unique<storage::EngineSet>(
      std::move(engines), std::vector<storage::EngineRule>{}, storage::EngineKind::kLsm);
  copy->engine_ = std::make_unique<DoubleBufferedEngine>(copy->engine_set_.get());
  return copy;
}

storage::EngineKind ReplicaCopy::KindOf(std::string_view object) const {
  const std::string alternate = AlternateNameOf(object);
  return engine_set_->KindOf(engine_set_->Applied(alternate) != EntryId() ? alternate : object);
}

bool ReplicaCopy::incomplete() const {
  const Generations& generations = entries_->generations();
  return !held_ || !generations.announced || !generations.knows_all;
}

bool ReplicaCopy::IsWholeFor(const SlotGroup& group) const {
  return group.Has(node_) && !incomplete() && entries_->generations().taken_over >= group.since;
}

}  // namespace paxosstore::admin
