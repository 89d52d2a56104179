#include "core/replica/requests/change_watch.h"

#include <utility>
#include <vector>

namespace paxosstore {

void ChangeWatch::Await(const std::string& name, EntryId newer_than, Work work) {
  Turn turn(core_);
  const Object* object = objects_->Get(name);
  if (object == nullptr) return;
  if (object->log().chosen() > newer_than) return std::move(work)();
  const uint64_t number = ++last_number_;
  watches_[name].emplace(number, Watch{newer_than, std::move(work)});
  core_->seam.executor->After(kMost, core_->Guarded([this, name, number] { End(name, number); }));
}

void ChangeWatch::OnChosen(std::string_view object, EntryId version) {
  if (watches_.empty()) return;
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
