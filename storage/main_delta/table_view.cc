#include "storage/main_delta/table_view.h"

#include "core/base/planted_bug.h"
#include "storage/main_delta/source.h"

namespace paxosstore::storage::main_delta {
namespace {

// Keeps all sources on one side of where it stands: going forward each is at its first name that
// has not been passed, going back at its last one.
class TableCursor : public ElementCursor {
 public:
  TableCursor(const TableView* view, bool raw) : layers_(view->layers()), raw_(raw) {
    static const MainPart kEmpty;
    sources_.push_back(NewMainSource(view->main() == nullptr ? &kEmpty : view->main().get(),
                                     view->skips_damage()));
    for (const auto& layer : layers_) sources_.push_back(NewLayerSource(layer.get()));
  }

  void SeekToFirst() override { Seek({}); }
  void SeekToLast() override { SeekAllBefore({}); }
  void Seek(std::string_view name) override {
    const std::string from(name);  // may be a view of a source that moves
    forward_ = true;
    for (auto& source : sources_) source->SeekForward(from);
    Settle();
  }
  void SeekBack(std::string_view name) override {
    SeekAllBefore(std::string(name) + '\0');  // before the name that comes next
  }

  void Next() override {
    const std::string passed(name());
    if (!forward_) return Seek(passed + '\0');  // the first name behind it
    removed() ? PassRemoved() : Pass(passed);
    Settle();
  }
  void Previous() override {
    const std::string passed(name());
    if (forward_) return SeekAllBefore(passed);
    removed() ? PassRemoved() : Pass(passed);
    Settle();
  }

  bool Valid() const override { return current_ != nullptr; }
  std::string_view name() const override { return current_->name(); }
  std::string_view value() const override { return current_->value(); }
  bool removed() const override { return hidden_by_ != nullptr || current_->deleted(); }
  absl::Status status() const override { return status_; }

 private:
  void SeekAllBefore(const std::string& name) {
    forward_ = false;
    for (auto& source : sources_) source->SeekBefore(name);
    Settle();
  }

  void Move(Source& source) { forward_ ? source.Next() : source.Previous(); }

  void Pass(const std::string& name) {
    for (auto& source : sources_) {
      if (source->Valid() && source->name() == name) Move(*source);
    }
  }

  // Of the sources at the next name, the newest: its number; -1 at the end.
  int Nearest() const {
    int nearest = -1;
    for (int i = 0; i < static_cast<int>(sources_.size()); ++i) {
      if (!sources_[i]->Valid()) continue;
      const int order = nearest < 0 ? 0 : sources_[i]->name().compare(sources_[nearest]->name());
      if (nearest < 0 || order == 0 || (order < 0) == forward_) nearest = i;
    }
    return nearest;
  }

  // Everything under the range at once, not one by one.
  void Jump(Source& source, const DeltaLayer::Ranges::value_type& range) {
    const auto& [from, to] = range;
    if (forward_ && !to.to.empty()) return source.SeekForward(to.to);
    if (!forward_ && !from.empty()) return source.SeekBefore(from);
    source.Exhaust();
  }

  void PassRemoved() {
    if (hidden_by_ != nullptr) return Jump(*current_, *hidden_by_);
    MUTATE(kDeltaDeleteForgotten, Pass(std::string(name())), Move(*current_));
  }

  void Settle() {
    while (true) {
      current_ = nullptr;
      status_ = sources_[0]->status();
      if (!status_.ok()) return;
      const int at = Nearest();
      if (at < 0) return;
      current_ = sources_[at].get();
      hidden_by_ = HiddenBy(layers_, at, name());
      if (raw_ || !removed()) return;
      PassRemoved();
    }
  }

  const DeltaLayers& layers_;
  const bool raw_;
  std::vector<std::unique_ptr<Source>> sources_;
  bool forward_ = true;
  Source* current_ = nullptr;
  const DeltaLayer::Ranges::value_type* hidden_by_ = nullptr;  // the range over current_, if any
  absl::Status status_;
};

}  // namespace

const DeltaLayer::Ranges::value_type* HiddenBy(const DeltaLayers& layers, size_t below,
                                               std::string_view name) {
  for (size_t i = below; i < layers.size(); ++i) {
    const auto* range = layers[i]->RangeOver(name);
    if (range != nullptr) return range;
  }
  return nullptr;
}

absl::StatusOr<bool> TableView::Get(std::string_view name, std::string* value) const {
  for (size_t i = layers_.size(); i > 0; --i) {
    const DeltaLayer& layer = *layers_[i - 1];
    const auto point = layer.points().find(name);
    if (point != layer.points().end()) {
      if (!point->second.value.has_value()) {
        if (PLANTED_BUG(kDeltaDeleteForgotten)) continue;
        return false;
      }
      *value = *point->second.value;
      return true;
    }
    if (layer.RangeOver(name) != nullptr) return false;
  }
  if (main_ == nullptr || main_->runs.empty()) return false;
  return main_->Get(name, value);
}

std::unique_ptr<ElementCursor> TableView::NewCursor() const {
  return std::make_unique<TableCursor>(this, /*raw=*/false);
}

std::unique_ptr<ElementCursor> TableView::NewRawCursor() const {
  return std::make_unique<TableCursor>(this, /*raw=*/true);
}

}  // namespace paxosstore::storage::main_delta
