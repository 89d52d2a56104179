#include "core/replica/requests/waiter_index.h"

#include <algorithm>

#include "core/base/check.h"
#include "core/base/imports.h"
#include "core/model/sources.h"

namespace paxosstore {

void WaiterIndex::Add(uint64_t waiter, const std::vector<std::string>& sources) {
  for (const std::string& source : sources) {
    waiters_[source].insert(waiter);
    by_key_.emplace(HashOfName(model::KeyOfSource(source)), source);
    if (model::IsSourceOfGroup(source)) by_key_.emplace(kUnnamedRemovals, source);
  }
}

void WaiterIndex::Remove(uint64_t waiter, const std::vector<std::string>& sources) {
  for (const std::string& source : sources) {
    std::set<uint64_t>& waiters = waiters_[source];
    waiters.erase(waiter);
    if (!waiters.empty()) continue;
    waiters_.erase(source);
    by_key_.erase({HashOfName(model::KeyOfSource(source)), source});
    by_key_.erase({kUnnamedRemovals, source});
    with_items_.erase(source);
  }
  // Each source is under one or two hashes, and no table keeps a source without waiters.
  CHECK_LE(waiters_.size(), by_key_.size());
  CHECK_LE(by_key_.size(), waiters_.size() * 2);
  CHECK_LE(with_items_.size(), waiters_.size());
}

std::optional<uint64_t> WaiterIndex::Next(const std::string& source, uint64_t after) const {
  const auto found = waiters_.find(source);
  if (found == waiters_.end()) return std::nullopt;
  const auto next = found->second.upper_bound(after);
  return next == found->second.end() ? std::nullopt : std::optional(*next);
}

void WaiterIndex::OnChanged(const ChangedKeys& keys) {
  all_changed_ |= !keys.has_value();
  if (all_changed_) return;
  for (const uint64_t key : *keys) {
    const auto first = by_key_.lower_bound({key, {}});
    if (first != by_key_.end() && first->first == key) changed_.insert(key);
  }
}

void WaiterIndex::OnRead(const std::string& source, bool has_items) {
  if (has_items && waiters_.contains(source)) {
    with_items_.insert(source);
  } else {
    with_items_.erase(source);
  }
}

bool WaiterIndex::HasItems(const std::vector<std::string>& sources) const {
  return std::ranges::any_of(sources,
                             [this](const auto& one) { return with_items_.contains(one); });
}

std::set<std::string> WaiterIndex::TakeStale() {
  std::set<std::string> stale = with_items_;
  if (std::exchange(all_changed_, false)) {
    for (const auto& [source, waiters] : waiters_) stale.insert(source);
  }
  for (const uint64_t key : std::exchange(changed_, {})) {
    for (auto it = by_key_.lower_bound({key, {}}); it != by_key_.end() && it->first == key; ++it)
      stale.insert(it->second);
  }
  return stale;
}

}  // namespace paxosstore
