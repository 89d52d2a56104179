#include "storage/lsm/table_writer.h"

#include <algorithm>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/codec.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"

namespace paxosstore::storage::lsm {
namespace {

constexpr auto kWriteBytes =
    THRESHOLD(kLsmWrittenBytes, size_t{64} << 10);  // handed to the disk at a time
constexpr uint32_t kIndexRestartInterval = 8;

}  // namespace

absl::StatusOr<std::unique_ptr<TableWriter>> TableWriter::Create(Disk* disk, FileNumber number,
                                                                 Family family,
                                                                 const LsmOptions& options,
                                                                 IoCounters* counters) {
  ASSIGN_OR_RETURN(std::unique_ptr<File> file, disk->Open(TableName(number), OpenMode::kCreate));
  return std::unique_ptr<TableWriter>(
      new TableWriter(std::move(file), number, family, options, counters));
}

TableWriter::TableWriter(std::unique_ptr<File> file, FileNumber number, Family family,
                         const LsmOptions& options, IoCounters* counters)
    : options_(options),
      file_(std::move(file)),
      counters_(counters),
      data_(std::max(options.restart_interval, 1u)),
      index_(kIndexRestartInterval),
      // Meta records are read all together, at start.
      filter_(family == Family::kElements ? options.filter_bits_per_key : 0) {
  info_.number = number;
  info_.family = family;
}

absl::Status TableWriter::Add(std::string_view key, const RecordView& record) {
  if (info_.records == 0) info_.smallest = key;
  value_.clear();
  AppendRecord(record, value_);
  data_.Add(key, value_);
  filter_.Add(key);
  ++info_.records;
  info_.content_bytes += key.size() + record.value.size();
  info_.last = std::max(info_.last, record.seq);
  info_.newest = std::max(info_.newest, record.entry);
  newest_in_block_ = std::max(newest_in_block_, record.entry);
  if (!CROSSES(kLsmBlockBytes, data_.size() >= options_.block_bytes) && !BUGGIFY(kLsmTinyBlock))
    return absl::OkStatus();
  return FinishBlock();
}

// The index says of each block: its last key; where it begins, how long it is, the newest entry in
// it.
absl::Status TableWriter::FinishBlock() {
  if (data_.empty()) return absl::OkStatus();
  info_.largest = data_.last_key();
  const uint64_t at = info_.data_end;
  Append(BlockKind::kData, data_.Finish());
  info_.data_end = written_ + buffer_.size();
  std::string entry;
  PutVarint(entry, at);
  PutVarint(entry, info_.data_end - at);
  PutVarint(entry, newest_in_block_.value());
  index_.Add(info_.largest, entry);
  newest_in_block_ = EntryId();
  const bool full = buffer_.size() >= kWriteBytes;
  return full ? WriteOut() : absl::OkStatus();
}

void TableWriter::Append(BlockKind kind, std::string_view raw) {
  AppendStoredBlock(kind, raw, options_.compression, {info_.number, written_ + buffer_.size()},
                    buffer_);
}

absl::Status TableWriter::WriteOut() {
  RETURN_IF_ERROR(file_->WriteAt(written_, buffer_));
  written_ += buffer_.size();
  counters_->written_bytes += buffer_.size();
  buffer_.clear();
  return absl::OkStatus();
}

absl::Status TableWriter::Finish(BatchSeq purged) {
  CHECK(info_.records > 0);
  RETURN_IF_ERROR(FinishBlock());
  const std::string filter = filter_.Finish();
  if (!filter.empty()) Append(BlockKind::kFilter, filter);
  Footer footer{info_.number, info_.data_end, written_ + buffer_.size()};
  Append(BlockKind::kIndex, index_.Finish());
  buffer_ += EncodeFooter(footer);
  info_.bytes = written_ + buffer_.size();
  info_.purged = purged;
  return WriteOut();
}

}  // namespace paxosstore::storage::lsm
