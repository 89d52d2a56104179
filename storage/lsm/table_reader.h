// An open table: its file, its filter, and its index in memory.
//
// Damage never makes the opening fail. It fails only if the file exists but cannot be opened. If
// the footer or the index is damaged, the reader rebuilds the index from the blocks, which describe
// themselves. An unreadable part between two sound blocks becomes a *gap* in the index: a block
// that always reads as DataLoss.
#ifndef PAXOSSTORE_STORAGE_LSM_TABLE_READER_H_
#define PAXOSSTORE_STORAGE_LSM_TABLE_READER_H_

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/runtime/runtime.h"
#include "storage/lsm/block.h"
#include "storage/lsm/io_counters.h"
#include "storage/lsm/stored_block.h"
#include "storage/lsm/table_info.h"

namespace paxosstore::storage::lsm {

struct IndexEntry {
  std::string last_key;  // of the block; no key in a gap is greater
  uint64_t offset = 0;
  uint64_t length = 0;  // including the header
  EntryId newest;
  bool gap = false;
};

// Something may be lost between these two keys, both included.
struct KeyInterval {
  std::string from;
  std::string to;
};

class TableReader {
 public:
  // If the file is missing, too short or unreadable, the whole table is one gap.
  static absl::StatusOr<std::unique_ptr<TableReader>> Open(Disk* disk, const TableInfo& info,
                                                           IoCounters* counters);

  const TableInfo& info() const { return info_; }
  bool MayContain(std::string_view key) const;

  size_t blocks() const { return index_.size(); }
  const IndexEntry& block(size_t i) const { return index_[i]; }
  // The first block with a key at or after `key`; blocks() if there is none.
  size_t FindBlock(std::string_view key) const;
  // Verifies the block. DataLoss with file and offset.
  absl::StatusOr<std::shared_ptr<const Block>> ReadBlock(size_t i) const;
  // A DataLoss error with the file and offset of that block.
  absl::Status Damage(size_t i, std::string_view what) const;

  // The keys that are lost if that block is.
  KeyInterval IntervalOf(size_t i) const;
  std::vector<KeyInterval> Gaps() const;

 private:
  TableReader(const TableInfo& info, IoCounters* counters) : info_(info), counters_(counters) {}
  absl::StatusOr<std::string> ReadOnce(uint64_t offset, uint64_t length) const;
  bool LoadIndex();
  bool LoadIndexOnce();
  bool DecodeIndex(std::string bytes);

  const TableInfo info_;
  IoCounters* const counters_;
  std::unique_ptr<File> file_;
  std::vector<IndexEntry> index_;
  std::string filter_;
};

// Rebuilds the index of a table from its blocks. `bytes` is what exists of the file.
std::vector<IndexEntry> SalvageIndex(std::string_view bytes, const TableInfo& info);

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_TABLE_READER_H_
