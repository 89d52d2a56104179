#include "storage/bitcask/snapshot.h"

#include <utility>

namespace paxosstore::storage::bitcask {
namespace {

// While its snapshot lives, no element leaves the index: only the iterator may go stale.
class Cursor : public ElementCursor {
 public:
  Cursor(const ElementIndex* index, Version version, const ValueReader* reader, bool raw,
         bool skips_damage)
      : names_(index->names()),
        version_(version),
        reader_(reader),
        raw_(raw),
        skips_damage_(skips_damage) {}

  void SeekToFirst() override { Forward(names_.begin()); }
  void SeekToLast() override { Backward(names_.end()); }
  void Seek(std::string_view name) override { Forward(names_.From(name)); }
  void SeekBack(std::string_view name) override { Backward(names_.Behind(name)); }
  void Next() override { Forward(std::next(Here())); }
  void Previous() override { Backward(Here()); }
  bool Valid() const override { return element_ != nullptr; }
  std::string_view name() const override { return element_->name(); }
  std::string_view value() const override { return value_; }
  bool removed() const override { return removed_; }
  absl::Status status() const override { return status_; }

 private:
  using Iterator = ElementIndex::Names::Iterator;

  Iterator Here() {
    if (changes_ != names_.changes()) at_ = names_.From(element_->name());
    return at_;
  }
  bool Take(Iterator at) {
    const Element::State* state = (*at)->AsOf(version_);
    removed_ = state == nullptr || !state->live;
    if (removed_ && !raw_) return false;
    at_ = at;
    changes_ = names_.changes();
    element_ = *at;
    status_ = removed_ ? absl::OkStatus() : reader_->Read(element_->name(), *state, &value_);
    if (!status_.ok()) element_ = nullptr;
    if (!skips_damage_ || !absl::IsDataLoss(status_)) return true;
    status_ = absl::OkStatus();
    return false;
  }
  void Forward(Iterator at) {
    element_ = nullptr;
    for (; at != names_.end(); ++at) {
      if (Take(at)) return;
    }
  }
  // To the last one before `at`.
  void Backward(Iterator at) {
    element_ = nullptr;
    while (at != names_.begin()) {
      if (Take(--at)) return;
    }
  }

  const ElementIndex::Names& names_;
  const Version version_;
  const ValueReader* const reader_;
  const bool raw_, skips_damage_;
  bool removed_ = false;
  Iterator at_;
  uint64_t changes_ = 0;
  const Element* element_ = nullptr;
  std::string value_;
  absl::Status status_;
};

}  // namespace

Snapshot::Snapshot(std::shared_ptr<ElementIndex> index, Version version, const ValueReader* reader,
                   bool skips_damage)
    : index_(std::move(index)),
      version_(version),
      reader_(reader),
      pin_(reader->segments()->Pin()),
      skips_damage_(skips_damage) {
  index_->Hold(version_);
}

Snapshot::~Snapshot() {
  index_->Release(version_);
  reader_->segments()->Unpin(pin_);
}

absl::StatusOr<bool> Snapshot::Get(std::string_view name, std::string* value) const {
  const Element* element = index_->Find(name);
  const Element::State* state = element == nullptr ? nullptr : element->AsOf(version_);
  if (state == nullptr || !state->live) return false;
  absl::Status read = reader_->Read(name, *state, value);
  if (!read.ok()) return read;
  return true;
}

std::unique_ptr<ElementCursor> Snapshot::NewCursor() const {
  return std::make_unique<Cursor>(index_.get(), version_, reader_, /*raw=*/false, skips_damage_);
}

std::unique_ptr<ElementCursor> Snapshot::NewRawCursor() const {
  return std::make_unique<Cursor>(index_.get(), version_, reader_, /*raw=*/true, skips_damage_);
}

}  // namespace paxosstore::storage::bitcask
