// Reads the elements of one object as of one moment.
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
  // REQUIRES: Valid().
  virtual void Next() = 0;
  virtual void Previous() = 0;
  // Returns false before the first seek, beyond either end, and after the cursor has found damage.
  virtual bool Valid() const = 0;
  // REQUIRES: Valid(). The result is valid until the cursor moves.
  virtual std::string_view name() const = 0;
  virtual std::string_view value() const = 0;
  // Returns whether the cursor is at an entry of a removed element, which has no value. Only a raw
  // cursor stops at such entries. REQUIRES: Valid().
  virtual bool removed() const { return false; }
  // Returns DataLoss if the data on disk is damaged; the message names file and offset. The cursor
  // never returns wrong data.
  virtual absl::Status status() const = 0;
};

class ElementView {
 public:
  virtual ~ElementView() = default;
  // Returns false if there is no such element; then `*value` is unspecified. Returns DataLoss if
  // the data on disk is damaged.
  [[nodiscard]] virtual absl::StatusOr<bool> Get(std::string_view name,
                                                 std::string* value) const = 0;
  // Returns a cursor, which must not outlive the view.
  virtual std::unique_ptr<ElementCursor> NewCursor() const = 0;
  // Like NewCursor, but the cursor also stops at the entries that removed elements have left
  // behind, possibly several times at one name. So no step takes long, and the caller decides how
  // to skip them. It may change its direction only at a live element or by a seek.
  virtual std::unique_ptr<ElementCursor> NewRawCursor() const { return NewCursor(); }
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_ELEMENTS_ELEMENT_VIEW_H_
