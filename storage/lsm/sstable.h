// A table that versions refer to. Its file is removed when no version holds it any more and the
// manifest durably says that it is obsolete. So readers can finish.
#ifndef PAXOSSTORE_STORAGE_LSM_SSTABLE_H_
#define PAXOSSTORE_STORAGE_LSM_SSTABLE_H_

#include <memory>
#include <vector>

#include "core/runtime/runtime.h"
#include "storage/lru_cache.h"
#include "storage/lsm/block.h"
#include "storage/lsm/io_counters.h"
#include "storage/lsm/table_info.h"
#include "storage/lsm/table_reader.h"

namespace paxosstore::storage::lsm {

class SSTable {
 public:
  // When nobody holds an obsolete table any more, its number is added to `released`, which must
  // outlive the table.
  SSTable(TableInfo info, std::vector<FileNumber>* released)
      : info_(std::move(info)), released_(released) {}
  ~SSTable() {
    if (obsolete_) released_->push_back(info_.number);
  }
  SSTable(const SSTable&) = delete;
  SSTable& operator=(const SSTable&) = delete;

  const TableInfo& info() const { return info_; }
  void MakeObsolete() const { obsolete_ = true; }

 private:
  const TableInfo info_;
  std::vector<FileNumber>* const released_;
  mutable bool obsolete_ = false;
};
using TablePtr = std::shared_ptr<const SSTable>;

// Caches open tables and blocks. Both caches are limited.
class TableCache {
 public:
  TableCache(Disk* disk, uint64_t open_tables, uint64_t block_bytes, IoCounters* counters)
      : disk_(disk), counters_(counters), readers_(open_tables), blocks_(block_bytes) {}

  // As TableReader::Open.
  absl::StatusOr<std::shared_ptr<TableReader>> Open(const SSTable& table);
  absl::StatusOr<std::shared_ptr<const Block>> ReadBlock(const TableReader& reader, size_t i);
  void Forget(FileNumber number) { readers_.Erase(number); }

 private:
  Disk* const disk_;
  IoCounters* const counters_;
  LruCache<FileNumber, TableReader> readers_;
  LruCache<std::pair<FileNumber, uint64_t>, const Block> blocks_;
};

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_SSTABLE_H_
