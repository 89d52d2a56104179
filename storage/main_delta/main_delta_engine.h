// The Main/Delta engine, for rows of tables. Each object has a main part that is fast to read, and
// a delta that is fast to write. README.md describes the lives of an update, a read, a merge and a
// crash.
//
// Reads combine main part and delta. The delta is in memory and in the delta log of all objects.
// When it has grown, the engine merges it into the main part in the background. Readers see either
// the old parts or the new ones, never a mixture.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_MAIN_DELTA_ENGINE_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_MAIN_DELTA_ENGINE_H_

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/elements/storage_engine.h"
#include "core/runtime/runtime.h"
#include "storage/log/alive.h"
#include "storage/main_delta/delta_log.h"
#include "storage/main_delta/delta_recovery.h"
#include "storage/main_delta/main_store.h"
#include "storage/main_delta/merger.h"
#include "storage/main_delta/options.h"
#include "storage/main_delta/reclaimer.h"
#include "storage/main_delta/tables.h"

namespace paxosstore::storage::main_delta {

class MainDeltaEngine : public StorageEngine {
 public:
  // Reads the files named md-* on `disk` synchronously, and changes nothing. Damage is no error:
  // the damaged objects are given up, or are as of an earlier entry. FailedPrecondition if the
  // files have another format version. `disk` and `executor` must outlive the engine.
  static absl::StatusOr<std::unique_ptr<MainDeltaEngine>> Open(Disk* disk, Executor* executor,
                                                               MainDeltaOptions options,
                                                               EngineHooks hooks);
  ~MainDeltaEngine() override;

  // From now on the engine may change the disk. Call it once.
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

  // --- for tests and tools

  // The size of an object's delta, including parts that are being merged, and of its main part.
  uint64_t DeltaBytes(std::string_view object) const;
  uint64_t MainBytes(std::string_view object) const;

 private:
  MainDeltaEngine(Disk* disk, Executor* executor, const MainDeltaOptions& options,
                  EngineHooks hooks, RecoveredLog recovered);

  DeltaLog::Events LogEvents();
  Merger::Events MergerEvents();

  // These functions open the engine.
  void Adopt(const std::string& name, RecoveredTable& recovered);
  bool Build(RecoveredTable& recovered, ObjectTable& table);
  void OnStarted();
  void ReportRecovered(const std::string& from);

  const ObjectTable& Existing(std::string_view object) const;
  void Change(ObjectTable& table, LogRecord record, const ElementBatch& batch);
  void DropDamaged(uint64_t number);
  void WorkSoon();
  void Work();
  void CheckInvariants() const;
  void OnGroupDurable(const engine_log::Group& group);
  void TellDurable(const std::string& object, EntryId entry);

  Executor* const executor_;
  const MainDeltaOptions options_;
  EngineHooks hooks_;
  bool started_ = false;
  bool work_posted_ = false;
  std::vector<std::string> damaged_;  // found by the start, not yet dropped in the log
  EngineStats counted_;               // only what no other class counts
  Alive alive_;
  MainStore mains_;
  Tables tables_;
  DeltaLog log_;
  Merger merger_;
  Reclaimer reclaimer_;
};

}  // namespace paxosstore::storage::main_delta

namespace paxosstore::storage {
using main_delta::MainDeltaEngine;  // all that others need
}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_MAIN_DELTA_ENGINE_H_
