// The manifest: the list of tables, as a sequence of edits. There are two copies in two files, so
// that damage in one of them loses nothing.
//
//   0   8   magic
//   8   4   CRC32C of bytes 12..31
//  12   4   format version
//  16   8   1 or 2: which of the two files
//  24   8   zeros
//  32       edits, one after another:
//            0   4   CRC32C of everything after it, xor a number made of copy and offset
//            4   4   length of the payload
//            8   8   number of the edit, consecutive
//           16       payload: the edit; the first in a file makes all out of nothing
#ifndef PAXOSSTORE_STORAGE_LSM_MANIFEST_FORMAT_H_
#define PAXOSSTORE_STORAGE_LSM_MANIFEST_FORMAT_H_

#include <cstdint>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/runtime/runtime.h"
#include "storage/lsm/io_counters.h"
#include "storage/lsm/version.h"

namespace paxosstore::storage::lsm {

inline constexpr uint32_t kManifestFormatVersion = 1;
inline constexpr size_t kManifestHeaderBytes = 32;
inline constexpr size_t kEditHeaderBytes = 16;
inline constexpr uint32_t kManifestCopies = 2;

// Counts edits over the life of an engine, from 1.
using EditNumber = Id<struct LsmEditTag, uint64_t>;

// "lsm-manifest-1" and "lsm-manifest-2"; "lsm-manifest-new" while a copy is being rewritten.
std::string ManifestName(uint32_t copy);
std::string NewManifestName();

std::string EncodeManifestHeader(uint32_t copy);
// Encodes an edit for this offset in this copy.
std::string EncodeEdit(const VersionEdit& edit, EditNumber number, uint32_t copy, uint64_t offset);

// The content of one copy.
struct ParsedManifest {
  TableSet tables;
  EditNumber last;     // 0: nothing in the copy is usable
  uint64_t end = 0;    // end of the last edit of the chain
  bool whole = false;  // nothing follows the chain
  // The newest sound edit anywhere in the copy. If it is not `last`, the chain ends in damage and
  // not in a torn tail, because each edit is written only when the previous one is durable.
  EditNumber newest;
};
ParsedManifest ParseManifest(std::string_view bytes, uint32_t copy);

// Reads both copies and takes the one with the newest edit. If even that one lacks edits that were
// durable, its content is older than what the host was told. Then the result is empty, except for
// the number to continue from.
struct RecoveredManifest {
  ParsedManifest best;
  bool found = false;  // there is at least one file
};
// An error if a file exists but cannot be read at all, or has an unknown version, and no other copy
// is usable.
absl::StatusOr<RecoveredManifest> ReadManifests(Disk* disk, IoCounters* counters);

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_MANIFEST_FORMAT_H_
