// LogEntryStore: what it tells of its objects without reading the disk.
#include <utility>

#include "storage/entries/log_entry_store.h"

namespace paxosstore::storage {
namespace {

EntryStore::Summary Summarize(const Directory::Object& object) {
  const ObjectLogState state = object.state();
  const ValueRef& newest =
      state.accepted_value.present() ? state.accepted_value : state.chosen_value;
  return {object.name(),
          state.chosen,
          state.chosen_value.live_keys,
          state.pending(),
          state.chosen_value.elements,
          state.recovering,
          object.IsTombstone(),
          newest.live_keys,
          newest.expiry.keys};
}

}  // namespace

void LogEntryStore::VisitExpired(uint32_t by_s, size_t limit,
                                 absl::FunctionRef<void(std::string_view, uint32_t)> visit) const {
  directory_->VisitExpired(by_s, limit, visit);
}

void LogEntryStore::Visit(std::string_view after, size_t limit,
                          absl::FunctionRef<void(const Summary&)> visit) const {
  directory_->Visit(after, limit,
                    [&](const Directory::Object& object) { visit(Summarize(object)); });
}

void LogEntryStore::VisitByPlace(uint32_t from,
                                 absl::FunctionRef<bool(const Summary&)> visit) const {
  directory_->VisitByPlace(from, [&](const auto& object) { return visit(Summarize(object)); });
}

std::optional<EntryStore::Summary> LogEntryStore::SummaryOf(std::string_view name) const {
  const Directory::Object* object = std::as_const(*directory_).Find(name);
  return object == nullptr ? std::nullopt : std::optional(Summarize(*object));
}

}  // namespace paxosstore::storage
