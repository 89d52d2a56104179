#include "storage/lsm/table_reader.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

#include "core/base/codec.h"
#include "core/base/status_macros.h"
#include "storage/lsm/filter.h"
#include "storage/lsm/record.h"

namespace paxosstore::storage::lsm {
namespace {

// A read may fail, or give the bytes of another place, and be right the next time.
constexpr int kReadAttempts = 3;

struct SoundBlock {
  IndexEntry entry;
  std::string first_key;
};

// The block of records at `offset`, if a sound one is there.
std::optional<SoundBlock> BlockAt(std::string_view bytes, uint64_t offset, FileNumber file) {
  const BlockPlace place{file, offset};
  const std::string_view rest = bytes.substr(offset);
  const std::optional<BlockHeader> header = DecodeBlockHeader(rest, place);
  if (!header.has_value() || header->total_length() > rest.size()) return std::nullopt;
  std::optional<std::string> raw =
      DecodeStoredBlock(rest.substr(0, header->total_length()), BlockKind::kData, place);
  Block block;
  if (!raw.has_value() || !block.Parse(*std::move(raw))) return std::nullopt;
  SoundBlock found;
  found.entry.offset = offset;
  found.entry.length = header->total_length();
  BlockCursor cursor(&block);
  for (cursor.SeekToFirst(); cursor.Valid(); cursor.Next()) {
    RecordView record;
    if (!DecodeRecord(cursor.value(), record)) return std::nullopt;
    if (found.first_key.empty()) found.first_key = cursor.key();
    found.entry.last_key = cursor.key();
    found.entry.newest = std::max(found.entry.newest, record.entry);
  }
  if (cursor.malformed() || found.first_key.empty()) return std::nullopt;
  return found;
}

IndexEntry Gap(uint64_t from, uint64_t to, std::string last_key) {
  IndexEntry gap;
  gap.gap = true;
  gap.offset = from;
  gap.length = to - from;
  gap.last_key = std::move(last_key);
  gap.newest = EntryId(UINT64_MAX);  // nobody may skip it
  return gap;
}

}  // namespace

// That there are too many open files is not the disk's fault. Taken for damage, it would cost the
// objects of the table, perhaps on all replicas at once.
absl::StatusOr<std::unique_ptr<TableReader>> TableReader::Open(Disk* disk, const TableInfo& info,
                                                               IoCounters* counters) {
  std::unique_ptr<TableReader> reader(new TableReader(info, counters));
  absl::StatusOr<std::unique_ptr<File>> file =
      disk->Open(TableName(info.number), OpenMode::kExisting);
  // An I/O error may be transient, so only the second one counts as damage.
  if (absl::IsDataLoss(file.status()))
    file = disk->Open(TableName(info.number), OpenMode::kExisting);
  if (!file.ok() && !absl::IsNotFound(file.status())) return file.status();
  if (file.ok()) reader->file_ = *std::move(file);
  if (reader->LoadIndex()) return reader;
  std::string bytes;
  for (int i = 0; reader->file_ != nullptr && i < kReadAttempts; ++i) {
    // Which attempt was right shows only in what it is good for.
    const absl::StatusOr<std::string> read = reader->ReadOnce(0, info.data_end);
    if (!read.ok()) continue;
    std::vector<IndexEntry> index = SalvageIndex(*read, info);
    const auto gaps = [](const std::vector<IndexEntry>& in) {
      return std::count_if(in.begin(), in.end(), [](const IndexEntry& e) { return e.gap; });
    };
    if (reader->index_.empty() || gaps(index) < gaps(reader->index_)) {
      reader->index_ = std::move(index);
    }
  }
  if (reader->index_.empty()) reader->index_ = SalvageIndex(std::string_view(), info);
  return reader;
}

absl::StatusOr<std::string> TableReader::ReadOnce(uint64_t offset, uint64_t length) const {
  if (file_ == nullptr) return absl::DataLossError(TableName(info_.number) + ": no such file");
  std::string bytes;
  RETURN_IF_ERROR(file_->ReadAt(offset, length, &bytes));
  counters_->read_bytes += bytes.size();
  return bytes;
}

bool TableReader::LoadIndex() {
  for (int i = 0; file_ != nullptr && i < kReadAttempts; ++i) {
    if (LoadIndexOnce()) return true;
  }
  index_.clear();
  filter_.clear();
  return false;
}

// One read from the end of the records to the end of the file. Its length is what the manifest
// says, and the size of the file if that is less.
bool TableReader::LoadIndexOnce() {
  const absl::StatusOr<std::string> read = ReadOnce(info_.data_end, info_.bytes - info_.data_end);
  if (!read.ok() || read->size() != info_.bytes - info_.data_end) return false;
  const std::string_view bytes = *read;
  if (bytes.size() < kFooterBytes) return false;
  const size_t index_end = bytes.size() - kFooterBytes;
  const std::optional<Footer> footer = DecodeFooter(bytes.substr(index_end), info_.number);
  if (!footer.has_value() || footer->data_end != info_.data_end ||
      footer->index_at - info_.data_end > index_end) {
    return false;
  }
  const size_t index_at = footer->index_at - info_.data_end;
  std::optional<std::string> index =
      DecodeStoredBlock(bytes.substr(index_at, index_end - index_at), BlockKind::kIndex,
                        {info_.number, footer->index_at});
  if (!index.has_value() || !DecodeIndex(*std::move(index))) return false;
  if (index_at == 0) return true;
  // A table whose filter is damaged is read without.
  filter_ = DecodeStoredBlock(bytes.substr(0, index_at), BlockKind::kFilter,
                              {info_.number, info_.data_end})
                .value_or(std::string());
  return true;
}

// The blocks follow each other without a hole.
bool TableReader::DecodeIndex(std::string bytes) {
  Block block;
  if (!block.Parse(std::move(bytes))) return false;
  index_.clear();
  uint64_t end = 0;
  BlockCursor cursor(&block);
  for (cursor.SeekToFirst(); cursor.Valid(); cursor.Next()) {
    Decoder in(cursor.value());
    IndexEntry entry;
    entry.last_key = cursor.key();
    entry.offset = in.Varint();
    entry.length = in.Varint();
    entry.newest = EntryId(in.Varint());
    const bool follows = in.Finished() && entry.offset == end && entry.length > 0 &&
                         entry.length <= info_.data_end - end;
    if (!follows || (!index_.empty() && entry.last_key <= index_.back().last_key)) return false;
    end += entry.length;
    index_.push_back(std::move(entry));
  }
  return !cursor.malformed() && end == info_.data_end && !index_.empty();
}

bool TableReader::MayContain(std::string_view key) const { return FilterMayContain(filter_, key); }

size_t TableReader::FindBlock(std::string_view key) const {
  const auto it = std::ranges::lower_bound(index_, key, std::less<>(), &IndexEntry::last_key);
  return static_cast<size_t>(it - index_.begin());
}

absl::StatusOr<std::shared_ptr<const Block>> TableReader::ReadBlock(size_t i) const {
  const IndexEntry& entry = index_[i];
  if (entry.gap) return Damage(i, "no valid block");
  for (int attempt = 0; attempt < kReadAttempts; ++attempt) {
    const absl::StatusOr<std::string> read = ReadOnce(entry.offset, entry.length);
    if (!read.ok()) continue;
    std::optional<std::string> raw =
        DecodeStoredBlock(*read, BlockKind::kData, {info_.number, entry.offset});
    auto block = std::make_shared<Block>();
    if (raw.has_value() && block->Parse(*std::move(raw))) return block;
  }
  return Damage(i, "damaged block");
}

absl::Status TableReader::Damage(size_t i, std::string_view what) const {
  return absl::DataLossError(TableName(info_.number) + ": offset " +
                             std::to_string(index_[i].offset) + ": " + std::string(what));
}

KeyInterval TableReader::IntervalOf(size_t i) const {
  return {i == 0 ? info_.smallest : index_[i - 1].last_key, index_[i].last_key};
}

std::vector<KeyInterval> TableReader::Gaps() const {
  std::vector<KeyInterval> gaps;
  for (size_t i = 0; i < index_.size(); ++i) {
    if (index_[i].gap) gaps.push_back(IntervalOf(i));
  }
  return gaps;
}

// The following code rebuilds the index of a table whose own index is damaged.

std::vector<IndexEntry> SalvageIndex(std::string_view bytes, const TableInfo& info) {
  bytes = bytes.substr(0, info.data_end);
  std::vector<IndexEntry> index;
  uint64_t sound_end = 0;
  // Behind damage the next block may begin anywhere. A header's checksum tells at a glance.
  for (uint64_t offset = 0; offset < bytes.size();) {
    std::optional<SoundBlock> found = BlockAt(bytes, offset, info.number);
    if (!found.has_value()) {
      ++offset;
      continue;
    }
    if (offset > sound_end) index.push_back(Gap(sound_end, offset, found->first_key));
    offset += found->entry.length;
    sound_end = offset;
    index.push_back(std::move(found->entry));
  }
  if (sound_end < info.data_end) index.push_back(Gap(sound_end, info.data_end, info.largest));
  return index;
}

}  // namespace paxosstore::storage::lsm
