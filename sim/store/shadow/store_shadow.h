// The shadows of one shard's log and engines, and the oracles that need both of them.
//
// Oracle "log and engine keep the elements": at any moment, a replica on an undamaged disk can
// restore an object's elements from its own disk if it could do so before. So
// - an engine reports an entry as durable only when the platter of the log has that entry,
// - the log is told to release only entries that the engine has reported as durable, and
// - the engine is not told to drop the elements of the entry that is the newest one in the log.
//
// Oracle "elements agree": whenever two replicas have applied the same entry of an object, they
// have the same elements, whether they got them from their logs or by a copy.
#ifndef PAXOSSTORE_SIM_STORE_SHADOW_STORE_SHADOW_H_
#define PAXOSSTORE_SIM_STORE_SHADOW_STORE_SHADOW_H_

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "core/elements/storage_engine.h"
#include "core/paxoslog/entry_store.h"
#include "core/runtime/executor.h"
#include "sim/disk/sim_disk.h"
#include "sim/store/oracles/judge.h"
#include "sim/store/shadow/engine_reader.h"
#include "sim/store/shadow/engine_shadow.h"
#include "sim/store/shadow/log_shadow.h"
#include "sim/store/shadow/shadow_context.h"

namespace paxosstore::sim {

// The stores of one process, for the shard to use in place of the real ones.
struct CheckedStores {
  std::unique_ptr<EntryStore> entries;
  std::unique_ptr<StorageEngine> engine;
  std::unique_ptr<EngineReader> reader;  // may be null
};

class StoreShadow {
 public:
  // Maps an object and an entry to the digest of the elements on the replica that applied the entry
  // first.
  using Digests = std::map<std::pair<std::string, EntryId>, uint64_t>;

  // All pointers must outlive the shadow.
  struct Options {
    std::string name;  // the name of the replica, for failure messages
    Judge* judge;
    DiskModel* disk;
    Digests* digests;  // shared by all replicas
    // The EngineReader reads after one batch in this many. If 0, there is no reader.
    uint32_t read_one_batch_in;
    uint64_t seed;
  };

  explicit StoreShadow(Options options);
  StoreShadow(const StoreShadow&) = delete;
  StoreShadow& operator=(const StoreShadow&) = delete;

  // Checks what the stores have recovered. They must have just been opened, and must outlive the
  // result.
  std::unique_ptr<CheckedStores> Wrap(EntryStore* entries, StorageEngine* engine,
                                      Executor* executor);

  // Called when this record has reached the platter. `sequence` is its number in the log.
  void OnLogDurable(const EntryRecord& record, uint64_t sequence);
  // Implements EngineHooks::on_durable.
  void OnEngineDurable(std::string_view object, EntryId entry);
  // Called when the node deletes the stores. Any part of them may be left after a crash.
  void OnDeleted() { deleted_ = true; }

  // Called when the simulator puts wrong elements into the engine, to see whether the replicas
  // repair them. From now on the elements need not agree, and the entry of an object does not
  // identify them.
  void OnFalsified() { falsified_ = true; }
  bool falsified() const { return falsified_; }

  // See ShadowContext::harmed.
  bool harmed() const;
  const std::string& name() const { return options_.name; }
  const EngineShadow& engine() const { return engine_; }
  const LogShadow& log() const { return log_; }
  // These return the number of calls of OnEngineDurable, and the `sequence` of the last
  // OnLogDurable.
  uint64_t engine_reports() const { return engine_reports_; }
  uint64_t last_log_record() const { return last_log_record_; }

 private:
  void CheckAgreement(std::string_view object);
  void CheckRelease(std::string_view object, EntryId upto) const;
  void CheckDrop(std::string_view object, const EntryStore& entries) const;

  const Options options_;
  const ShadowContext context_;
  EngineShadow engine_;
  LogShadow log_;
  // For each object, the highest entry whose value the platter of the log has ever held.
  std::map<std::string, EntryId, std::less<>> on_platter_;
  uint64_t engine_reports_ = 0;
  uint64_t last_log_record_ = 0;
  uint64_t openings_ = 0;
  bool deleted_ = false;
  bool falsified_ = false;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHADOW_STORE_SHADOW_H_
