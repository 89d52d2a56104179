#include "net/admin/backup_file.h"

#include <zstd.h>

#include <utility>

#include "absl/strings/str_format.h"
#include "core/base/codec.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "core/model/object_dump.h"
#include "core/runtime/files.h"

namespace paxosstore::admin {
namespace {

constexpr std::string_view kBackupMagic = "paxosstore backup 2\n";
constexpr std::string_view kFormat1Magic = "paxosstore backup 1\n";
constexpr char kBlockRecord = 'z', kEndRecord = 'e';
constexpr char kBatchRecord = 'b', kObjectRecord = 'o', kMissingRecord = 'm';
constexpr int kBackupZstdLevel = 1;
constexpr size_t kRecordHeadBytes = 5, kRecordChecksumBytes = 8;
// No valid record is this long. A damaged length must not make the reader allocate gigabytes.
constexpr uint32_t kRecordBytesMax = 256 << 20;
constexpr auto kBackupBufferBytes = THRESHOLD(kBackupBufferBytes, size_t{256} << 10);

absl::Status CheckNameIsFree(FileSystem& files, const std::string& path) {
  const absl::Status found = files.Stat(path).status();
  if (!found.ok()) return absl::IsNotFound(found) ? absl::OkStatus() : found;
  return absl::AlreadyExistsError(path + ": already exists, and will not be overwritten");
}

// Reads from the standard input, and appends to the standard output.
class ConsoleFile final : public SequentialFile {
 public:
  explicit ConsoleFile(Console* console) : console_(console) {}
  absl::StatusOr<std::string> Read(size_t length) override { return console_->Read(length); }
  absl::Status Append(std::string_view bytes) override {
    if (console_->Print(bytes)) return absl::OkStatus();
    return absl::UnavailableError("cannot write to the standard output");
  }
  absl::Status Sync() override { return absl::OkStatus(); }

