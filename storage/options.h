// Options of a shard's stores. The defaults suit a node; the simulator uses small segments.
#ifndef PAXOSSTORE_STORAGE_OPTIONS_H_
#define PAXOSSTORE_STORAGE_OPTIONS_H_

#include <cstdint>
#include <functional>

#include "core/runtime/runtime.h"
#include "storage/log/file_format.h"

namespace paxosstore::storage {

struct StoreOptions {
  uint64_t segment_bytes = 64 << 20;    // preallocated and zeroed size of a segment
  uint32_t spare_segments = 2;          // kept ready
  uint64_t free_bytes_min = 128 << 20;  // with less free space on the disk, HasRoom is false
  uint64_t group_bytes_max = 1 << 20;   // a larger commit group is closed
  // How many written commit groups may wait for their sync at one time. 1 is right where a sync
  // occupies the device. More make the unsynced tail longer, which the crash rule allows.
  uint32_t syncs_in_flight_max = 1;
  // The background task that makes a segment writes and syncs this many zeros at a time. Small
  // chunks do not delay the log's own syncs.
  uint64_t zero_chunk_bytes = 256 << 10;
  // The cleaner works while more than this part of the closed segments is garbage.
  uint32_t garbage_percent_max = 50;
  // When nothing has been appended for about this long, the log writes a last small group that
  // attests the one before it. From then on, recovery can tell damage to that group from a torn
  // tail. Zero: never.
  Duration seal_after = Milliseconds(50);
  // Write a hint beside each full segment, in the background. The next start reads the hint instead
  // of the segment.
  bool hints = true;
  // The disk is in an earlier state than this replica left it in, so the replica may have forgotten
  // promises. (If the disk is empty, the other replicas can tell.)
  bool memory_lost = false;
  // Give up damaged data and repair it from the other replicas. Without this, damage is an error,
  // and an empty disk means a new replica. Only for a replica that has others.
  bool repair = false;
  // For tools that read what is left: use the votes in a damaged log too, although some may be out
  // of date. No replica may continue from that state.
  bool keep_votes = false;
  // Mixed into the mark at the start of each commit group, so that no client can send a value that
  // looks like a group. Draw it at random. Only the first opening of an empty disk uses it.
  uint64_t salt = 0;
  // The newest data format in which anything may be written now. It may rise while the store is
  // open (storage/FORMAT.md).
  std::function<uint32_t()> format_to_write = [] { return kDataFormat; };
  // EntryStore::RaiseDataFormat.
  std::function<absl::Status(uint32_t format)> raise_format = [](uint32_t format) {
    return absl::FailedPreconditionError("this version does not write data format " +
                                         std::to_string(format));
  };
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_OPTIONS_H_
