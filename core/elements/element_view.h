// Interfaces for reading a snapshot of one object's elements (such as hash fields or table rows).
#ifndef PAXOSSTORE_CORE_ELEMENTS_ELEMENT_VIEW_H_
#define PAXOSSTORE_CORE_ELEMENTS_ELEMENT_VIEW_H_

#include <memory>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxosstore {

// Moves over the elements of a view in the order of their names, in both directions. If it finds
// damage, it becomes invalid with an error status.
class ElementCursor {
 public:
  virtual ~ElementCursor() = default;
  virtual void SeekToFirst() = 0;
  virtual void SeekToLast() = 0;
  // Moves to the first element at or after `name`.
  virtual void Seek(std::string_view name) = 0;
  // Moves to the last element at or before `name`.
  virtual void SeekBack(std::string_view name) = 0;
  // Next and Previous move to the adjacent element in name order. REQUIRES: Valid().
  virtual void Next() = 0;
  virtual void Previous() = 0;
  // Returns whether the cursor is positioned at an element. It is not before the first seek, beyond
  // either end, or after it has found damaged data.
  virtual bool Valid() const = 0;
  // These return the name and the value of the current element. The result is valid until the
  // cursor moves. REQUIRES: Valid().
  virtual std::string_view name() const = 0;
  virtual std::string_view value() const = 0;
  // Returns whether the cursor is at the tombstone of a removed element, which has no value. Only a
  // cursor from NewRawCursor stops at tombstones. REQUIRES: Valid().
  virtual bool removed() const { return false; }
  // Returns OK, or DataLoss if the cursor has found damaged data on disk; the message names the
  // file and offset. The cursor never returns wrong data.
  virtual absl::Status status() const = 0;
};

class ElementView {
 public:
  virtual ~ElementView() = default;
  // Reads the element `name` into `*value` and returns true. Returns false if there is no such
  // element; `*value` is then unspecified. Returns DataLoss if the data on disk is damaged.
  [[nodiscard]] virtual absl::StatusOr<bool> Get(std::string_view name,
                                                 std::string* value) const = 0;
  // Returns a cursor over the elements of this view. The cursor must not outlive the view.
  virtual std::unique_ptr<ElementCursor> NewCursor() const = 0;
  // Like NewCursor, but the cursor also stops at the tombstones of removed elements, possibly
  // several times at one name. So no step takes long, and the caller decides how to skip them. The
  // cursor may change its direction only at a live element or by a seek.
  virtual std::unique_ptr<ElementCursor> NewRawCursor() const { return NewCursor(); }
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_ELEMENTS_ELEMENT_VIEW_H_