 private:
  Console* const console_;
};

}  // namespace

absl::StatusOr<std::unique_ptr<BackupWriter>> BackupWriter::Create(System& system,
                                                                   const std::string& path) {
  if (path != kStandardStream) RETURN_IF_ERROR(CheckNameIsFree(system.files(), path));
  std::unique_ptr<BackupWriter> writer(new BackupWriter(&system, path));
  RETURN_IF_ERROR(writer->OpenFile());
  return writer;
}

absl::Status BackupWriter::OpenFile() {
  if (path_ != kStandardStream) {
    const std::string name =
        absl::StrFormat("%s.partial-%08x", path_, system_->NewRandom()->Next(Draw::kClient) >> 32);
    ASSIGN_OR_RETURN(file_, system_->files().Open(name, FileSystem::Access::kCreatePrivate));
    unfinished_ = name;
  } else if (system_->console().IsTerminal(Console::Channel::kOutput)) {
    return absl::InvalidArgumentError("a backup is binary; redirect the standard output");
  } else {
    file_ = std::make_unique<ConsoleFile>(&system_->console());
  }
  return file_->Append(kBackupMagic);
}

BackupWriter::~BackupWriter() {
  if (!unfinished_.empty()) system_->files().Remove(unfinished_).IgnoreError();
}

absl::Status BackupWriter::Add(const BackupPart& part) {
  PutVarint(block_, static_cast<uint64_t>(part.kind));
  PutBytes(block_, part.object);
  PutBytes(block_, part.batch);
  return block_.size() < kBackupBufferBytes ? absl::OkStatus() : WriteBlock();
}

absl::StatusOr<std::unique_ptr<BackupWriter>> BackupWriter::NewTemporary() {
  const std::string directory = path_ == kStandardStream
                                    ? system_->Environment("TMPDIR").value_or("/var/tmp")
                                    : DirectoryOf(path_);
  std::unique_ptr<BackupWriter> writer(new BackupWriter(system_, directory + "/paxosctl-object"));
  RETURN_IF_ERROR(writer->OpenFile());
  FileSystem& files = system_->files();
  ASSIGN_OR_RETURN(writer->for_reading_,
                   files.Open(writer->unfinished_, FileSystem::Access::kRead));
  RETURN_IF_ERROR(files.Remove(writer->unfinished_));
  writer->unfinished_.clear();
  return writer;
}

absl::Status BackupWriter::AddAll(std::unique_ptr<BackupWriter> temporary) {
  RETURN_IF_ERROR(temporary->WriteEnd());
  ASSIGN_OR_RETURN(BackupReader reader,
                   BackupReader::From(std::move(temporary->for_reading_), temporary->path_));
  for (;;) {
    ASSIGN_OR_RETURN(const std::optional<BackupPart> part, reader.Next());
    if (!part.has_value()) return absl::OkStatus();
    RETURN_IF_ERROR(Add(*part));
  }
}

absl::StatusOr<uint64_t> BackupWriter::Finish() {
  RETURN_IF_ERROR(WriteEnd());
  RETURN_IF_ERROR(file_->Sync());
  if (path_ == kStandardStream) return checksum_;
  FileSystem& files = system_->files();
  // Another backup may have taken the name while this one was written.
  RETURN_IF_ERROR(CheckNameIsFree(files, path_));
  RETURN_IF_ERROR(files.Rename(unfinished_, path_));
  unfinished_ = path_;
  RETURN_IF_ERROR(files.SyncDirectory(DirectoryOf(path_)));
  unfinished_.clear();
  return checksum_;
}

absl::Status BackupWriter::WriteBlock() {
  std::string frame(ZSTD_compressBound(block_.size()), '\0');
  const size_t size =
      ZSTD_compress(frame.data(), frame.size(), block_.data(), block_.size(), kBackupZstdLevel);
  if (ZSTD_isError(size) != 0) return absl::InternalError(path_ + ": cannot compress a block");
  std::string content;
  PutFixed32(content, static_cast<uint32_t>(block_.size()));
  block_.clear();
  return WriteRecord(kBlockRecord, content.append(frame, 0, size));
}

absl::Status BackupWriter::WriteEnd() {
  if (!block_.empty()) RETURN_IF_ERROR(WriteBlock());
  return WriteRecord(kEndRecord, "");
}

absl::Status BackupWriter::WriteRecord(char kind, std::string_view content) {
  std::string record(1, kind);
  PutFixed32(record, static_cast<uint32_t>(content.size()));
  record += content;
  checksum_ = model::ExtendChecksum(checksum_, record);
  PutFixed64(record, checksum_);
  return file_->Append(record);
}

absl::StatusOr<BackupReader> BackupReader::Open(System& system, const std::string& path) {
  if (path == kStandardStream)
    return From(std::make_unique<ConsoleFile>(&system.console()), "the standard input");
  ASSIGN_OR_RETURN(auto file, system.files().Open(path, FileSystem::Access::kRead));
  return From(std::move(file), path);
}

absl::StatusOr<BackupReader> BackupReader::From(std::unique_ptr<SequentialFile> file,
                                                std::string name) {
  ASSIGN_OR_RETURN(const std::string magic, file->Read(kBackupMagic.size()));
  if (magic != kBackupMagic && magic != kFormat1Magic)
    return absl::InvalidArgumentError(
        name + ": is not a `paxosctl backup` file that this version can read");
  BackupReader reader;
  reader.path_ = std::move(name);
  reader.file_ = std::move(file);
  reader.has_blocks_ = magic == kBackupMagic;
  reader.next_offset_ = magic.size();
  return reader;
}

absl::StatusOr<std::optional<BackupPart>> BackupReader::Next() {
  while (parts_.empty() && !ended_) RETURN_IF_ERROR(ReadParts());
  if (parts_.empty()) return std::optional<BackupPart>();
  std::optional<BackupPart> part = std::move(parts_.front());
  parts_.pop_front();
  return part;
}

absl::Status BackupReader::ReadParts() {
  using Kind = BackupPart::Kind;
  std::string content;
  ASSIGN_OR_RETURN(char kind, ReadRecord(&content));
  if (kind == kEndRecord) {
    ASSIGN_OR_RETURN(const std::string rest, file_->Read(1));
    ended_ = true;
    return rest.empty() ? absl::OkStatus() : Damaged("unexpected bytes after the end");
  }
  if (has_blocks_)
    return kind == kBlockRecord ? DecodeBlock(content) : Damaged("unexpected record");
  while (kind == kBatchRecord) {
    parts_.push_back({parts_.empty() ? Kind::kFirst : Kind::kLater, "", content});
    ASSIGN_OR_RETURN(kind, ReadRecord(&content));
  }
  if (kind != kObjectRecord && kind != kMissingRecord) return Damaged("unexpected record");
  if (kind == kMissingRecord) parts_.push_back({Kind::kMissing, "", ""});
  for (BackupPart& part : parts_) part.object = content;
  return absl::OkStatus();
}

absl::Status BackupReader::DecodeBlock(std::string_view content) {
  const uint32_t size = Decoder(content).Fixed32();
  if (content.size() < sizeof(size) || size > kRecordBytesMax) return Damaged("impossible length");
  content.remove_prefix(sizeof(size));
  std::string block(size, '\0');
  if (ZSTD_decompress(block.data(), size, content.data(), content.size()) != size)
    return Damaged("cannot decompress the block");
  for (Decoder in(block); !in.Finished();) {
    const uint64_t kind = in.Varint();
    const std::string_view object = in.Bytes(), batch = in.Bytes();
    if (!in.ok() || kind > static_cast<uint64_t>(BackupPart::Kind::kMissing))
      return Damaged("malformed block");
    parts_.push_back(
        {static_cast<BackupPart::Kind>(kind), std::string(object), std::string(batch)});
  }
  return absl::OkStatus();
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
