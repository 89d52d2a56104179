// The interface of a storage engine. It stores the elements of many objects, each object as of one
// entry of its PaxosLog. storage/ implements it. The conformance suite in tests/conformance/engine
// tests this contract.
//
// The PaxosLog is the engine's write-ahead log. After a crash an object may be at an earlier batch,
// but never at a part of a batch. The host then applies the entries of the log again. An engine
// knows nothing else about consensus.
//
// Single-threaded, on one executor. Reads are synchronous (from the page cache). Long work
// (flushing, merging, compacting) runs on the executor in steps of bounded size.
#ifndef PAXOSSTORE_CORE_ELEMENTS_STORAGE_ENGINE_H_
#define PAXOSSTORE_CORE_ELEMENTS_STORAGE_ENGINE_H_

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/base/ids.h"
#include "core/base/imports.h"
#include "core/elements/element_batch.h"
#include "core/elements/element_view.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

// Callbacks from a storage engine to its owner. The engine calls them on its executor, and never
// from inside its own methods.
struct EngineHooks {
  // Called when the changes to `object` up to log entry `entry` have become durable. One call may
  // cover several batches. A later Drop of the object that is not durable yet still takes effect.
  absl::AnyInvocable<void(std::string_view object, EntryId entry)> on_durable;
  // Called when a write or sync has failed. From then on Apply, Import, Drop and Flush return the
  // same error. The owner must destroy the engine and open a new one.
  absl::AnyInvocable<void(absl::Status)> on_failure;
  // Called before the engine makes batches durable. The owner must run `ready` once the log entries
  // of these batches are durable, so that the engine's disk is never ahead of the log. If the hook
  // is empty, the engine does not wait.
  absl::AnyInvocable<void(Done ready)> barrier;
};

struct EngineStats {
  uint64_t objects = 0;
  // The number of stored elements, as far as it is known without reading files. It may include
  // deleted or overwritten elements.
  uint64_t elements = 0;
  uint64_t file_bytes = 0;       // total size of the engine's current files
  uint64_t live_bytes = 0;       // estimated size of the names and values of live elements
  uint64_t unflushed_bytes = 0;  // bytes that were applied but are not durable yet
  // Bytes of names and values passed to Apply and Import since the engine was opened.
  uint64_t applied_bytes = 0;
  // Bytes written to files since the engine was opened. Dividing this by `applied_bytes` gives the
  // write amplification.
  uint64_t written_bytes = 0;
  uint64_t read_bytes = 0;  // bytes read from files since the engine was opened
  uint64_t merges = 0;      // file merges finished since the engine was opened
  // The number of objects that were dropped because of damaged data since the engine was opened.
  uint64_t damaged_objects = 0;
};

// The fields of EngineStats, with the names under which INFO reports them.
inline constexpr Counter<EngineStats> kEngineCounters[] = {
    {"objects", &EngineStats::objects},
    {"elements", &EngineStats::elements},
    {"file_bytes", &EngineStats::file_bytes},
    {"live_bytes", &EngineStats::live_bytes},
    {"unflushed_bytes", &EngineStats::unflushed_bytes},
    {"applied_bytes", &EngineStats::applied_bytes},
    {"written_bytes", &EngineStats::written_bytes},
    {"read_bytes", &EngineStats::read_bytes},
    {"merges", &EngineStats::merges},
    {"damaged_objects", &EngineStats::damaged_objects},
};
static_assert(AreWhole(kEngineCounters));

class StorageEngine {
 public:
  virtual ~StorageEngine() = default;

  // --- state of one object

