#include "net/admin/backup_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <utility>

#include "core/base/codec.h"
#include "core/base/status_macros.h"
#include "core/model/object_dump.h"

namespace paxosstore::admin {
namespace {

constexpr std::string_view kBackupMagic = "paxosstore backup 1\n";
constexpr char kBatchRecord = 'b', kObjectRecord = 'o', kMissingRecord = 'm', kEndRecord = 'e';
constexpr size_t kRecordHeadBytes = 5, kRecordChecksumBytes = 8;
// No valid record is this long. A damaged length must not make the reader allocate gigabytes.
constexpr uint32_t kRecordBytesMax = 256 << 20;

absl::Status FileError(const std::string& path) {
  return absl::UnavailableError(path + ": " + std::strerror(errno));
}

// Appends `count` bytes to `bytes`. Returns false if the file has fewer.
bool AppendFromFile(std::FILE* file, size_t count, std::string& bytes) {
  bytes.resize(bytes.size() + count);
  return std::fread(bytes.data() + bytes.size() - count, 1, count, file) == count;
}

absl::Status SyncFolderOf(const std::string& path) {
  const std::string folder = std::filesystem::path(path).parent_path();
  const int descriptor = open(folder.empty() ? "." : folder.c_str(), O_RDONLY | O_DIRECTORY);
  const absl::Status status =
      descriptor >= 0 && fsync(descriptor) == 0 ? absl::OkStatus() : FileError(path);
  if (descriptor >= 0) close(descriptor);
  return status;
}

}  // namespace

absl::StatusOr<std::unique_ptr<BackupWriter>> BackupWriter::Create(const std::string& path) {
  if (access(path.c_str(), F_OK) == 0)
    return absl::AlreadyExistsError(path + ": already exists, and will not be overwritten");
  std::string temporary = path + ".partial-XXXXXX";
  const int descriptor = mkstemp(temporary.data());
  if (descriptor < 0) return FileError(path);
  std::unique_ptr<BackupWriter> writer(new BackupWriter());
  writer->path_ = path;
  writer->temporary_ = std::move(temporary);
  writer->file_.reset(fdopen(descriptor, "wb"));
  if (writer->file_ == nullptr || std::fputs(kBackupMagic.data(), writer->file_.get()) < 0)
    return FileError(path);
  return writer;
}

BackupWriter::~BackupWriter() {
  if (!temporary_.empty()) unlink(temporary_.c_str());
}

absl::Status BackupWriter::Add(const BackupObject& object) {
  for (const std::string& batch : object.batches) RETURN_IF_ERROR(WriteRecord(kBatchRecord, batch));
  return WriteRecord(object.missing ? kMissingRecord : kObjectRecord, object.name);
}

absl::StatusOr<uint64_t> BackupWriter::Finish() {
  RETURN_IF_ERROR(WriteRecord(kEndRecord, ""));
  if (std::fflush(file_.get()) != 0 || fsync(fileno(file_.get())) != 0 ||
      std::rename(temporary_.c_str(), path_.c_str()) != 0) {
    return FileError(path_);
  }
  temporary_.clear();
  RETURN_IF_ERROR(SyncFolderOf(path_));
  return checksum_;
}

absl::Status BackupWriter::WriteRecord(char kind, std::string_view content) {
  std::string record(1, kind);
  PutFixed32(record, static_cast<uint32_t>(content.size()));
  record += content;
  checksum_ = model::ExtendChecksum(checksum_, record);
  PutFixed64(record, checksum_);
  const bool written = std::fwrite(record.data(), 1, record.size(), file_.get()) == record.size();
  return written ? absl::OkStatus() : FileError(path_);
}

absl::StatusOr<BackupReader> BackupReader::Open(const std::string& path) {
  BackupReader reader;
  reader.path_ = path;
  reader.file_.reset(std::fopen(path.c_str(), "rb"));
  if (reader.file_ == nullptr) return FileError(path);
  std::string magic;
  if (!AppendFromFile(reader.file_.get(), kBackupMagic.size(), magic) || magic != kBackupMagic)
    return absl::InvalidArgumentError(
        path + ": is not a `paxosctl backup` file that this version can read");
  return reader;
}

absl::StatusOr<std::optional<BackupObject>> BackupReader::Next() {
  BackupObject object;
  while (!ended_) {
    std::string content;
    ASSIGN_OR_RETURN(const char kind, ReadRecord(&content));
    if (kind == kBatchRecord) {
      object.batches.push_back(std::move(content));
    } else if (kind == kObjectRecord || kind == kMissingRecord) {
      object.name = std::move(content);
      object.missing = kind == kMissingRecord;
      return std::optional(std::move(object));
    } else if (kind != kEndRecord || !object.batches.empty()) {
      return Damaged("unexpected record");
    } else if (std::fgetc(file_.get()) != EOF) {
      return Damaged("unexpected bytes after the end");
    } else {
      ended_ = true;
    }
  }
  return std::optional<BackupObject>();
}

absl::StatusOr<char> BackupReader::ReadRecord(std::string* content) {
  offset_ = static_cast<uint64_t>(ftello(file_.get()));
  std::string record, checksum;
  if (!AppendFromFile(file_.get(), kRecordHeadBytes, record))
    return Damaged("the file is incomplete");
  const uint32_t length = Decoder(std::string_view(record).substr(1)).Fixed32();
  if (length > kRecordBytesMax) return Damaged("impossible length");
  if (!AppendFromFile(file_.get(), length, record) ||
      !AppendFromFile(file_.get(), kRecordChecksumBytes, checksum)) {
    return Damaged("the file is incomplete");
  }
  checksum_ = model::ExtendChecksum(checksum_, record);
  if (Decoder(checksum).Fixed64() != checksum_) return Damaged("checksum mismatch");
  content->assign(record, kRecordHeadBytes);
  return record[0];
}

absl::Status BackupReader::Damaged(const std::string& what) const {
  return absl::DataLossError(path_ + ": record at offset " + std::to_string(offset_) + ": " + what);
}

}  // namespace paxosstore::admin
