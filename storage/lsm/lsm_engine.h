// An LSM-tree: a storage engine for many elements that are read in order and written all the time.
//
// Batches go to a table in memory. Full memory tables become sorted tables on the disk, which the
// engine merges level by level in the background. README.md describes the lives of a put, a get, a
// merge and a crash. FORMAT.md has the bytes. The names of all files begin with "lsm-".
//
// No turn of the executor takes longer than about two steps of LsmOptions::step_bytes, in addition
// to the work that the caller asks for. There are two exceptions: finishing a memtable or a table
// takes about 3 ms with the default sizes, and reading a table with a damaged index takes as long
// as the table is large.
#ifndef PAXOSSTORE_STORAGE_LSM_LSM_ENGINE_H_
#define PAXOSSTORE_STORAGE_LSM_LSM_ENGINE_H_

#include <memory>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "core/elements/storage_engine.h"
#include "core/runtime/runtime.h"
#include "storage/lsm/options.h"

namespace paxosstore::storage {

class LsmEngine : public StorageEngine {
 public:
  // Reads the disk inside the call and changes nothing. Damage is no error: the damaged objects are
  // dropped. An error if the disk cannot be read at all. `disk` and `executor` must outlive the
  // engine.
  static absl::StatusOr<std::unique_ptr<LsmEngine>> Open(Disk* disk, Executor* executor,
                                                         const LsmOptions& options,
                                                         EngineHooks hooks);
  ~LsmEngine() override;
  LsmEngine(const LsmEngine&) = delete;
  LsmEngine& operator=(const LsmEngine&) = delete;

  // From now on the engine may write to the disk. It first makes durable what was found, and then
  // reports each object to the host. Call it once.
  void Start();
  // While the disk is nearly full, the engine merges more to save space.
  void SetShortOfRoom(bool is_short);

  EntryId Applied(std::string_view object) const override;
  [[nodiscard]] absl::Status Apply(std::string_view object, EntryId entry,
                                   const ElementBatch& batch) override;
  void Stage(const std::string& object, EntryId entry, ElementBatch& batch) override;
  [[nodiscard]] absl::Status Drop(std::string_view object) override;
  [[nodiscard]] absl::StatusOr<bool> Get(std::string_view object, std::string_view name,
                                         std::string* value) const override;
  std::unique_ptr<ElementView> Snapshot(std::string_view object) const override;
  [[nodiscard]] absl::StatusOr<Changes> ReadChanges(std::string_view object, EntryId since,
                                                    std::string_view after,
                                                    size_t bytes_max) const override;
  EntryId ChangesKnownSince(std::string_view object) const override;
  [[nodiscard]] absl::Status Import(std::string_view object, const ElementBatch& piece,
                                    std::string_view progress) override;
  std::string ImportProgress(std::string_view object) const override;
  void Visit(
      std::string_view after, size_t limit,
      absl::FunctionRef<void(std::string_view object, EntryId applied)> visit) const override;
  void Flush(Done durable) override;
  EngineStats stats() const override;

 private:
  class Impl;
  explicit LsmEngine(std::unique_ptr<Impl> impl);

  const std::unique_ptr<Impl> impl_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LSM_LSM_ENGINE_H_
