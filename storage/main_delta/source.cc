#include "storage/main_delta/source.h"

#include <iterator>
#include <optional>
#include <string>
#include <utility>

namespace paxosstore::storage::main_delta {
namespace {

class LayerSource : public Source {
 public:
  explicit LayerSource(const DeltaLayer* layer)
      : points_(&layer->points()), at_(layer->points().end()) {}

  void SeekForward(std::string_view name) override { at_ = points_->lower_bound(name); }
  void SeekBefore(std::string_view name) override {
    at_ = name.empty() ? points_->end() : points_->lower_bound(name);
    Previous();
  }
  void Next() override { ++at_; }
  void Previous() override { at_ = at_ == points_->begin() ? points_->end() : std::prev(at_); }
  void Exhaust() override { at_ = points_->end(); }
  bool Valid() const override { return at_ != points_->end(); }
  std::string_view name() const override { return at_->first; }
  bool deleted() const override { return !at_->second.value.has_value(); }
  std::string_view value() const override { return *at_->second.value; }
  absl::Status status() const override { return absl::OkStatus(); }

 private:
  const DeltaLayer::Points* const points_;
  DeltaLayer::Points::const_iterator at_;
};

// A position is a run, a block of it and an element of that; the block is held in memory.
class MainSource : public Source {
 public:
  MainSource(const MainPart* main, bool skips_damage) : main_(main), skips_damage_(skips_damage) {}

  void SeekForward(std::string_view name) override {
    if (!Begin()) return;
    if (!LoadRun(main_->RunOf(name)) || !LoadBlock(BlockOf(*index_, name))) {
      if (SkipsFailure()) NextBlock();
      return;
    }
    const std::optional<size_t> at = block_->LowerBound(name);
    if (!at.has_value()) return Fail(run().Malformed(block_at_));
    at_ = *at;
    if (at_ < block_->size()) return Load();
    NextBlock();
  }

  void SeekBefore(std::string_view name) override {
    if (!Begin()) return;
    const size_t run_at = name.empty() ? main_->runs.size() - 1 : main_->RunOf(name);
    if (!LoadRun(run_at)) return;
    if (!LoadBlock(name.empty() ? index_->size() - 1 : BlockOf(*index_, name))) return;
    const std::optional<size_t> at = name.empty() ? block_->size() : block_->LowerBound(name);
    if (!at.has_value()) return Fail(run().Malformed(block_at_));
    at_ = *at;
    Back();
  }

  void Next() override {
    ++at_;
    if (at_ < block_->size()) return Load();
    NextBlock();
  }
  void Previous() override { Back(); }

  void Exhaust() override { valid_ = false; }
  bool Valid() const override { return valid_; }
  std::string_view name() const override { return name_; }
  bool deleted() const override { return false; }
  std::string_view value() const override { return element_.value; }
  absl::Status status() const override { return status_; }

 private:
  bool Begin() {
    valid_ = false;
    status_ = absl::OkStatus();
    return !main_->runs.empty();
  }
  const Run& run() const { return *main_->runs[run_at_]; }
  void Fail(absl::Status status) {
    status_ = std::move(status);
    valid_ = false;
  }

  bool LoadRun(size_t at) {
    run_at_ = at;
    absl::StatusOr<const RunIndex*> index = run().Index();
    if (index.ok()) {
      index_ = *index;
    } else {
      index_ = nullptr;
      Fail(index.status());
    }
    return index.ok();
  }
  bool LoadBlock(size_t at) {
    block_at_ = at;
    absl::StatusOr<Block> block = run().ReadBlock(at);
    if (block.ok()) {
      block_ = *std::move(block);
    } else {
      Fail(block.status());
    }
    return block.ok();
  }
  void Load() {
    const std::optional<Block::Element> element = block_->At(at_);
    if (!element.has_value()) return Fail(run().Malformed(block_at_));
    element_ = *element;
    name_.assign(block_->prefix());
    name_ += element_.suffix;
    valid_ = true;
  }

  // Returns true, and clears the error, if the source has met damage that it has to pass over.
  bool SkipsFailure() {
    if (!skips_damage_ || !absl::IsDataLoss(status_)) return false;
    status_ = absl::OkStatus();
    return true;
  }
  void NextBlock() {
    do {
      TryNextBlock();
    } while (SkipsFailure());
  }
  void TryNextBlock() {
    valid_ = false;
    size_t next = block_at_ + 1;
    if (index_ == nullptr || next == index_->size()) {
      if (run_at_ + 1 == main_->runs.size() || !LoadRun(run_at_ + 1)) return;
      next = 0;
    }
    if (!LoadBlock(next)) return;
    at_ = 0;
    Load();
  }
  // To the element before at_, which may be one of the block before.
  void Back() {
    valid_ = false;
    if (at_ == 0) {
      size_t before = block_at_;
      if (before == 0) {
        if (run_at_ == 0 || !LoadRun(run_at_ - 1)) return;
        before = index_->size();
      }
      if (!LoadBlock(before - 1)) return;
      at_ = block_->size();
    }
    --at_;
    Load();
  }

  const MainPart* const main_;
  const bool skips_damage_;
  size_t run_at_ = 0;
  const RunIndex* index_ = nullptr;
  size_t block_at_ = 0;
  std::optional<Block> block_;
  size_t at_ = 0;
  bool valid_ = false;
  std::string name_;
  Block::Element element_;
  absl::Status status_;
};

}  // namespace

std::unique_ptr<Source> NewMainSource(const MainPart* main, bool skips_damage) {
  return std::make_unique<MainSource>(main, skips_damage);
}

std::unique_ptr<Source> NewLayerSource(const DeltaLayer* layer) {
  return std::make_unique<LayerSource>(layer);
}

}  // namespace paxosstore::storage::main_delta
