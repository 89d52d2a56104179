#include "core/replica/rows/active_rows.h"

#include "core/base/check.h"
#include "core/base/threshold.h"

namespace paxosstore {

namespace {

constexpr auto kUnusedRowsKept = THRESHOLD(kUnusedRows, size_t{4096});

}  // namespace

ActiveRow* ActiveRows::Find(std::string_view name) const {
  if (by_name_.empty()) return nullptr;
  const auto found = by_name_.find(absl::string_view(name.data(), name.size()));
  return found == by_name_.end() ? nullptr : &*found;
}

ActiveRow& ActiveRows::FindOrAdd(std::string_view name, const Group& group) {
  if (by_name_.size() * 2 > buckets_.size()) {
    std::vector<Table::bucket_type> more(buckets_.size() * 2);
    by_name_.rehash(Table::bucket_traits(more.data(), more.size()));
    buckets_.swap(more);
  }
  Table::insert_commit_data place;
  const auto [found, is_new] =
      by_name_.insert_check(absl::string_view(name.data(), name.size()), place);
  if (!is_new) return *found;
  if (unused_.empty()) unused_.push_back(&rows_.emplace_back());
  ActiveRow& row = *unused_.back();
  unused_.pop_back();
  row.name = name;
  row.handle = {};
  row.wait.is_over = false;
  row.group = &group;
  by_name_.insert_commit(row, place);
  return row;
}

void ActiveRows::Remove(ActiveRow& row) {
  CHECK(row.queued.empty() && row.started.ops.empty());
  by_name_.erase(by_name_.iterator_to(row));
  row.stage = ActiveRow::Stage::kUnused;
  if (!row.load.value.empty()) std::string().swap(row.load.value);
  unused_.push_back(&row);
}

void ActiveRows::ReleaseMemory() {
  if (!empty() || unused_.size() <= kUnusedRowsKept) return;
  unused_.clear();
  rows_.clear();
}

}  // namespace paxosstore
