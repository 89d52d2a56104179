// Options of a Bitcask engine. The defaults suit a node; the simulator uses small segments.
#ifndef PAXOSSTORE_STORAGE_BITCASK_OPTIONS_H_
#define PAXOSSTORE_STORAGE_BITCASK_OPTIONS_H_

#include <cstdint>
#include <string>

#include "core/runtime/runtime.h"

namespace paxosstore::storage {

struct BitcaskOptions {
  std::string prefix = "bitcask-";           // begins the names of all its files
  uint64_t segment_bytes = 64 << 20;         // a segment of this size is closed
  uint64_t flush_bytes = 1 << 20;            // a group is written when it has this many bytes
  Duration flush_after = Seconds(1);         // or when it is this old
  uint64_t cache_bytes = 32 << 20;           // for blocks that were read
  Duration retry_after = Milliseconds(500);  // wait this long when the disk is full
  uint32_t free_files = 1;                   // kept for later use; more are removed
  // Segments are merged while more than this part of the closed ones is garbage. So the segments
  // take at most 100 / (100 - this) times the size of the live data, plus a few segments. The hints
  // take additional space.
  uint32_t garbage_percent_max = 50;
  // Mixed into the start of each commit group, so that no client can send a value that looks like a
  // group. Draw it at random. Only the first opening of an empty disk uses it.
  uint64_t salt = 0;
  // See storage/damaged_object.h. An engine with this option must not be started.
  bool keep_damaged = false;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_BITCASK_OPTIONS_H_
