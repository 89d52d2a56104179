// Detects files of another format version. An unknown version is never damage: the file is intact,
// but another program wrote it. A program that finds such a file refuses to start and changes
// nothing.
//
// All kinds of files identify themselves in the same way: 8 bytes of magic, a CRC32C of the rest of
// the header, and the format version. Sorted tables have this at their end, because they are
// written from front to back.
#ifndef PAXOSSTORE_STORAGE_LOG_FILE_FORMAT_H_
#define PAXOSSTORE_STORAGE_LOG_FILE_FORMAT_H_

#include <cstdint>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "core/runtime/runtime.h"

namespace paxosstore::storage {

// The format of a data folder as a whole. Every change to any kind of file raises it. The folder's
// IDENTITY has the new number durably before anything is written in the new format.
//
// kDataFormat is the newest one that this program reads. It is not always the one to write: a
// folder keeps its format until all nodes of the cluster read the newer one. Whoever writes asks
// StoreOptions::format_to_write.
//
// This program reads and writes every format from kOldestDataFormat on, and an empty folder begins
// with that one. storage/FORMAT.md, "A newer format", lists what each later format adds.
inline constexpr uint32_t kDataFormat = 15;
inline constexpr uint32_t kOldestDataFormat = 12;

// `bytes` is the beginning of file `name`. FailedPrecondition, with the file and both versions, if
// it is a sound header of another version. OK if it is not a sound header.
absl::Status CheckFormat(std::string_view name, std::string_view bytes);
// The same for all files in a shard's folder. Reads a few bytes of each.
absl::Status CheckFormats(Disk* disk);
// The formats that this program reads and writes: "log segment 3, hint 1, ..."
std::string KnownFormats();

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_FILE_FORMAT_H_
