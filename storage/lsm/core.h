// The state that the parts of an LSM-tree share. Its only logic keeps this state consistent.
#ifndef PAXOSSTORE_STORAGE_LSM_CORE_H_
#define PAXOSSTORE_STORAGE_LSM_CORE_H_

#include <cstdint>
#include <deque>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/btree_map.h"
#include "core/elements/storage_engine.h"
#include "core/runtime/runtime.h"
#include "storage/log/alive.h"
#include "storage/lsm/io_counters.h"
#include "storage/lsm/manifest.h"
#include "storage/lsm/memtable.h"
#include "storage/lsm/object_directory.h"
#include "storage/lsm/options.h"
#include "storage/lsm/snapshot.h"
#include "storage/lsm/sstable.h"
#include "storage/lsm/version.h"

namespace paxosstore::storage::lsm {

struct Core {
  Core(Disk* disk, Executor* executor, const LsmOptions& options, EngineHooks hooks);
  Core(const Core&) = delete;
  Core& operator=(const Core&) = delete;

  // The current state of the object's elements, for reading. `state` is the object's state.
  SnapshotState SnapshotOf(std::string_view object, const DirectoryEntry& state) const;
  // Installs the version that results from the manifest's durable edits.
  void InstallVersion();
  FileNumber NewFile();
  // The newest batch that is only in memory; 0: there is none.
  BatchSeq Unflushed() const;
  // Freezes the memtable and begins the next one, unless it is empty.
  void Rotate();
  // Latches the error and reports it once, not inside the call.
  void Fail(const absl::Status& status);
  // Removes the files that nobody refers to or reads any more, a few in each turn.
  void RemoveReleased();
  // An edit that contains the current file and batch numbers.
  VersionEdit NewEdit() const;
  void CheckInvariants() const;
  void CheckInvariants(const DirectoryEntry& state) const;

  Disk* const disk;
  Executor* const executor;
  const LsmOptions options;
  EngineHooks hooks;
  absl::AnyInvocable<void()> on_latched;  // runs before hooks.on_failure
  IoCounters io;
  EngineStats counted;  // only the counters: merges, applied bytes, damage

  std::vector<FileNumber>
      released;                  // declared before all holders of tables, so that it outlives them
  std::set<FileNumber> damaged;  // tables with unreadable parts
  // These tables have meta records that could not be read when the engine was opened.
  std::set<FileNumber> unread;
  mutable TableCache cache;
  Manifest manifest;
  std::shared_ptr<const Version> version;
  ObjectDirectory objects;
  std::shared_ptr<MemTable> memtable;
  std::deque<std::shared_ptr<MemTable>> frozen;  // full, not yet flushed; the oldest first
  BatchSeq last;                                 // the newest batch
  BatchSeq flushed;                              // this one and all before are durable
  FileNumber next_file{1};
  absl::Status error;
  bool started = false;
  bool short_of_room = false;
  bool cleared_since = false;  // a clear became durable since the last search for dead tables
  // In the memtable: deletions of a range, and those of any number of elements at once.
  uint64_t new_ranges = 0, new_wide_deletions = 0;
  // While the disk is short of room: the newest such deletion of each object, until tables are rid
  // of what it has deleted.
  absl::btree_map<std::string, BatchSeq, std::less<>> emptied;
  Alive alive;
};

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_CORE_H_
