// The files of one shard, in one folder without subfolders. Part of the seam.
//
// Writes go to the page cache and return at once. Durability is asynchronous, because everything
// depends on what is durable when. ReadAt blocks while the device reads; TryReadAt and ReadAsync do
// not. tests/conformance checks this contract for every implementation:
// - When a Sync has answered OK, all writes to the file that were complete before its call survive
//   a crash. Of the other writes, any subset of pages may survive, and a page may be torn.
// - A created, renamed or removed name survives a crash only after a later SyncDirectory has
//   answered OK. The contents of the file need their own Sync.
// - Each completion runs once, on the shard's executor, and never inside the call. The syncs of
//   one file complete in the order of the calls. Reads complete in any order, and delay no sync.
// - After a failed Sync, the state of the file's unsynced writes is unknown, and no later Sync
//   changes this. The caller must stop and recover from disk, or write all of the file again. (A
//   truncation is not lost: the next Sync completes it.)
#ifndef PAXSIM_RUNTIME_DISK_H_
#define PAXSIM_RUNTIME_DISK_H_

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxsim {

using Done = absl::AnyInvocable<void(absl::Status) &&>;
using ReadDone = absl::AnyInvocable<void(absl::StatusOr<std::string>) &&>;

class File {
 public:
  // Closes the file. Outstanding completions are dropped without running.
  virtual ~File() = default;
  // Writes all of `bytes` at `offset` or fails; grows the file as needed (a gap reads as zeros).
  [[nodiscard]] virtual absl::Status WriteAt(uint64_t offset, std::string_view bytes) = 0;
  // Replaces `*out` by up to `length` bytes from `offset`; fewer only at the end of the file.
  [[nodiscard]] virtual absl::Status ReadAt(uint64_t offset, uint64_t length,
                                            std::string* out) const = 0;
  // Replaces `*out` by exactly `length` bytes from `offset`, if they are in the page cache. Returns
  // false if it would have to wait for the device, and after any failure. The default is for files
  // that are in memory, or whose users may block.
  [[nodiscard]] virtual bool TryReadAt(uint64_t offset, uint64_t length, std::string* out) {
    return ReadAt(offset, length, out).ok() && out->size() == length;
  }
  // Reads like ReadAt, but without blocking the executor. A byte that is overwritten before the
  // completion may have its old or its new value. REQUIRES: the disk has an executor.
  virtual void ReadAsync(uint64_t offset, uint64_t length, ReadDone done) = 0;
  [[nodiscard]] virtual absl::StatusOr<uint64_t> Size() const = 0;
  // Cuts the file, or extends it with zeros, to `size` bytes.
  [[nodiscard]] virtual absl::Status Truncate(uint64_t size) = 0;
  // Makes the data and the size of the file durable.
  virtual void Sync(Done done) = 0;
};

enum class OpenMode {
  kExisting,  // NotFound if the file does not exist
  kCreate,    // AlreadyExists if the file exists
  kOpenOrCreate,
};

class Disk {
 public:
  virtual ~Disk() = default;
  // `name` has no slash. Files are open for reading and writing.
  [[nodiscard]] virtual absl::StatusOr<std::unique_ptr<File>> Open(std::string_view name,
                                                                   OpenMode mode) = 0;
  // Atomic; replaces `to` if it exists.
  [[nodiscard]] virtual absl::Status Rename(std::string_view from, std::string_view to) = 0;
  [[nodiscard]] virtual absl::Status Remove(std::string_view name) = 0;
  // All names, in ascending order.
  [[nodiscard]] virtual absl::StatusOr<std::vector<std::string>> List() const = 0;
  // Makes the names durable.
  virtual void SyncDirectory(Done done) = 0;
  // How many more bytes can be written, as far as this is known.
  virtual uint64_t FreeBytes() const { return UINT64_MAX; }
};

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_DISK_H_
