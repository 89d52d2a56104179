// Options of a Main/Delta engine. The defaults suit a node; tests use small values.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_OPTIONS_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_OPTIONS_H_

#include <cstdint>

#include "core/runtime/runtime.h"

namespace paxosstore::storage {

struct MainDeltaOptions {
  // --- the delta log
  uint64_t flush_bytes = 1 << 20;            // a group is written when it has this many bytes
  Duration flush_after = Milliseconds(200);  // or when it is this old
  Duration retry_after = Milliseconds(500);  // wait this long when the disk is full
  uint64_t log_file_bytes = 16 << 20;        // the log begins a new file at this size
  // Old files are reclaimed while the log is longer than this, and longer than twice the needed
  // part.
  uint64_t log_bytes_min = 64 << 20;
  uint64_t salt = 0;  // see BitcaskOptions::salt

  // --- the main part
  uint64_t block_bytes = 4 << 10;       // the unit of reading
  uint64_t run_bytes = 1 << 20;         // the unit that a merge writes, keeps or replaces
  uint64_t main_file_bytes = 64 << 20;  // runs then go to a new file
  // While more than this part of all main files is garbage, the file with the most garbage is
  // emptied.
  uint32_t garbage_percent_max = 50;

  // --- merging
  // An object is merged when its delta is larger than both of the first two limits, or than the
  // last.
  uint64_t delta_bytes_min = 64 << 10;
  uint32_t delta_percent_max = 25;  // of its main part
  uint64_t delta_bytes_max = 32 << 20;
  // The limit for the deltas of all objects. Beyond it, the objects that were changed longest ago
  // are merged, even if their deltas are small.
  uint64_t all_deltas_bytes_max = 256 << 20;
  uint64_t step_bytes = 256 << 10;  // merged in one turn of the executor
  // When a log file is reclaimed, a delta that is smaller than this may be written again at the end
  // of the log instead of being merged. It must also be small compared with its object; see
  // README.md.
  uint64_t carry_bytes_max = 256 << 10;
  // For each object, the names of merged changes are remembered up to this size, and up to a
  // sixteenth of its main part. So ReadChanges also knows changes from before the last merge.
  uint64_t history_bytes_max = 8 << 20;
  // See storage/damaged_object.h. An engine with this option must not be started.
  bool keep_damaged = false;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_OPTIONS_H_
