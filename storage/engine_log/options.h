// The options that an engine gives to its log.
#ifndef PAXOSSTORE_STORAGE_ENGINE_LOG_OPTIONS_H_
#define PAXOSSTORE_STORAGE_ENGINE_LOG_OPTIONS_H_

#include <cstdint>
#include <string>
#include <string_view>

#include "core/runtime/runtime.h"

namespace paxosstore::storage::engine_log {

struct Options {
  std::string prefix;          // begins the names of all its files
  std::string_view magic;      // the first 8 bytes of its segments
  uint32_t version = 0;        // version of the engine's format
  uint64_t segment_bytes = 0;  // a segment of this size is closed
  uint64_t flush_bytes = 0;    // a group is written when it has this many bytes
  Duration flush_after;        // or when it is this old
  Duration retry_after;        // wait this long when the disk is full
  uint32_t free_files = 0;     // kept for later use; more are removed
  uint64_t salt = 0;           // see MarkFromSalt; only the first opening of an empty disk uses it
};

}  // namespace paxosstore::storage::engine_log

#endif  // PAXOSSTORE_STORAGE_ENGINE_LOG_OPTIONS_H_
