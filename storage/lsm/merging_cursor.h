// Merges several cursors into one. If several are at the same key, it uses the first one, which is
// the newest, and skips the others.
#ifndef PAXOSSTORE_STORAGE_LSM_MERGING_CURSOR_H_
#define PAXOSSTORE_STORAGE_LSM_MERGING_CURSOR_H_

#include <memory>
#include <vector>

#include "storage/lsm/record.h"

namespace paxosstore::storage::lsm {

class MergingCursor : public RecordCursor {
 public:
  explicit MergingCursor(std::vector<std::unique_ptr<RecordCursor>> newest_first)
      : children_(std::move(newest_first)) {}

  void SeekToFirst() override;
  void SeekToLast() override;
  void Seek(std::string_view key) override;
  void SeekBack(std::string_view key) override;
  void Next() override { Step(/*forward=*/true); }
  void Previous() override { Step(/*forward=*/false); }
  bool Valid() const override { return current_ != nullptr; }
  std::string_view key() const override { return current_->key(); }
  const RecordView& record() const override { return current_->record(); }
  absl::Status status() const override { return status_; }

 private:
  // Makes the child with the smallest key the current one, or, going backward, the largest.
  void FindNearest(bool forward);
  void Step(bool forward);
  bool Damaged(const RecordCursor& child);

  std::vector<std::unique_ptr<RecordCursor>> children_;
  RecordCursor* current_ = nullptr;
  bool forward_ = true;
  absl::Status status_;
};

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_MERGING_CURSOR_H_