  // Returns the last log entry that was applied to the object's elements. Returns 0 if the engine
  // has no data for the object, or if an import is in progress. An engine drops objects that it
  // finds damaged when it opens; the result is 0 for those too.
  virtual EntryId Applied(std::string_view object) const = 0;
  // Atomically applies `batch` to the object's elements, and records that they now reflect log
  // entry `entry`. The change is visible at once and becomes durable later. Ends an import in
  // progress and keeps what was imported. REQUIRES: entry > Applied(object).
  [[nodiscard]] virtual absl::Status Apply(std::string_view object, EntryId entry,
                                           const ElementBatch& batch) = 0;
  // Does most of the work of Apply in advance, and attaches the result to `batch`. It changes
  // nothing in the engine, and may pause in a SlicedTask (core/base/slices.h). Apply ignores the
  // result if the object has changed since this call began. An engine need not implement it.
  virtual void Stage(const std::string& /*object*/, EntryId /*entry*/, ElementBatch& /*batch*/) {}
  // Deletes all data of the object, including an import in progress. Applied(object) is then 0.
  [[nodiscard]] virtual absl::Status Drop(std::string_view object) = 0;

  // --- reading

  // Reads the element `name` of `object` into `*value`, and returns whether it exists. Returns
  // DataLoss, with file and offset, if the data on disk is damaged. REQUIRES: Applied(object) > 0.
  [[nodiscard]] virtual absl::StatusOr<bool> Get(std::string_view object, std::string_view name,
                                                 std::string* value) const = 0;
  // Returns a view of the object's current elements. Later changes of the object do not affect the
  // view. It must not outlive the engine. REQUIRES: Applied(object) > 0, or an import is in
  // progress.
  virtual std::unique_ptr<ElementView> Snapshot(std::string_view object) const = 0;

  // --- copying an object to another replica, in chunks ("pieces")

  struct Change {
    std::string name;
    std::optional<std::string> value;  // the new value; nullopt if the element was deleted
    friend bool operator==(const Change&, const Change&) = default;
  };
  // One piece (chunk) of an object's changed elements, as ReadChanges returns it.
  struct Changes {
    EntryId version;  // the object's last applied log entry when these changes were read
    std::vector<Change> changes;
    bool finished = false;  // true if no further changed elements follow these
  };
  // Returns the elements that changed after entry `since`, with their current values, in the order
  // of their names, starting after `after` (empty: from the start). Returns at least one element
  // and about `bytes_max` bytes; unchanged elements may be included. With since = 0 it returns all
  // live elements (an image).
  //
  // Pieces may be read at different versions. To copy an object: read an image, whose first piece
  // has version v. Then read the changes since v. If they come in several pieces, read the changes
  // since the version of their first piece, and so on, until they come in one piece. The result is
  // the object at the version of that piece.
  //
  // Returns FailedPrecondition if `since` is older than ChangesKnownSince. REQUIRES:
  // Applied(object) > 0.
  [[nodiscard]] virtual absl::StatusOr<Changes> ReadChanges(std::string_view object, EntryId since,
                                                            std::string_view after,
                                                            size_t bytes_max) const = 0;
  // Returns the oldest `since` that ReadChanges accepts: the log entry after which the engine still
  // knows all deletions. The result is at most Applied(object). It is never before a batch that
  // skipped entries and began with a clear, because such a batch does not name the elements that
  // were added and deleted in between.
  virtual EntryId ChangesKnownSince(std::string_view object) const = 0;
  // Stores one chunk of a full copy of the object that comes from another replica. Applied(object)
  // stays 0 until Apply ends the import. `progress` is a non-empty, opaque marker of the caller,
  // which is stored atomically with the chunk. REQUIRES: Applied(object) == 0.
  [[nodiscard]] virtual absl::Status Import(std::string_view object, const ElementBatch& piece,
                                            std::string_view progress) = 0;
  // Returns the `progress` marker of the object's last Import, or an empty string if no import is
  // in progress. The marker becomes durable together with the imported data.
  virtual std::string ImportProgress(std::string_view object) const = 0;

  // --- all objects

  // Visits up to `limit` objects after `after`, in the order of their names, including imports in
  // progress.
  virtual void Visit(
      std::string_view after, size_t limit,
      absl::FunctionRef<void(std::string_view object, EntryId applied)> visit) const = 0;
  // Makes everything durable that was applied, imported or dropped so far. Then `durable` runs.
  virtual void Flush(Done durable) = 0;
  virtual EngineStats stats() const = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_ELEMENTS_STORAGE_ENGINE_H_
