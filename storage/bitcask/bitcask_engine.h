// The Bitcask engine: a directory of all elements in memory, and their values in append-only
// segments. A get reads the disk at most once, whatever the size of the store. The directory must
// fit into memory.
//
// README.md describes the lives of a write, a segment and a crash. FORMAT.md has the bytes.
#ifndef PAXOSSTORE_STORAGE_BITCASK_BITCASK_ENGINE_H_
#define PAXOSSTORE_STORAGE_BITCASK_BITCASK_ENGINE_H_

#include <memory>
#include <string>
#include <string_view>

#include "core/elements/storage_engine.h"
#include "core/runtime/runtime.h"
#include "storage/bitcask/directory.h"
#include "storage/bitcask/hint_writer.h"
#include "storage/bitcask/loader.h"
#include "storage/bitcask/log.h"
#include "storage/bitcask/options.h"
#include "storage/bitcask/record_writer.h"
#include "storage/bitcask/segment_merger.h"
#include "storage/bitcask/snapshot.h"

namespace paxosstore::storage {

class BitcaskEngine : public StorageEngine {
 public:
  // Reads the disk and changes nothing. Damage is no error: the damaged objects are dropped. Fails
  // if a file cannot be opened or has a newer version. `disk` and `executor` must outlive the
  // engine.
  static absl::StatusOr<std::unique_ptr<BitcaskEngine>> Open(Disk* disk, Executor* executor,
                                                             const BitcaskOptions& options,
                                                             EngineHooks hooks);
  // Makes durable what was found, then begins to write what is applied. Call it once.
  void Start();
  // While the disk is nearly full, the engine merges more to save space.
  void SetShortOfRoom(bool is_short);

  EntryId Applied(std::string_view object) const override;
  absl::Status Apply(std::string_view object, EntryId entry, const ElementBatch& batch) override;
  absl::Status Drop(std::string_view object) override;
  absl::StatusOr<bool> Get(std::string_view object, std::string_view name,
                           std::string* value) const override;
  std::unique_ptr<ElementView> Snapshot(std::string_view object) const override;
  absl::StatusOr<Changes> ReadChanges(std::string_view object, EntryId since,
                                      std::string_view after, size_t bytes_max) const override;
  EntryId ChangesKnownSince(std::string_view object) const override;
  absl::Status Import(std::string_view object, const ElementBatch& piece,
                      std::string_view progress) override;
  std::string ImportProgress(std::string_view object) const override;
  void Visit(
      std::string_view after, size_t limit,
      absl::FunctionRef<void(std::string_view object, EntryId applied)> visit) const override;
  void Flush(Done durable) override;
  EngineStats stats() const override;

 private:
  BitcaskEngine(Disk* disk, Executor* executor, const BitcaskOptions& options, EngineHooks hooks,
                std::unique_ptr<bitcask::Directory> directory, bitcask::Loaded loaded);
  bitcask::GroupWriter::Events WriterEvents();

  bitcask::Object& Existing(std::string_view object) const;
  // Makes the object's next version from a batch or a piece of an import.
  void Change(bitcask::Object& object, const ElementBatch& batch, EntryId entry,
              std::string_view progress);
  void DropObject(bitcask::Object& object);
  void OweMerging(uint64_t live_before, uint64_t written);
  void GiveUp(bitcask::Object& object);
  void OnDurable(const bitcask::Group& group);
  void CheckInvariants() const;
  void BurySoon();

  Executor* const executor_;
  EngineHooks hooks_;
  const std::unique_ptr<bitcask::Directory> directory_;
  bitcask::Loaded loaded_;  // valid until Start
  const std::unique_ptr<bitcask::Segments> segments_;
  bitcask::GroupWriter writer_;
  const bitcask::ValueReader reader_;
  bitcask::RecordWriter recorder_;
  bitcask::HintWriter hints_;
  bitcask::SegmentMerger merger_;
  bool burying_ = false;
  uint64_t buried_bytes_ = 0;  // of which the merger has not heard yet
  uint64_t applied_bytes_ = 0;
  uint64_t damaged_objects_ = 0;
  Alive alive_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_BITCASK_BITCASK_ENGINE_H_
