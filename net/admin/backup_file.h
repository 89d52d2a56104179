// The file of `paxosctl backup`. It has the line "paxosstore backup 2", and then records:
//
//   1 byte    the kind: 'z' a block; 'e' the end
//   4 bytes   the length of the content, little-endian
//             the content
//   8 bytes   the checksum of the file so far: ExtendChecksum with each record's first three fields
//
// So a reader notices records that are damaged, missing or out of order, and a file that was cut
// off. A block has its uncompressed size in 4 bytes, and then a zstd frame. The frame holds the
// fields of each BackupPart: the kind as a varint, and each string as a varint length and its
// bytes.
//
// Format 1, which version 1.0.0 writes, has these records instead of blocks: 'b' a batch; 'o' the
// name of the object to which the batches since the last name belong; 'm' the name of a missing
// object. Reading it takes memory for a whole object.
#ifndef PAXOSSTORE_NET_ADMIN_BACKUP_FILE_H_
#define PAXOSSTORE_NET_ADMIN_BACKUP_FILE_H_

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "absl/status/statusor.h"
#include "core/runtime/system.h"

namespace paxosstore::admin {

// The path that stands for the standard output when writing, and the standard input when reading.
inline constexpr std::string_view kStandardStream = "-";

// One batch of an object's dump (core/model/object_dump.h). The parts of an object are adjacent.
struct BackupPart {
  enum class Kind : uint8_t {
    kFirst,    // The batch replaces each key that it names, so executing it twice does no harm.
    kLater,    // The batch continues the previous part.
    kMissing,  // The backup could not read the object, and `batch` is empty.
  };
  Kind kind;
  std::string object;
  std::string batch;
};

class BackupReader {
 public:
  // Opens the backup at `path`. Returns InvalidArgument if it is not a backup in a format that this
  // binary reads.
  static absl::StatusOr<BackupReader> Open(System& system, const std::string& path);
  // Like Open, for a file that is already open. Error messages call it `name`.
  static absl::StatusOr<BackupReader> From(std::unique_ptr<SequentialFile> file, std::string name);

  // Returns the next part, or nothing after the last one. DataLoss, with the offset, if the file is
  // damaged or incomplete. A part is returned only after its checksum has been verified.
  absl::StatusOr<std::optional<BackupPart>> Next();
  // Returns the checksum of what was read so far. At the end, this is the checksum of the file.
  uint64_t checksum() const { return checksum_; }
  uint64_t bytes_read() const { return next_offset_; }

 private:
  BackupReader() = default;
  // Reads records until `parts_` has complete parts, or the file ends.
  absl::Status ReadParts();
  absl::Status DecodeBlock(std::string_view content);
  // Reads the file's next record into `*content` and returns the byte that gives the record's kind.
  absl::StatusOr<char> ReadRecord(std::string* content);
  absl::Status Damaged(const std::string& what) const;

  std::string path_;
  std::unique_ptr<SequentialFile> file_;
  bool has_blocks_ = false;       // whether the file has format 2
  std::deque<BackupPart> parts_;  // the parts that were read, and that Next has not returned yet
  // The byte offset in the file of the record that was read last, and of the next one.
  uint64_t offset_ = 0, next_offset_ = 0;
  uint64_t checksum_ = 0;
  bool ended_ = false;
};

// Writes a backup. A file gets its final name only when it is complete and durable, and only its
// owner may read it.
class BackupWriter {
 public:
  // Starts a backup that will be named `path`. Returns AlreadyExists if there is a file at `path`.
  // Other errors name the file and the cause.
  static absl::StatusOr<std::unique_ptr<BackupWriter>> Create(System& system,
                                                              const std::string& path);
  ~BackupWriter();

  [[nodiscard]] absl::Status Add(const BackupPart& part);
  // Returns a writer for parts that may have to be discarded. It writes to a file without a name,
  // in the directory of this backup, or in TMPDIR if this backup goes to the standard output.
  absl::StatusOr<std::unique_ptr<BackupWriter>> NewTemporary();
  // Adds all parts of `temporary`, which must come from NewTemporary.
  [[nodiscard]] absl::Status AddAll(std::unique_ptr<BackupWriter> temporary);
  // Completes the file, makes it durable and gives it its final name. Returns the file's checksum.
  absl::StatusOr<uint64_t> Finish();

 private:
  BackupWriter(System* system, std::string path) : system_(system), path_(std::move(path)) {}
  absl::Status OpenFile();
  absl::Status WriteBlock();
  absl::Status WriteEnd();
  absl::Status WriteRecord(char kind, std::string_view content);

  System* const system_;
  const std::string path_;
  // The name of the file until Finish has succeeded, and empty afterwards. The destructor removes
  // it.
  std::string unfinished_;
  std::unique_ptr<SequentialFile> file_;
  std::unique_ptr<SequentialFile> for_reading_;  // A temporary file is also open for reading.
  std::string block_;                            // the encoded parts that have not been written yet
  uint64_t checksum_ = 0;
};

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_BACKUP_FILE_H_
