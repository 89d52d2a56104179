// Any bytes as a table; and any bytes as the contents of an index, behind sound blocks and before a
// sound footer. Whatever the index says, each block that is read is one that is there, and the
// blocks and gaps of the index cover the table.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "storage/lsm/options.h"
#include "storage/lsm/table_reader.h"
#include "storage/lsm/table_writer.h"
#include "tests/fuzz/target.h"

namespace lsm = paxosstore::storage::lsm;

namespace {

// A disk with one file, which takes what is written at its end and never syncs.
class OneFile final : public paxosstore::Disk {
 public:
  explicit OneFile(std::string* bytes) : bytes_(bytes) {}
  absl::StatusOr<std::unique_ptr<paxosstore::File>> Open(std::string_view,
                                                         paxosstore::OpenMode) override {
    return std::make_unique<Handle>(bytes_);
  }
  absl::Status Rename(std::string_view, std::string_view) override { return absl::OkStatus(); }
  absl::Status Remove(std::string_view) override { return absl::OkStatus(); }
  absl::StatusOr<std::vector<std::string>> List() const override {
    return std::vector<std::string>();
  }
  void SyncDirectory(paxosstore::Done) override {}

 private:
  class Handle final : public paxosstore::File {
   public:
    explicit Handle(std::string* bytes) : bytes_(bytes) {}
    absl::Status WriteAt(uint64_t offset, std::string_view bytes) override {
      bytes_->resize(offset);
      bytes_->append(bytes);
      return absl::OkStatus();
    }
    absl::Status ReadAt(uint64_t offset, uint64_t length, std::string* out) const override {
      *out = bytes_->substr(std::min<uint64_t>(offset, bytes_->size()), length);
      return absl::OkStatus();
    }
    absl::StatusOr<uint64_t> Size() const override { return bytes_->size(); }
    absl::Status Truncate(uint64_t size) override {
      bytes_->resize(size);
      return absl::OkStatus();
    }
    void Sync(paxosstore::Done) override {}
    void ReadAsync(uint64_t, uint64_t, paxosstore::ReadDone) override {}

   private:
    std::string* const bytes_;
  };

  std::string* const bytes_;
};

std::string Key(int i) { return lsm::ObjectPrefix("object") + std::to_string(i); }

// Nine records in three blocks.
lsm::TableInfo WriteTable(std::string* bytes) {
  paxosstore::storage::LsmOptions options;
  options.block_bytes = 50;
  options.filter_bits_per_key = 0;
  lsm::IoCounters counters;
  OneFile disk(bytes);
  auto writer = *lsm::TableWriter::Create(&disk, lsm::FileNumber(1), lsm::Family::kElements,
                                          options, &counters);
  for (int i = 1; i <= 9; ++i) {
    const lsm::RecordView record{lsm::BatchSeq(1), paxosstore::EntryId(1), false, "0123456789"};
    CHECK(writer->Add(Key(i), record).ok());
  }
  CHECK(writer->Finish(lsm::BatchSeq()).ok());
  return writer->info();
}

void ReadAll(std::string bytes, const lsm::TableInfo& info) {
  lsm::IoCounters counters;
  OneFile disk(&bytes);
  const std::unique_ptr<lsm::TableReader> reader = *lsm::TableReader::Open(&disk, info, &counters);
  uint64_t end = 0;
  for (size_t i = 0; i < reader->blocks(); ++i) {
    CHECK(reader->block(i).offset == end);
    end += reader->block(i).length;
    static_cast<void>(reader->ReadBlock(i).ok());
  }
  CHECK(end == info.data_end);
  for (int i = 0; i <= 10; ++i) CHECK(reader->FindBlock(Key(i)) <= reader->blocks());
}

}  // namespace

FUZZ_TARGET(lsm_table) {
  const std::string given(reinterpret_cast<const char*>(data), size);
  std::string table;
  lsm::TableInfo info = WriteTable(&table);
  ReadAll(given, info);
  table.resize(info.data_end);
  lsm::AppendStoredBlock(lsm::BlockKind::kIndex, given, paxosstore::storage::LsmCompression::kNone,
                         {info.number, info.data_end}, table);
  table += lsm::EncodeFooter({info.number, info.data_end, info.data_end});
  info.bytes = table.size();
  ReadAll(std::move(table), info);
  return 0;
}
