// The newest batches, in memory. It keeps every version of a record, so that older views do not
// change. Nodes never move, so cursors stay valid when records are added.
//
// All nodes are in one arena and are freed at once. Freeing a hundred thousand nodes one by one
// would block the executor.
#ifndef PAXOSSTORE_STORAGE_LSM_MEMTABLE_H_
#define PAXOSSTORE_STORAGE_LSM_MEMTABLE_H_

#include <array>
#include <cstdint>
#include <memory>
#include <memory_resource>
#include <string_view>
#include <vector>

#include "storage/lsm/key.h"
#include "storage/lsm/record.h"

namespace paxosstore::storage::lsm {

class MemTable {
 public:
  MemTable();
  MemTable(const MemTable&) = delete;
  MemTable& operator=(const MemTable&) = delete;

  // Add batches in the order of their numbers. A batch has each key at most once.
  void Add(Family family, std::string_view key, const RecordView& record);
  // Gives the batch number `seq` to the records that were added with the number 0.
  void Number(BatchSeq seq);

  // The newest version from a batch up to `upto`; false if there is none.
  bool Get(Family family, std::string_view key, BatchSeq upto, RecordView& record) const;
  // A cursor over these versions of all keys. It must not outlive the table.
  std::unique_ptr<RecordCursor> NewCursor(Family family, BatchSeq upto) const;

  BatchSeq last() const { return last_; }              // 0: empty
  uint64_t bytes() const { return bytes_; }            // approximate size in memory
  uint64_t data_bytes() const { return data_bytes_; }  // names and values of elements
  uint64_t elements() const { return map(Family::kElements).size(); }

 private:
  class Cursor;
  struct Version {
    RecordView record;
    const Version* older;
  };
  using Map = std::pmr::map<std::string_view, const Version*>;  // to the newest version
  static const Version* Find(const Version* newest, BatchSeq upto);
  const Map& map(Family family) const { return *maps_[static_cast<size_t>(family)]; }
  std::string_view Keep(std::string_view bytes);

  std::pmr::monotonic_buffer_resource arena_;
  std::array<Map*, kFamilies> maps_;  // in the arena; never destroyed
  std::vector<Version*> unnumbered_;
  BatchSeq last_;
  uint64_t bytes_ = 0;
  uint64_t data_bytes_ = 0;
};

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_MEMTABLE_H_
