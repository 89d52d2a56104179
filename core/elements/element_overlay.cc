#include "core/elements/element_overlay.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

#include "core/base/check.h"
#include "core/base/cost.h"
#include "core/base/slices.h"
#include "core/elements/removed_run.h"

namespace paxosstore {
namespace {

struct Part {
  std::string_view from, to;
  bool back = false;
};

// Iterates in one direction over the elements of the base that lie in `part` and in none of the
// deleted ranges.
class Below {
 public:
  Below(const ElementView* base, const NameRanges& deleted, const Part& part)
      : deleted_(deleted), part_(part) {
    if (base == nullptr) return;
    cursor_ = base->NewCursor();
    if (!part.back) {
      cursor_->Seek(part.from);
    } else if (part.to.empty()) {
      cursor_->SeekToLast();
    } else {
      SeekBefore(part.to);
    }
    SkipDeleted();
  }

  bool Valid() const { return valid_; }
  std::string_view name() const { return cursor_->name(); }
  std::string_view value() const { return cursor_->value(); }
  absl::Status status() const { return cursor_ == nullptr ? absl::OkStatus() : cursor_->status(); }
  void Next() {
    part_.back ? cursor_->Previous() : cursor_->Next();
    SkipDeleted();
  }

 private:
  void SeekBefore(std::string_view name) {
    cursor_->SeekBack(name);
    if (cursor_->Valid() && cursor_->name() == name) cursor_->Previous();
  }

  void SkipDeleted() {
    while (true) {
      valid_ = cursor_->Valid() && (part_.back ? cursor_->name() >= part_.from
                                               : IsBeforeEnd(cursor_->name(), part_.to));
      if (!valid_) return;
      const auto* const range = deleted_.Find(cursor_->name());
      if (range == nullptr) return;
      // A deleted range may hold very many elements, so skip it with one seek.
      const std::string& far_end = part_.back ? range->first : range->second;
      valid_ = !far_end.empty();
      if (!valid_) return;
      part_.back ? SeekBefore(far_end) : cursor_->Seek(far_end);
    }
  }

