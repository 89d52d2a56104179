// Turns the engine's calls into records in the memtable and changes in the object directory.
#ifndef PAXOSSTORE_STORAGE_LSM_BATCH_WRITER_H_
#define PAXOSSTORE_STORAGE_LSM_BATCH_WRITER_H_

#include <string_view>

#include "core/elements/element_batch.h"
#include "storage/lsm/core.h"

namespace paxosstore::storage::lsm {

class BatchWriter {
 public:
  explicit BatchWriter(Core* core) : core_(core) {}

  void Apply(std::string_view object, EntryId entry, const ElementBatch& batch);
  // Writes the elements of `batch` into a memtable of their own, which it attaches to the batch.
  void Stage(std::string_view object, EntryId entry, ElementBatch& batch);
  // Applies a batch by freezing the current memtable and continuing with the attached one. Returns
  // false, and does nothing, if the object has changed since Stage began.
  bool ApplyStaged(std::string_view object, EntryId entry, const ElementBatch& batch);
  void Import(std::string_view object, const ElementBatch& piece, std::string_view progress);
  void Drop(std::string_view object);
  // Writes the object's state in memory again, because its record on the disk may be lost.
  void Rewrite(std::string_view object);
  // Removes the range deletions up to batch `upto`. REQUIRES: they cover nothing any more.
  void RemoveRanges(std::string_view object, BatchSeq upto);

 private:
  // The effects of a batch.
  struct Effects;
  struct Staged;
  void Commit(std::string_view object, EntryId entry, bool clear, const DirectoryEntry* before,
              const Effects& effects);
  // Begins a batch. If the object is new or cleared, no older record counts from then on.
  DirectoryEntry& Begin(std::string_view object, bool clear);
  Effects EffectsOf(std::string_view object, const ElementBatch& batch, bool bare);
  void DeleteRange(std::string_view object, const ElementOp& op, Effects& effects);
  void Write(std::string_view object, EntryId entry, const Effects& effects, bool bare);
  void NoteWideDeletion(std::string_view object);
  void WriteMeta(std::string_view object, const DirectoryEntry& state);

  Core* const core_;
};

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_BATCH_WRITER_H_
