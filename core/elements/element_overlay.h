// ElementOverlay buffers the changes that the commands of one proposal make to an object's
// elements. Reads see these changes on top of the *base*, a read-only view of the storage engine.
// All changes together become the effects of the log entry.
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

class ElementOverlay {
 public:
  // Creates an empty overlay with no stored elements underneath it.
  ElementOverlay() = default;
  // Creates an overlay that buffers changes on top of the stored elements in `base`, which must
  // outlive it. If `base` is null, the overlay starts without elements.
  explicit ElementOverlay(const ElementView* base) : base_(base) {}

  // Returns the error that has made the overlay fail, such as a failed read of the stored elements,
  // or OK. After an error every element reads as absent, and the caller must discard everything
  // computed from the overlay.
  const absl::Status& status() const { return status_; }
  // Puts the overlay into the error state `why`, for example because an element is malformed. From
  // then on every element reads as absent, and status() returns `why`.
  void Fail(absl::Status why) { status_ = std::move(why); }
  // Makes the overlay fail with OutOfRange, because the commands have produced too much data in
  // memory. An earlier error is kept.
  void GiveUp() {
    if (status_.ok()) Fail(absl::OutOfRangeError("the commands produce too much data"));
  }
  // Returns whether the overlay has failed because the commands produced too much data (GiveUp).
  bool gave_up() const { return absl::IsOutOfRange(status_); }

  // Makes the overlay call EndSlice (core/base/slices.h) each time it has read about `every`
  // elements, or never if `every` is 0. A large element counts as several.
  void SetPace(uint32_t every) { every_ = left_ = every; }
  // Replaces the base by `base`, which must hold the same elements.
  void Rebase(const ElementView* base) {
    if (base_ != nullptr) base_ = base;
  }

  // All reads and writes call KeepWorking, and fail with Cancelled if it returns false.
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

  // Sets a savepoint. RollBack undoes all changes since then, but keeps status(). RollBack and
  // ReleaseSavepoint both remove the savepoint. REQUIRES: no savepoint is set.
  void SetSavepoint();
  void RollBack();
  void ReleaseSavepoint() { savepoint_.reset(); }

  bool changed() const { return cleared_ || !ranges_.empty() || !changes_.empty(); }
  // Returns the total number of bytes that Put has added to the overlay. Deletions do not lower it.
  uint64_t grown() const { return grown_; }
  // Limits the total bytes that Put may add (grown()). Once the limit is exceeded, Put makes the
  // overlay fail (GiveUp) instead of writing.
  void set_grown_max(uint64_t bytes) { grown_max_ = bytes; }
  // Returns the changes so far as one batch, in a canonical order.
  ElementBatch Batch() const;

  // Maps the names of changed elements to their new values. nullopt marks a deletion; such marks
  // are kept only if the overlay lies on top of stored elements.
  using Changes = absl::btree_map<std::string, std::optional<std::string>, std::less<>>;
  const Changes& changes() const { return changes_; }

  friend bool operator==(const ElementOverlay& a, const ElementOverlay& b) {
    return a.base_ == b.base_ && a.cleared_ == b.cleared_ && a.ranges_ == b.ranges_ &&
           a.changes_ == b.changes_;
  }

 private:
  // The information that RollBack needs to restore the state at the time of SetSavepoint.
  struct Savepoint {
    bool cleared;
    uint64_t grown;
    std::optional<NameRanges> ranges = {};
    // For each name changed since the savepoint, its previous entry in changes_, or nullopt if it
    // had none.
    std::map<std::string, std::optional<Changes::mapped_type>, std::less<>> changes = {};
  };

  // Records the entry of `name` in changes_ in the savepoint, if one is set, so that RollBack can
  // restore it. Must be called before that entry is replaced or erased.
  void Save(std::string_view name);
  // Returns the stored elements underneath the overlay, or null if there are none or the overlay
  // has deleted them all.
  const ElementView* beneath() const { return cleared_ ? nullptr : base_; }
  bool Failed(const absl::Status& status);
  // Makes the overlay fail unless `may_continue` is true. Returns `may_continue`.
  bool ContinueIf(bool may_continue);
  // Counts one element as read, and ends the slice when that is due (see SetPace).
  // Returns false if the read must stop.
  bool Count(std::string_view value);
  void ScanPart(std::string_view from, std::string_view to, bool back, Visit visit);

  const ElementView* base_ = nullptr;
  absl::Status status_;
  uint32_t every_ = 0, left_ = 0;
  uint64_t grown_ = 0, grown_max_ = UINT64_MAX;
  bool cleared_ = false;  // whether the overlay has deleted all elements of `base_`
  // The name ranges that the overlay has deleted from `base_`. Elements that were later added
  // within these ranges are in changes_.
  NameRanges ranges_;
  Changes changes_;
  // Name ranges in which changes_ is known to hold only deletions, so that scans can skip them
  // (removed_run.h).
  NameRanges empty_;
  std::optional<Savepoint> savepoint_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_ELEMENTS_ELEMENT_OVERLAY_H_
