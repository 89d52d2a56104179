// The file of `paxosctl backup`. It has the line "paxosstore backup 1", and then records:
//
//   1 byte    the kind: 'b' a batch (core/model/object_dump.h); 'o' the name of the object to which
//             the batches since the last name belong; 'm' the name of an object that is missing;
//             'e' the end
//   4 bytes   the length of the content, little-endian
//             the content
//   8 bytes   the checksum of the file so far: ExtendChecksum with each record's first three fields
//
// So a reader notices records that are damaged, missing or out of order, and a file that was cut
// off.
#ifndef PAXOSSTORE_NET_ADMIN_BACKUP_FILE_H_
#define PAXOSSTORE_NET_ADMIN_BACKUP_FILE_H_

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "core/runtime/system.h"

namespace paxosstore::admin {

struct BackupObject {
  std::string name;
  std::vector<std::string> batches;
  // True if the backup could not read the object; `batches` is then empty.
  bool missing = false;
};

// Writes a backup file. The file gets its final name only when it is complete and durable, and only
// its owner may read it.
class BackupWriter {
 public:
  // Starts a backup file that will be named `path`. Returns AlreadyExists if there is a file at
  // `path`. Other errors name the file and the cause.
  static absl::StatusOr<std::unique_ptr<BackupWriter>> Create(System& system,
                                                              const std::string& path);
  ~BackupWriter();

  [[nodiscard]] absl::Status Add(const BackupObject& object);
  // Completes the file, makes it durable and gives it its final name. Returns the file's checksum.
  absl::StatusOr<uint64_t> Finish();

 private:
  BackupWriter(FileSystem* files, std::string path) : files_(files), path_(std::move(path)) {}
  absl::Status WriteRecord(char kind, std::string_view content);

  FileSystem* const files_;
  const std::string path_;
  // The name of the file until Finish has succeeded, and empty afterwards. The destructor removes
  // it.
  std::string unfinished_;
  std::unique_ptr<SequentialFile> file_;
  std::string buffer_;  // the bytes that have not been appended to the file yet
  uint64_t checksum_ = 0;
};

class BackupReader {
 public:
  // Opens the backup file at `path`. Returns InvalidArgument if the file is not a backup in a
  // format that this binary reads.
  static absl::StatusOr<BackupReader> Open(FileSystem& files, const std::string& path);

  // Returns the next object, or nothing after the last one. DataLoss, with the offset, if the file
  // is damaged or incomplete.
  absl::StatusOr<std::optional<BackupObject>> Next();
  // Returns the checksum of what was read so far. At the end, this is the checksum of the file.
  uint64_t checksum() const { return checksum_; }

 private:
  BackupReader() = default;
  // Reads the file's next record into `*content` and returns the byte that gives the record's kind.
  absl::StatusOr<char> ReadRecord(std::string* content);
  absl::Status Damaged(const std::string& what) const;

  std::string path_;
  std::unique_ptr<SequentialFile> file_;
  // The byte offset in the file of the record that was read last, and of the next one.
  uint64_t offset_ = 0, next_offset_ = 0;
  uint64_t checksum_ = 0;
  bool ended_ = false;
};

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_BACKUP_FILE_H_
