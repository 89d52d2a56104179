// Makes records: appends operations to the current group, updates the directory, and ends each
// record with the object's current state.
#ifndef PAXOSSTORE_STORAGE_BITCASK_RECORD_WRITER_H_
#define PAXOSSTORE_STORAGE_BITCASK_RECORD_WRITER_H_

#include <cstdint>
#include <string>
#include <string_view>

#include "absl/container/btree_map.h"
#include "core/elements/element_batch.h"
#include "storage/bitcask/directory.h"
#include "storage/bitcask/log.h"

namespace paxosstore::storage::bitcask {

// The effect of a batch on an object in its current state: at most one operation for each name.
struct FoldedBatch {
  bool clear = false;
  // Null: deleted. Names and values are views into the batch and the object's index.
  absl::btree_map<std::string_view, const std::string*> points;

  uint64_t bytes() const;  // of names and values
};

FoldedBatch Fold(const Object& object, const ElementBatch& batch);

class RecordWriter {
 public:
  RecordWriter(Directory* directory, GroupWriter* writer)
      : directory_(directory), writer_(writer) {}

  // Begins a record of at most this size. Do not use the writer for anything else until Finish.
  void Begin(uint64_t bytes_max);
  // The names must live until Finish.
  void Put(Object& object, Version version, std::string_view name, std::string_view value);
  // `origin` is the segment in which the deletion was first written; 0: this one.
  void Delete(Object& object, Version version, std::string_view name, SegmentNumber origin);
  // Writes the element again and lets the directory point to the copy.
  void CopyPut(Object& object, Element* element, std::string_view value);
  // Returns the size of the record. REQUIRES: Directory::TakeFoot was called for the object's old
  // foot.
  uint64_t Finish(Object& object, RecordFoot::Type type);

  // These write whole records. RecordBatch writes a batch or a piece of an import; the rest of the
  // object must already be in its new state. CopyFoot repeats what the object's newest record says.
  uint64_t RecordBatch(Object& object, const FoldedBatch& batch);
  void CopyFoot(Object& object);

  static constexpr uint64_t kOpBytesMax = 48;  // in addition to name and value
  static uint64_t FootBytesMax(const Object& object) {
    return 128 + object.name().size() + object.progress.size();
  }

 private:
  const PlacedOp& Append(const Op& op);

  Directory* const directory_;
  GroupWriter* const writer_;
  Group* group_ = nullptr;
  size_t begun_ = 0;
  HintEntry hint_entry_;  // of the current record
};

}  // namespace paxosstore::storage::bitcask

#endif  // PAXOSSTORE_STORAGE_BITCASK_RECORD_WRITER_H_
