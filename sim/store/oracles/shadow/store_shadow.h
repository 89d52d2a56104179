// The shadows (simple reference models) of one shard's log and engines, and the oracles that need
// both of them.
//
// Oracle "log and engine keep the elements": at any moment, a replica on an undamaged disk can
// restore an object's elements from its own disk if it could do so before. So
// - an engine reports an entry as durable only when the platter of the log has that entry,
// - the log is told to release only entries that the engine has reported as durable, and
// - the engine is told to drop complete elements only if it has newer ones on disk, or if the log
//   has a later entry that does not depend on them.
//
// Oracle "elements agree": whenever two replicas have applied the same entry of an object, they
// have the same elements, whether they got them from their logs or by a copy.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_STORE_SHADOW_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_STORE_SHADOW_H_

#include <paxsim/judge.h>
#include <paxsim/sim_disk.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "core/elements/storage_engine.h"
#include "core/paxoslog/entry_store.h"
#include "core/runtime/runtime.h"
#include "sim/store/library.h"
#include "sim/store/oracles/shadow/engine_reader.h"
#include "sim/store/oracles/shadow/engine_shadow.h"
#include "sim/store/oracles/shadow/log_shadow.h"
#include "sim/store/oracles/shadow/shadow_context.h"

namespace paxosstore::sim {

// Wrappers around a shard's log and storage engine that check every answer against a model. The
// shard uses them in place of the real stores.
struct CheckedStores {
  std::unique_ptr<EntryStore> entries;
  std::unique_ptr<StorageEngine> engine;
  // Makes extra reads from `engine` to check it. Null if Options::read_one_batch_in is 0.
  std::unique_ptr<EngineReader> reader;
};

class StoreShadow {
 public:
  // Maps an object and an entry to the digest of the elements on the replica that applied the entry
  // first.
  using Digests = std::map<std::pair<std::string, EntryId>, uint64_t>;

  // The parameters of a StoreShadow. All pointers must outlive the StoreShadow.
  struct Options {
    std::string name;  // the name of the replica, for failure messages
    Judge* judge;
    DiskModel* disk;
    // The hashes of the objects' data, shared by all replicas to check that they agree.
    Digests* digests;
    // An object is read back from the engine after one in this many write batches. 0 disables that.
    uint32_t read_one_batch_in;
    uint64_t seed;
    // Called when the engine drops elements of the object, or the log releases entries of it.
    std::function<void(std::string_view object)> on_discard;
    // Returns true if the replica has not held the object in all configurations so far.
    std::function<bool(std::string_view object)> has_moved = nullptr;
  };

  explicit StoreShadow(Options options);
  StoreShadow(const StoreShadow&) = delete;
  StoreShadow& operator=(const StoreShadow&) = delete;

  // Checks what `entries` and `engine` have recovered, and returns wrappers that check all their
  // later answers. Both must have just been opened, and must outlive the result.
  std::unique_ptr<CheckedStores> Wrap(EntryStore* entries, StorageEngine* engine,
                                      Executor* executor);

  // Called when `record` has become durable on the disk. `sequence` is its number in the log.
  void OnLogDurable(const EntryRecord& record, uint64_t sequence);
  // Called when the engine reports that it holds the object durably as of `entry`. Fails if the
  // engine was never given that entry, or the entry is not yet durable in the log.
  void OnEngineDurable(std::string_view object, EntryId entry);
  // Called when the node deletes the stores. Any part of them may be left after a crash.
  void OnDeleted() {
    deleted_ = true;
    losses_.reset();
  }

  // Called when the simulator writes wrong data into the engine on purpose, to test repair.
  // Disables the checks that replicas have the same data at the same log entry.
  void OnFalsified() { falsified_ = true; }
  bool falsified() const { return falsified_; }

  // Returns true if the disk has ever lost, damaged or misread data, or the node has deleted the
  // stores. They may then report errors and restart in an earlier state.
  bool harmed() const;
  // Returns an entry up to which the engine has the object's complete elements, now and after any
  // crash; 0 if there is none.
  EntryId DurableElements(std::string_view object) const;
  // Returns whether the log has the value of this chosen entry, and may not clean it away.
  bool KeepsEntry(std::string_view object, EntryId entry) const;
  const std::string& name() const { return options_.name; }
  const EngineShadow& engine() const { return engine_; }
  const LogShadow& log() const { return log_; }
  LogShadow& log() { return log_; }
  // Returns the number of calls of OnEngineDurable so far.
  uint64_t engine_reports() const { return engine_reports_; }
  // Returns the sequence number of the last log record that has become durable.
  uint64_t last_log_record() const { return last_log_record_; }

 private:
  void CheckAgreement(std::string_view stored_as);
  void CheckRelease(std::string_view object, EntryId upto);
  void CheckDrop(std::string_view stored_as) const;

  const Options options_;
  const ShadowContext context_;
  Tally& kept_ = options_.judge->tally(kElementsKeptName);
  Tally& agreed_ = options_.judge->tally(kElementsAgreeName);
  EngineShadow engine_;
  LogShadow log_;
  // For each object, the highest entry whose value has ever been durable in the log.
  std::map<std::string, EntryId, std::less<>> on_platter_;
  // For each object, the highest entry that was released since the log last removed the object.
  std::map<std::string, EntryId, std::less<>> released_;
  uint64_t engine_reports_ = 0;
  uint64_t last_log_record_ = 0;
  uint64_t openings_ = 0;
  // How often the disk had been emptied or rolled back, or had failed a call, at the last start.
  std::optional<uint64_t> losses_;
  bool deleted_ = false;
  bool falsified_ = false;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_STORE_SHADOW_H_
