// Options of an LSM-tree. The defaults suit a node; tests and the simulator use small values.
#ifndef PAXOSSTORE_STORAGE_LSM_OPTIONS_H_
#define PAXOSSTORE_STORAGE_LSM_OPTIONS_H_

#include <cstdint>

#include "core/runtime/runtime.h"

namespace paxosstore::storage {

enum class LsmCompression : uint8_t { kNone = 0, kLz4 = 1, kZstd = 2 };

struct LsmOptions {
  uint64_t memtable_bytes = 16 << 20;  // a memtable of this size is flushed
  uint64_t block_bytes = 4 << 10;      // of a table, before compression
  uint32_t restart_interval = 16;      // records between two keys that are stored whole
  LsmCompression compression = LsmCompression::kLz4;
  uint32_t filter_bits_per_key = 10;  // 0: no filters
  uint64_t table_bytes = 4 << 20;     // a compaction closes a table at this size
  uint32_t level0_tables = 4;         // level 0 is compacted when it has this many tables
  uint64_t level1_bytes = 32 << 20;   // each further level may be ten times as large
  // Flushing and compacting process this many bytes in one turn of the executor, but at least one
  // block.
  uint64_t step_bytes = 128 << 10;
  uint64_t cache_bytes = 32 << 20;  // of uncompressed blocks
  uint32_t open_tables = 512;       // open tables with their files, indexes and filters
  // Deletions are known for at least this many entries of an object (retention.h).
  uint64_t changes_kept = 1024;
  // A DeleteRange over at most this many elements deletes them one by one. So ReadChanges still
  // knows what was deleted.
  uint32_t range_deletes_max = 256;
  uint64_t manifest_bytes = 64 << 10;        // rewritten when it is larger than this
  Duration retry_after = Milliseconds(500);  // wait this long when the disk is full
  // See storage/damaged_object.h. An engine with this option must not be started.
  bool keep_damaged = false;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LSM_OPTIONS_H_