  const NameRanges& deleted_;
  const Part part_;
  std::unique_ptr<ElementCursor> cursor_;
  bool valid_ = false;
};

// Merges the changes (`above`) with the base (`below`), which must iterate in the same direction. A
// change hides the base element with the same name. `visit` also gets the deletions among the
// changes, without a value.
template <typename Iterator, typename Visitor>
absl::Status Merge(Iterator above, Iterator end, Below& below, bool back, const Visitor& visit) {
  while (true) {
    if (absl::Status status = below.status(); !status.ok()) return status;
    if (above == end && !below.Valid()) return absl::OkStatus();
    int order = above == end ? -1 : 1;
    if (above != end && below.Valid()) {
      order = below.name().compare(above->first);
      if (back) order = order > 0 ? -1 : order < 0 ? 1 : 0;
    }
    if (order < 0) {
      if (!visit(below.name(), below.value())) return absl::OkStatus();
      below.Next();
      continue;
    }
    if (order == 0) below.Next();
    if (!visit(above->first, above->second)) return absl::OkStatus();
    ++above;
  }
}

}  // namespace

bool ElementOverlay::Failed(const absl::Status& status) {
  if (!status.ok()) status_ = status;
  return !status.ok();
}

inline bool ElementOverlay::ContinueIf(bool may_continue) {
  if (!may_continue && status_.ok()) Fail(absl::CancelledError("the work was aborted"));
  return may_continue;
}

bool ElementOverlay::Count(std::string_view value) {
  Spend(kByteCost, value.size());
  constexpr size_t kLargeBytes = 512;
  if (every_ == 0) return true;
  const size_t counts = 1 + value.size() / kLargeBytes;
  if (counts < left_) {
    left_ -= static_cast<uint32_t>(counts);
    return true;
  }
  left_ = every_;
  return ContinueIf(EndSlice());
}

std::optional<std::string> ElementOverlay::Get(std::string_view name) {
  Spend(kElementReadCost);
  if (!status_.ok() || !ContinueIf(KeepWorking())) return std::nullopt;
  if (auto it = changes_.find(name); it != changes_.end()) return it->second;
  if (beneath() == nullptr || ranges_.Find(name) != nullptr) return std::nullopt;
  std::string value;
  absl::StatusOr<bool> found = base_->Get(name, &value);
  if (Failed(found.status()) || !*found || !Count(value)) return std::nullopt;
  return value;
}

void ElementOverlay::Put(std::string_view name, std::string value) {
  Spend(kElementWriteCost + kByteCost * std::ssize(value));
  if (grown_ > grown_max_) return GiveUp();
  if (!ContinueIf(KeepWorking())) return;
  Save(name);
  empty_.Remove(name);
  const auto [change, is_new] = changes_.try_emplace(std::string(name));
  const size_t before = change->second.has_value() ? change->second->size() : 0;
  grown_ +=
      (is_new ? sizeof(*change) + name.size() : 0) + value.size() - std::min(before, value.size());
  change->second = std::move(value);
}

void ElementOverlay::Delete(std::string_view name) {
  if (!ContinueIf(KeepWorking())) return;
  Spend(kElementWriteCost);
  Save(name);
  if (beneath() != nullptr && ranges_.Find(name) == nullptr) {
    changes_.insert_or_assign(std::string(name), std::nullopt);
  } else if (auto it = changes_.find(name); it != changes_.end()) {
    changes_.erase(it);
  }
}

void ElementOverlay::DeleteRange(std::string_view from, std::string_view to) {
  if (!IsBeforeEnd(from, to)) return;
  Spend(kElementWriteCost);
  if (!ContinueIf(KeepWorking())) return;
  const auto first = changes_.lower_bound(from);
  const auto last = to.empty() ? changes_.end() : changes_.lower_bound(to);
  if (savepoint_.has_value()) {
    for (auto it = first; it != last; ++it) Save(it->first);
    if (!savepoint_->ranges.has_value()) {
      Spend(kElementCopyCost, ranges_.all().size());
      savepoint_->ranges = ranges_;
    }
  }
  changes_.erase(first, last);
  if (beneath() == nullptr) return;
  ranges_.Add(std::string(from), std::string(to));
  const auto& [begin, end] = *ranges_.all().begin();
  if (!begin.empty() || !end.empty()) return;
  cleared_ = true;
  ranges_ = {};
}

void ElementOverlay::Scan(std::string_view from, std::string_view to, Visit visit) {
  ScanPart(from, to, /*back=*/false, visit);
}

void ElementOverlay::ScanBack(std::string_view from, std::string_view to, Visit visit) {
  ScanPart(from, to, /*back=*/true, visit);
}

void ElementOverlay::ScanPart(std::string_view from, std::string_view to, bool back, Visit visit) {
  RemovedRun run(&empty_, back);
  std::string bound;
  while (status_.ok() && IsBeforeEnd(from, to)) {
    const std::string* skip_to = nullptr;
    const auto take = [&](std::string_view name, std::optional<std::string_view> value) {
      Spend(kElementReadCost);
      if (!value.has_value()) {
        skip_to = run.Pass(name);
        return skip_to == nullptr;
      }
      run.End();
      return visit(name, *value) && Count(*value) && ContinueIf(KeepWorking());
    };
    Below below(beneath(), ranges_, {from, to, back});
    const auto begin = changes_.lower_bound(from);
    const auto end = to.empty() ? changes_.end() : changes_.lower_bound(to);
    Failed(back ? Merge(std::make_reverse_iterator(end), std::make_reverse_iterator(begin), below,
                        back, take)
                : Merge(begin, end, below, back, take));
    if (skip_to == nullptr) break;
    bound = *skip_to;
    (back ? to : from) = bound;
  }
  run.End();
}

void ElementOverlay::SetSavepoint() {
  CHECK(!savepoint_.has_value());
  savepoint_ = Savepoint{cleared_, grown_};
}

void ElementOverlay::Save(std::string_view name) {
  if (!savepoint_.has_value()) return;
  const auto [saved, is_first] = savepoint_->changes.try_emplace(std::string(name));
  if (!is_first) return;
  if (const auto it = changes_.find(name); it != changes_.end()) saved->second.emplace(it->second);
}

void ElementOverlay::RollBack() {
  CHECK(savepoint_.has_value());
  for (auto& [name, before] : savepoint_->changes) {
    if (before.has_value()) {
      changes_.insert_or_assign(name, *std::move(before));
    } else {
      changes_.erase(name);
    }
  }
  if (savepoint_->ranges.has_value()) ranges_ = *std::move(savepoint_->ranges);
  cleared_ = savepoint_->cleared;
  grown_ = savepoint_->grown;
  empty_ = {};
  savepoint_.reset();
}

ElementBatch ElementOverlay::Batch() const {
  ElementBatch batch;
  batch.clear = cleared_;
  batch.ops.reserve(ranges_.all().size() + changes_.size());
  for (const auto& [from, to] : ranges_.all()) {
    batch.ops.push_back({ElementOp::Kind::kDeleteRange, from, to});
  }
  for (const auto& [name, value] : changes_) {
    SpendOnCopy(name.size() + (value.has_value() ? value->size() : 0));
    batch.ops.push_back(value.has_value() ? ElementOp{ElementOp::Kind::kPut, name, *value}
                                          : ElementOp{ElementOp::Kind::kDelete, name, {}});
  }
  return batch;
}

}  // namespace paxosstore
