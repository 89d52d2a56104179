#include "storage/engines/empty_ranges.h"

#include <utility>

#include "core/base/threshold.h"
#include "core/elements/removed_run.h"

namespace paxosstore::storage {
namespace {

// The limit for the ranges of all objects. It is enough for about 70,000 runs.
constexpr auto kRangeBytesMax = THRESHOLD(kEmptyRangeBytes, uint64_t{8} << 20);
constexpr uint64_t kBytesOfAnObject = 512;

// Shows the live elements of a raw cursor.
class SkippingCursor final : public ElementCursor {
 public:
  SkippingCursor(std::unique_ptr<ElementCursor> raw, NameRanges* empty, uint64_t* visited)
      : raw_(std::move(raw)), empty_(empty), visited_(visited) {}

  void SeekToFirst() override {
    raw_->SeekToFirst();
    SkipRemoved(/*back=*/false);
  }
  void SeekToLast() override {
    raw_->SeekToLast();
    SkipRemoved(/*back=*/true);
  }
  void Seek(std::string_view name) override {
    raw_->Seek(name);
    SkipRemoved(/*back=*/false);
  }
  void SeekBack(std::string_view name) override {
    raw_->SeekBack(name);
    SkipRemoved(/*back=*/true);
  }
  void Next() override {
    raw_->Next();
    SkipRemoved(/*back=*/false);
  }
  void Previous() override {
    raw_->Previous();
    SkipRemoved(/*back=*/true);
  }
  bool Valid() const override { return raw_->Valid(); }
  std::string_view name() const override { return raw_->name(); }
  std::string_view value() const override { return raw_->value(); }
  absl::Status status() const override { return raw_->status(); }

 private:
  bool IsAtRemoved() {
    if (!raw_->Valid()) return false;
    ++*visited_;
    return raw_->removed();
  }

  void SkipRemoved(bool back) {
    if (!IsAtRemoved()) return;
    RemovedRun run(empty_, back);
    do {
      const std::string* const bound = run.Pass(raw_->name());
      if (bound == nullptr) {
        back ? raw_->Previous() : raw_->Next();
      } else if (back) {
        raw_->SeekBack(*bound);
        while (raw_->Valid() && raw_->name() == *bound) raw_->Previous();
      } else {
        raw_->Seek(*bound);
      }
    } while (IsAtRemoved());
    run.End();
  }

  const std::unique_ptr<ElementCursor> raw_;
  NameRanges* const empty_;
  uint64_t* const visited_;
};

}  // namespace

class EmptyRanges::View final : public ElementView {
 public:
  View(EmptyRanges* owner, const Objects::value_type& object, std::unique_ptr<ElementView> snapshot)
      : owner_(owner),
        object_(object.first),
        ranges_(object.second.ranges),
        snapshot_(std::move(snapshot)) {}
  ~View() override {
    ranges_.reset();
    const auto known = owner_->objects_.find(object_);
    if (known != owner_->objects_.end()) owner_->Reweigh(known);
  }

  absl::StatusOr<bool> Get(std::string_view name, std::string* value) const override {
    return snapshot_->Get(name, value);
  }
  std::unique_ptr<ElementCursor> NewCursor() const override {
    return std::make_unique<SkippingCursor>(snapshot_->NewRawCursor(), ranges_.get(),
                                            &owner_->entries_visited_);
  }

 private:
  EmptyRanges* const owner_;
  const std::string object_;
  std::shared_ptr<NameRanges> ranges_;
  const std::unique_ptr<ElementView> snapshot_;
};

std::unique_ptr<ElementView> EmptyRanges::Wrap(std::string_view object,
                                               std::unique_ptr<ElementView> snapshot) {
  auto known = objects_.find(object);
  if (known == objects_.end()) {
    known = objects_.emplace(object, Known{std::make_shared<NameRanges>()}).first;
  }
  return std::make_unique<View>(this, *known, std::move(snapshot));
}

void EmptyRanges::OnBatch(std::string_view object, const ElementBatch& batch) {
  const auto known = objects_.find(object);
  if (known == objects_.end()) return;
  std::shared_ptr<NameRanges>& ranges = known->second.ranges;
  // Open views keep the ranges of their own moment, because other names are empty for them.
  if (ranges.use_count() > 1) ranges = std::make_shared<NameRanges>(*ranges);
  for (const ElementOp& op : batch.ops) {
    if (op.kind == ElementOp::Kind::kPut) ranges->Remove(op.name);
  }
  Reweigh(known);
}

void EmptyRanges::Reweigh(Objects::iterator object) {
  Known& known = object->second;
  bytes_ -= known.bytes;
  if (known.ranges->empty() && known.ranges.use_count() == 1) {
    objects_.erase(object);
    return;
  }
  known.bytes = kBytesOfAnObject + object->first.size() + known.ranges->bytes();
  bytes_ += known.bytes;
  // Evicting all, or the oldest, would leave nothing for objects that are read in turn.
  for (auto victim = object; bytes_ > kRangeBytesMax;) {
    if (victim == objects_.begin()) victim = objects_.end();
    bytes_ -= (--victim)->second.bytes;
    victim = objects_.erase(victim);
  }
}

}  // namespace paxosstore::storage
