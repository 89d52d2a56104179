#include "storage/main_delta/changes.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/status_macros.h"
#include "storage/main_delta/source.h"

namespace paxosstore::storage::main_delta {
namespace {

using Changes = StorageEngine::Changes;

// A candidate for the next name; the smallest wins.
void Offer(std::optional<std::string>& next, std::string_view name) {
  if (!next.has_value() || name < *next) next = std::string(name);
}

// Finds the names that changed after an entry, one after the other.
class ChangedNames {
 public:
  ChangedNames(const TableView& view, const History& history, EntryId since, std::string_view after)
      : view_(view), history_(history), since_(since) {
    for (const auto& layer : view.layers()) points_.push_back(layer->points().upper_bound(after));
    if (view.main() != nullptr) main_ = NewMainSource(view.main().get());
  }

  // The first that is greater than `after`, which must not go back from call to call.
  absl::StatusOr<std::optional<std::string>> Behind(std::string_view after) {
    std::optional<std::string> next;
    for (size_t i = 0; i < view_.layers().size(); ++i) OfLayer(i, after, next);
    for (auto at = history_.names().upper_bound(after); at != history_.names().end(); ++at) {
      if (at->second <= since_) continue;
      Offer(next, at->first);
      break;
    }
    for (const auto& layer : view_.layers()) {
      RETURN_IF_ERROR(OfRanges(layer->ranges(), after, next));
    }
    return next;
  }

 private:
  bool HiddenSince(size_t above, std::string_view name) const {
    for (size_t i = above; i < view_.layers().size(); ++i) {
      const auto* range = view_.layers()[i]->RangeOver(name);
      if (range != nullptr && range->second.entry > since_) return true;
    }
    return false;
  }

  void OfLayer(size_t i, std::string_view after, std::optional<std::string>& next) {
    for (auto& at = points_[i]; at != view_.layers()[i]->points().end(); ++at) {
      if (next.has_value() && at->first >= *next) return;
      if (at->first <= after) continue;
      if (at->second.entry > since_ || HiddenSince(i + 1, at->first)) return Offer(next, at->first);
    }
  }

  // What was deleted by range is named by the main part only.
  absl::Status OfRanges(const DeltaLayer::Ranges& ranges, std::string_view after,
                        std::optional<std::string>& next) {
    if (main_ == nullptr) return absl::OkStatus();
    for (const auto& [from, range] : ranges) {
      const bool passed = !range.to.empty() && range.to <= after;
      if (range.entry <= since_ || passed) continue;
      if (next.has_value() && from >= *next) return absl::OkStatus();
      const std::string behind = std::string(after) + '\0';
      main_->SeekForward(from > after ? std::string_view(from) : behind);
      RETURN_IF_ERROR(main_->status());
      if (!main_->Valid()) return absl::OkStatus();
      if (range.to.empty() || main_->name() < range.to) Offer(next, main_->name());
    }
    return absl::OkStatus();
  }

  const TableView& view_;
  const History& history_;
  const EntryId since_;
  std::unique_ptr<Source> main_;
  std::vector<DeltaLayer::Points::const_iterator> points_;  // by layer: all before are passed
};

}  // namespace

absl::StatusOr<Changes> ReadImage(const TableView& view, std::string_view after, size_t bytes_max) {
  Changes result;
  const std::unique_ptr<ElementCursor> cursor = view.NewCursor();
  cursor->Seek(after);
  if (cursor->Valid() && cursor->name() == after) cursor->Next();
  for (size_t bytes = 0; cursor->Valid(); cursor->Next()) {
    if (!result.changes.empty() && bytes >= bytes_max) return result;
    bytes += cursor->name().size() + cursor->value().size();
    result.changes.push_back({std::string(cursor->name()), std::string(cursor->value())});
  }
  RETURN_IF_ERROR(cursor->status());
  result.finished = true;
  return result;
}

absl::StatusOr<Changes> ReadChangesSince(const TableView& view, const History& history,
                                         EntryId since, std::string_view after, size_t bytes_max) {
  Changes result;
  ChangedNames names(view, history, since, after);
  std::string last(after);
  for (size_t bytes = 0; result.changes.empty() || bytes < bytes_max;) {
    ASSIGN_OR_RETURN(std::optional<std::string> name, names.Behind(last));
    if (!name.has_value()) {
      result.finished = true;
      return result;
    }
    std::string value;
    ASSIGN_OR_RETURN(const bool found, view.Get(*name, &value));
    bytes += name->size() + value.size();
    last = *name;
    result.changes.push_back(
        {*std::move(name), found ? std::optional<std::string>(std::move(value)) : std::nullopt});
  }
  return result;
}

bool HidesChanges(EntryId applied, EntryId entry, const ElementBatch& batch) {
  return applied == EntryId() || (batch.clear && entry != applied.Next());
}

}  // namespace paxosstore::storage::main_delta
