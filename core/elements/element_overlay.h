// The elements of one object, as the commands of one proposal see and change them. The overlay puts
// the changes so far over the content of the engine. All changes together become the effects of the
// entry.
//
// An overlay can be copied and compared. Without a base it is a small store by itself, which
// specifications and checkers use.
#ifndef PAXOSSTORE_CORE_ELEMENTS_ELEMENT_OVERLAY_H_
#define PAXOSSTORE_CORE_ELEMENTS_ELEMENT_OVERLAY_H_

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "absl/container/btree_map.h"
#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "core/elements/element_batch.h"
#include "core/elements/element_view.h"
#include "core/elements/name_ranges.h"

namespace paxosstore {

// A callback that the overlay invokes periodically during a long read, to ask whether the read may
// continue.
class ReadPace {
 public:
  // Returns false if the read must stop.
  virtual bool ReadOn() = 0;

 protected:
  ~ReadPace() = default;
};

class ElementOverlay {
 public:
  ElementOverlay() = default;  // without a base
  // `base` must outlive this; null means no base.
  explicit ElementOverlay(const ElementView* base) : base_(base) {}

  // When reading the base has failed, every element reads as absent, and status() tells the reason.
  // The caller must discard everything computed from it.
  const absl::Status& status() const { return status_; }
  // Reports a malformed element. The overlay then behaves as if reading the base had failed.
  void Fail(absl::Status why) { status_ = std::move(why); }
  // Reports that the commands have produced too much data in memory. The overlay then behaves as if
  // reading the base had failed.
  void GiveUp() {
    if (status_.ok()) Fail(absl::OutOfRangeError("the commands produce too much data"));
  }
  bool gave_up() const { return absl::IsOutOfRange(status_); }

  // Makes the overlay call `pace` each time it has read about `every` elements (a large one counts
  // as several). If `pace` returns false or is null, the read fails with ResourceExhausted. If
  // `every` is 0, reads are unlimited.
  void SetPace(uint32_t every, ReadPace* pace) {
    pace_ = pace;
    every_ = left_ = every;
  }

  std::optional<std::string> Get(std::string_view name);
  void Put(std::string_view name, std::string value);
  void Delete(std::string_view name);
  // Deletes all elements with from <= name < to; an empty `to` means no upper end.
  void DeleteRange(std::string_view from, std::string_view to);

  // Calls `visit` for each element with from <= name < to (empty: no upper end), in ascending or
  // descending order, until it returns false. `visit` must not change the overlay.
  using Visit = absl::FunctionRef<bool(std::string_view name, std::string_view value)>;
  void Scan(std::string_view from, std::string_view to, Visit visit);
  void ScanBack(std::string_view from, std::string_view to, Visit visit);

  // Begins to record how to undo changes. RollBack undoes all changes since then, but keeps the
  // status. It and ReleaseSavepoint end the recording. REQUIRES: savepoints do not nest.
  void SetSavepoint();
  void RollBack();
  void ReleaseSavepoint() { savepoint_.reset(); }

  bool changed() const { return cleared_ || !ranges_.empty() || !changes_.empty(); }
  // Returns the total number of bytes that Put has added to the changes. Deletions do not lower it.
  uint64_t grown() const { return grown_; }
  // Sets a limit on grown(). Once the limit is exceeded, Put calls GiveUp instead of writing.
  void set_grown_max(uint64_t bytes) { grown_max_ = bytes; }
  // Returns the changes so far as one batch, in a canonical order.
  ElementBatch Batch() const;

  // Maps element names to their new values. If there is a base, it also holds deletions, as
  // nullopt.
  using Changes = absl::btree_map<std::string, std::optional<std::string>, std::less<>>;
  const Changes& changes() const { return changes_; }

  friend bool operator==(const ElementOverlay& a, const ElementOverlay& b) {
    return a.base_ == b.base_ && a.cleared_ == b.cleared_ && a.ranges_ == b.ranges_ &&
           a.changes_ == b.changes_;
  }

 private:
  // The state at SetSavepoint, as far as it has changed since.
  struct Savepoint {
    bool cleared;
    uint64_t grown;
    std::optional<NameRanges> ranges = {};
    // The earlier entries of changes_. The value is empty for a name that had no entry.
    std::map<std::string, std::optional<Changes::mapped_type>, std::less<>> changes = {};
  };

  // Must be called before the entry of `name` in changes_ is replaced or erased.
  void Save(std::string_view name);
  // Returns the base, or null if there is none or all its elements are deleted.
  const ElementView* beneath() const { return cleared_ ? nullptr : base_; }
  bool Failed(const absl::Status& status);
  // Counts one element read against the pace. Returns false if the read must stop.
  bool Count(std::string_view value);
  void ScanPart(std::string_view from, std::string_view to, bool back, Visit visit);

  const ElementView* base_ = nullptr;
  absl::Status status_;
  ReadPace* pace_ = nullptr;
  uint32_t every_ = 0, left_ = 0;
  uint64_t grown_ = 0, grown_max_ = UINT64_MAX;
  bool cleared_ = false;  // all elements of the base are deleted
  // Ranges deleted from the base. Elements that were added to them later are in changes_.
  NameRanges ranges_;
  Changes changes_;
  NameRanges empty_;  // runs of deletions in changes_ that scans have passed (removed_run.h)
  std::optional<Savepoint> savepoint_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_ELEMENTS_ELEMENT_OVERLAY_H_
