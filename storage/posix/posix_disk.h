// A shard's disk in production: one real folder. Reads and writes files with pread and pwrite, and
// syncs them on separate threads (sync_threads.h). Asynchronous reads have their own threads.
//
// paxsim/runtime/disk.h has the contract. All calls come from the shard's thread. Completions
// return through the given executor, so its Post must be callable from any thread, as that of
// net/asio/asio_executor.h is.
//
// Errors name the folder, the file and the system's reason.
#ifndef PAXOSSTORE_STORAGE_POSIX_POSIX_DISK_H_
#define PAXOSSTORE_STORAGE_POSIX_POSIX_DISK_H_

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/runtime/runtime.h"

namespace paxosstore::storage {

class PosixDisk : public Disk {
 public:
  // The lock file in the folder. List does not return it, and Open, Rename and Remove refuse it.
  static constexpr std::string_view kLockName = "LOCK";

  // Opens `folder` and locks it until destruction, against all other processes and PosixDisks.
  // Creates the folder if it is missing, but not its parents. FailedPrecondition if somebody else
  // holds the lock. `executor` must outlive the disk and its files.
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<PosixDisk>> Open(const std::string& folder,
                                                                       Executor* executor);
  // Waits for the syncs and reads in progress. Drops the others and all outstanding completions.
  // Destroy the files first.
  ~PosixDisk() override;
  PosixDisk(const PosixDisk&) = delete;
  PosixDisk& operator=(const PosixDisk&) = delete;

  [[nodiscard]] absl::StatusOr<std::unique_ptr<File>> Open(std::string_view name,
                                                           OpenMode mode) override;
  [[nodiscard]] absl::Status Rename(std::string_view from, std::string_view to) override;
  [[nodiscard]] absl::Status Remove(std::string_view name) override;
  [[nodiscard]] absl::StatusOr<std::vector<std::string>> List() const override;
  void SyncDirectory(Done done) override;
  // Free space of the file system for processes without privileges. The figure may be up to 100 ms
  // old, and is fresher on a nearly full disk.
  uint64_t FreeBytes() const override;

 private:
  class Impl;
  explicit PosixDisk(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_POSIX_POSIX_DISK_H_
