// Merges deltas into main parts, in steps.
//
//   due -> queued -> active (steps) -> finished (runs written) -> synced -> switch
//
// One object is active at a time. Finished objects are synced together. The switch happens in
// memory and in the log at the same moment: the merger appends the record and releases the old
// runs. They are freed when the record is durable.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_MERGER_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_MERGER_H_

#include <cstdint>
#include <deque>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/runtime/runtime.h"
#include "storage/log/alive.h"
#include "storage/main_delta/delta_log.h"
#include "storage/main_delta/main_store.h"
#include "storage/main_delta/options.h"
#include "storage/main_delta/tables.h"

namespace paxosstore::storage::main_delta {

class Merger {
 public:
  struct Events {
    absl::AnyInvocable<void()> work;                 // there is work: call Step and Sync soon
    absl::AnyInvocable<void(ObjectTable&)> damaged;  // a merge cannot read the object
  };
  Merger(Executor* executor, const MainDeltaOptions& options, Tables* tables, MainStore* mains,
         DeltaLog* log, Events events)
      : executor_(executor),
        options_(options),
        tables_(tables),
        mains_(mains),
        log_(log),
        events_(std::move(events)) {}

  void Queue(ObjectTable& table);
  // Without `new_ranges` it saves looking at each run.
  void QueueIfDue(ObjectTable& table, bool new_ranges = true);
  // Merges about this many bytes. True if there is more to do now.
  bool Step(uint64_t bytes);
  // Lets a writer merge in proportion to what it writes. So the deltas stay limited, however fast
  // writers are and however busy the executor is.
  void Assist(uint64_t bytes);
  // Syncs finished merges if it is time.
  void Sync();
  // Call it when the object is removed or damaged.
  void Abandon(ObjectTable& table);

  // The disk was full a moment ago, so no merge begins.
  bool awaiting_room() const { return awaiting_room_; }
  void SetShortOfRoom(bool is_short) { short_of_room_ = is_short; }
  uint64_t merges() const { return merges_; }

 private:
  bool Due(const ObjectTable& table) const;
  bool DueForRoom(const ObjectTable& table) const;
  bool DueByRanges(const ObjectTable& table) const;
  ObjectTable* NextForRoom();
  bool BeginNext();
  bool Begin(ObjectTable& table);
  void AwaitRoom();
  void OnError(ObjectTable& table, const absl::Status& error);
  void Switch(ObjectTable& table);

  Executor* const executor_;
  const MainDeltaOptions options_;
  Tables* const tables_;
  MainStore* const mains_;
  DeltaLog* const log_;
  Events events_;
  // These are numbers of objects. Some objects may not exist any more.
  std::deque<uint64_t> queue_;      // to be merged
  uint64_t active_ = 0;             // being merged; 0: none
  std::vector<uint64_t> finished_;  // their new runs are written, but not durable
  bool syncing_ = false;
  bool short_of_room_ = false;
  bool awaiting_room_ = false;
  uint64_t assist_ = 0;  // bytes that writers still have to merge
  uint64_t merges_ = 0;
  Alive alive_;
};

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_MERGER_H_
