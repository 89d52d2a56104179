// Writes one table: blocks of records, a filter, an index and a footer. The table is durable when
// the file and its name are synced. It is used only when the manifest lists it.
#ifndef PAXOSSTORE_STORAGE_LSM_TABLE_WRITER_H_
#define PAXOSSTORE_STORAGE_LSM_TABLE_WRITER_H_

#include <memory>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/runtime/runtime.h"
#include "storage/lsm/block.h"
#include "storage/lsm/filter.h"
#include "storage/lsm/io_counters.h"
#include "storage/lsm/options.h"
#include "storage/lsm/record.h"
#include "storage/lsm/stored_block.h"
#include "storage/lsm/table_info.h"

namespace paxosstore::storage::lsm {

class TableWriter {
 public:
  static absl::StatusOr<std::unique_ptr<TableWriter>> Create(Disk* disk, FileNumber number,
                                                             Family family,
                                                             const LsmOptions& options,
                                                             IoCounters* counters);

  // REQUIRES: `key` is greater than the last one.
  absl::Status Add(std::string_view key, const RecordView& record);
  // Writes the rest. REQUIRES: something was added.
  absl::Status Finish(BatchSeq purged);

  // Complete after Finish.
  const TableInfo& info() const { return info_; }
  uint64_t data_bytes() const { return info_.data_end + data_.size(); }
  // The file, to be synced. REQUIRES: Finish was called.
  std::unique_ptr<File> TakeFile() { return std::move(file_); }

 private:
  TableWriter(std::unique_ptr<File> file, FileNumber number, Family family,
              const LsmOptions& options, IoCounters* counters);
  absl::Status FinishBlock();
  void Append(BlockKind kind, std::string_view raw);
  absl::Status WriteOut();

  const LsmOptions options_;
  std::unique_ptr<File> file_;
  IoCounters* const counters_;
  TableInfo info_;
  BlockBuilder data_;
  BlockBuilder index_;
  FilterBuilder filter_;
  EntryId newest_in_block_;
  std::string value_;   // scratch
  std::string buffer_;  // not written yet
  uint64_t written_ = 0;
};

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_TABLE_WRITER_H_
