// One real file, open for reading and writing.
#ifndef PAXOSSTORE_STORAGE_POSIX_POSIX_FILE_H_
#define PAXOSSTORE_STORAGE_POSIX_POSIX_FILE_H_

#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "storage/posix/read_threads.h"
#include "storage/posix/sync_threads.h"

namespace paxosstore::storage {

class PosixFile : public File {
 public:
  // `threads` and `readers` must outlive the file.
  PosixFile(SyncThreads* threads, ReadThreads* readers, FileDescriptor fd, std::string path);
  ~PosixFile() override;

  [[nodiscard]] absl::Status WriteAt(uint64_t offset, std::string_view bytes) override;
  [[nodiscard]] absl::Status ReadAt(uint64_t offset, uint64_t length,
                                    std::string* out) const override;
  [[nodiscard]] bool TryReadAt(uint64_t offset, uint64_t length, std::string* out) override;
  void ReadAsync(uint64_t offset, uint64_t length, ReadDone done) override;
  [[nodiscard]] absl::StatusOr<uint64_t> Size() const override;
  [[nodiscard]] absl::Status Truncate(uint64_t size) override;
  void Sync(Done done) override;

 private:
  // How the file system can read without waiting for the device.
  enum class CachedReads { kWithFlag, kAlways, kNever };
  using Reads = std::map<uint64_t, ReadDone>;

  SyncThreads* const threads_;
  ReadThreads* const readers_;
  // The descriptor stays open while a sync or read of it is in progress.
  const std::shared_ptr<SyncTarget> target_;
  CachedReads cached_reads_ = CachedReads::kWithFlag;
  // The completions of the reads in progress, by number. Only the loop's thread uses them.
  const std::shared_ptr<Reads> reads_ = std::make_shared<Reads>();
  uint64_t last_read_ = 0;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_POSIX_POSIX_FILE_H_
