#include "core/replica/requests/change_watch.h"

#include <utility>
#include <vector>

#include "core/base/threshold.h"

namespace paxosstore {
namespace {

constexpr auto kKeysInHistoryMax = THRESHOLD(kRememberedKeyChanges, size_t{1024});

}  // namespace

void ChangeWatch::Await(const std::string& name, EntryId newer_than, Work work) {
  Turn turn(core_);
  const Object* object = objects_->Get(name);
  if (object == nullptr) return;
  KeepHistory(name, object->log().chosen());
  if (object->log().chosen() > newer_than) return std::move(work)();
  const uint64_t number = ++last_number_;
  watches_[name].emplace(number, Watch{newer_than, std::move(work)});
  core_->seam.executor->After(kMost, core_->Guarded([this, name, number] { End(name, number); }));
}

// A history outlasts its long poll, so that it covers the time until the node's next poll.
void ChangeWatch::KeepHistory(const std::string& object, EntryId version) {
  const auto [found, is_new] = histories_.try_emplace(object);
  History& history = found->second;
  if (is_new) history.after = history.upto = version;
  Executor& executor = *core_->seam.executor;
  executor.Cancel(history.expiry);
  history.expiry =
      executor.After(kMost * 2, core_->Guarded([this, object] { histories_.erase(object); }));
}

ChangedKeys ChangeWatch::KeysBetween(std::string_view object, EntryId after, EntryId upto) const {
  const auto found = histories_.find(object);
  if (found == histories_.end()) return std::nullopt;
  const History& history = found->second;
  if (after < history.after || upto <= after || upto > history.upto) return std::nullopt;
  std::vector<uint64_t> keys;
  for (auto it = history.keys.rbegin(); it != history.keys.rend() && it->first > after; ++it) {
    if (it->first <= upto) keys.push_back(it->second);
  }
  return keys;
}

void ChangeWatch::OnChosen(std::string_view object, EntryId version, const ChangedKeys& keys) {
  if (!IsWatched(object)) return;
  History& history = histories_.find(object)->second;
  if (keys.has_value() && version.value() == history.upto.value() + 1) {
    for (const uint64_t key : *keys) history.keys.emplace_back(version, key);
  } else {
    history.after = version;
    history.keys.clear();
  }
  history.upto = version;
  for (; history.keys.size() > kKeysInHistoryMax; history.keys.pop_front())
    history.after = history.keys.front().first;

  const auto found = watches_.find(object);
  if (found == watches_.end()) return;
  std::vector<uint64_t> ended;
  for (const auto& [number, watch] : found->second) {
    if (version > watch.newer_than) ended.push_back(number);
  }
  // The work is posted, because an entry may be chosen in the middle of a protocol step.
  for (const uint64_t number : ended) {
    core_->seam.executor->Post(
        core_->Guarded([this, name = found->first, number] { End(name, number); }));
  }
}

void ChangeWatch::End(const std::string& object, uint64_t number) {
  const auto found = watches_.find(object);
  if (found == watches_.end()) return;
  auto watch = found->second.extract(number);
  if (found->second.empty()) watches_.erase(found);
  if (!watch.empty()) std::move(watch.mapped().work)();
}

}  // namespace paxosstore
