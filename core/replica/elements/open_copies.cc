#include "core/replica/elements/open_copies.h"

#include <algorithm>

namespace paxosstore {

bool OpenCopies::IsEmpty(const std::string& name) const {
  return core_->seam.engine->Applied(name) == EntryId();
}

bool OpenCopies::LacksWholeObject() const {
  return !waiting_empty_.empty() ||
         std::ranges::any_of(list_, [this](const Object& object) { return IsEmpty(object.name); });
}

std::vector<std::string> OpenCopies::FirstNames() const {
  std::vector<std::string> names;
  for (const Object& object : list_) names.push_back(object.name);
  auto queued = waiting_.begin();
  for (size_t i = 0; i < ShardStats::kNamesMax && queued != waiting_.end(); ++i, ++queued) {
    // An object stays in the queue even if it is deleted or rewritten meanwhile.
    const auto stored = core_->seam.store->SummaryOf(*queued);
    if (stored.has_value() && stored->elements == Value::Elements::kChanged &&
        core_->seam.engine->Applied(*queued) < stored->chosen)
      names.push_back(*queued);
  }
  std::ranges::sort(names);
  names.resize(std::min(names.size(), ShardStats::kNamesMax));
  return names;
}

}  // namespace paxosstore
