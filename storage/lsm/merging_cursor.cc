#include "storage/lsm/merging_cursor.h"

#include <string>

namespace paxosstore::storage::lsm {

bool MergingCursor::Damaged(const RecordCursor& child) {
  if (child.Valid()) return false;
  absl::Status status = child.status();
  if (status.ok()) return false;
  status_ = std::move(status);
  current_ = nullptr;
  return true;
}

// A view has few children, so a heap would cost more than it saves.
void MergingCursor::FindNearest(bool forward) {
  forward_ = forward;
  current_ = nullptr;
  for (const auto& child : children_) {
    if (Damaged(*child)) return;
    if (!child->Valid()) continue;
    if (current_ == nullptr ||
        (forward ? child->key() < current_->key() : child->key() > current_->key())) {
      current_ = child.get();
    }
  }
}

void MergingCursor::SeekToFirst() {
  for (const auto& child : children_) child->SeekToFirst();
  FindNearest(/*forward=*/true);
}

void MergingCursor::SeekToLast() {
  for (const auto& child : children_) child->SeekToLast();
  FindNearest(/*forward=*/false);
}

void MergingCursor::Seek(std::string_view key) {
  for (const auto& child : children_) child->Seek(key);
  FindNearest(/*forward=*/true);
}

void MergingCursor::SeekBack(std::string_view key) {
  for (const auto& child : children_) child->SeekBack(key);
  FindNearest(/*forward=*/false);
}

void MergingCursor::Step(bool forward) {
  if (forward != forward_) {
    const std::string key(current_->key());
    for (const auto& child : children_) {
      if (child.get() != current_) forward ? child->Seek(key) : child->SeekBack(key);
    }
  }
  // The one that counts moves last: the others are compared with its key.
  for (const auto& child : children_) {
    if (child.get() != current_ && child->Valid() && child->key() == current_->key()) {
      forward ? child->Next() : child->Previous();
    }
  }
  forward ? current_->Next() : current_->Previous();
  FindNearest(forward);
}

}  // namespace paxosstore::storage::lsm
