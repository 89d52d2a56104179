#include "net/admin/backup_file.h"

#include <utility>

#include "absl/strings/str_format.h"
#include "core/base/codec.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "core/model/object_dump.h"
#include "core/runtime/files.h"

namespace paxosstore::admin {
namespace {

constexpr std::string_view kBackupMagic = "paxosstore backup 1\n";
constexpr char kBatchRecord = 'b', kObjectRecord = 'o', kMissingRecord = 'm', kEndRecord = 'e';
constexpr size_t kRecordHeadBytes = 5, kRecordChecksumBytes = 8;
// No valid record is this long. A damaged length must not make the reader allocate gigabytes.
constexpr uint32_t kRecordBytesMax = 256 << 20;
constexpr auto kBackupBufferBytes = THRESHOLD(kBackupBufferBytes, size_t{64} << 10);

absl::Status CheckNameIsFree(FileSystem& files, const std::string& path) {
  const absl::Status found = files.Stat(path).status();
  if (!found.ok()) return absl::IsNotFound(found) ? absl::OkStatus() : found;
  return absl::AlreadyExistsError(path + ": already exists, and will not be overwritten");
}

}  // namespace

absl::StatusOr<std::unique_ptr<BackupWriter>> BackupWriter::Create(System& system,
                                                                   const std::string& path) {
  FileSystem& files = system.files();
  RETURN_IF_ERROR(CheckNameIsFree(files, path));
  const std::string temporary =
      absl::StrFormat("%s.partial-%08x", path, system.NewRandom()->Next(Draw::kClient) >> 32);
  std::unique_ptr<BackupWriter> writer(new BackupWriter(&files, path));
  ASSIGN_OR_RETURN(writer->file_, files.Open(temporary, FileSystem::Access::kCreatePrivate));
  writer->unfinished_ = temporary;
  writer->buffer_ = kBackupMagic;
  return writer;
}

BackupWriter::~BackupWriter() {
  if (!unfinished_.empty()) files_->Remove(unfinished_).IgnoreError();
}

absl::Status BackupWriter::Add(const BackupObject& object) {
  for (const std::string& batch : object.batches) RETURN_IF_ERROR(WriteRecord(kBatchRecord, batch));
  return WriteRecord(object.missing ? kMissingRecord : kObjectRecord, object.name);
}

absl::StatusOr<uint64_t> BackupWriter::Finish() {
  RETURN_IF_ERROR(WriteRecord(kEndRecord, ""));
  if (!buffer_.empty()) RETURN_IF_ERROR(file_->Append(buffer_));
  RETURN_IF_ERROR(file_->Sync());
  // Another backup may have taken the name while this one was written.
  RETURN_IF_ERROR(CheckNameIsFree(*files_, path_));
  RETURN_IF_ERROR(files_->Rename(unfinished_, path_));
  unfinished_ = path_;
  RETURN_IF_ERROR(files_->SyncDirectory(DirectoryOf(path_)));
  unfinished_.clear();
  return checksum_;
}

absl::Status BackupWriter::WriteRecord(char kind, std::string_view content) {
  std::string record(1, kind);
  PutFixed32(record, static_cast<uint32_t>(content.size()));
  record += content;
  checksum_ = model::ExtendChecksum(checksum_, record);
  PutFixed64(record, checksum_);
  buffer_ += record;
  if (buffer_.size() < kBackupBufferBytes) return absl::OkStatus();
  return file_->Append(std::exchange(buffer_, {}));
}

absl::StatusOr<BackupReader> BackupReader::Open(FileSystem& files, const std::string& path) {
  BackupReader reader;
  reader.path_ = path;
  ASSIGN_OR_RETURN(reader.file_, files.Open(path, FileSystem::Access::kRead));
  ASSIGN_OR_RETURN(const std::string magic, reader.file_->Read(kBackupMagic.size()));
  reader.next_offset_ = magic.size();
  if (magic != kBackupMagic)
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
    } else {
      ASSIGN_OR_RETURN(const std::string rest, file_->Read(1));
      if (!rest.empty()) return Damaged("unexpected bytes after the end");
      ended_ = true;
    }
  }
  return std::optional<BackupObject>();
}

absl::StatusOr<char> BackupReader::ReadRecord(std::string* content) {
  offset_ = next_offset_;
  ASSIGN_OR_RETURN(std::string record, file_->Read(kRecordHeadBytes));
  if (record.size() < kRecordHeadBytes) return Damaged("the file is incomplete");
  const uint32_t length = Decoder(std::string_view(record).substr(1)).Fixed32();
  if (length > kRecordBytesMax) return Damaged("impossible length");
  ASSIGN_OR_RETURN(const std::string rest, file_->Read(length + kRecordChecksumBytes));
  if (rest.size() < length + kRecordChecksumBytes) return Damaged("the file is incomplete");
  next_offset_ += record.size() + rest.size();
  record.append(rest, 0, length);
  const std::string_view checksum = std::string_view(rest).substr(length);
  checksum_ = model::ExtendChecksum(checksum_, record);
  if (Decoder(checksum).Fixed64() != checksum_) return Damaged("checksum mismatch");
  content->assign(record, kRecordHeadBytes);
  return record[0];
}

absl::Status BackupReader::Damaged(const std::string& what) const {
  return absl::DataLossError(path_ + ": record at offset " + std::to_string(offset_) + ": " + what);
}

}  // namespace paxosstore::admin
