#include "core/elements/double_buffered_engine.h"

#include <set>
#include <vector>

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

constexpr std::string_view kAlternateMarker = "{alternate}";
// A listing excludes the name at which it starts, and the bare marker is the alternate of the empty
// name. So the search for alternates starts at this slightly smaller name.
constexpr std::string_view kBeforeAlternates = "{alternate|\xff";
constexpr auto kNamesPerPage = THRESHOLD(kEngineNames, size_t{64});

// Visits the names in `engine` after `after`, in ascending order, until `visit` returns false.
void VisitNamesWhile(const StorageEngine& engine, std::string after,
                     absl::FunctionRef<bool(const std::string&)> visit) {
  while (true) {
    std::vector<std::string> page;
    engine.Visit(after, kNamesPerPage,
                 [&page](std::string_view name, EntryId) { page.emplace_back(name); });
    for (const std::string& name : page) {
      if (!visit(name)) return;
    }
    if (page.size() < kNamesPerPage) return;
    after = page.back();
  }
}

}  // namespace

std::string AlternateNameOf(std::string_view object) {
  return std::string(kAlternateMarker).append(object);
}

std::string_view ObjectStoredAs(std::string_view name) {
  return name.starts_with(kAlternateMarker) ? name.substr(kAlternateMarker.size()) : name;
}

DoubleBufferedEngine::DoubleBufferedEngine(StorageEngine* base) : base_(base) {
  VisitNamesWhile(*base_, std::string(kBeforeAlternates), [this](const std::string& name) {
    if (!name.starts_with(kAlternateMarker)) return name < kAlternateMarker;
    alternates_.emplace(ObjectStoredAs(name), name);
    return true;
  });
}

// The result is not cached, because an engine drops a copy by itself if it finds damage. If
// neither copy is complete, the front copy is the one that is being imported.
std::string_view DoubleBufferedEngine::Front(std::string_view object) const {
  const auto alternate = alternates_.find(object);
  if (alternate == alternates_.end()) return object;
  const EntryId own = base_->Applied(object), other = base_->Applied(alternate->second);
  const bool is_alternate =
      own != other ? other > own : !base_->ImportProgress(alternate->second).empty();
  return is_alternate ? alternate->second : object;
}

std::string_view DoubleBufferedEngine::Back(std::string_view object) const {
  return Front(object) == object ? alternates_.find(object)->second : object;
}

std::string_view DoubleBufferedEngine::ImportTarget(std::string_view object) const {
  if (!alternates_.contains(object)) return object;
  return Applied(object) == EntryId() ? Front(object) : Back(object);
}

absl::Status DoubleBufferedEngine::Import(std::string_view object, const ElementBatch& piece,
                                          std::string_view progress) {
  CHECK(!HasOutdatedCopy(object));
  if (Applied(object) != EntryId()) alternates_.emplace(object, AlternateNameOf(object));
  return base_->Import(ImportTarget(object), piece, progress);
}

std::string DoubleBufferedEngine::ImportProgress(std::string_view object) const {
  return base_->ImportProgress(ImportTarget(object));
}

absl::Status DoubleBufferedEngine::FinishImport(std::string_view object, EntryId entry,
                                                const ElementBatch& batch) {
  CHECK_GT(entry, Applied(object));
  return base_->Apply(ImportTarget(object), entry, batch);
}

absl::Status DoubleBufferedEngine::CancelImport(std::string_view object) {
  const bool imports = alternates_.contains(object) && !base_->ImportProgress(Back(object)).empty();
  return imports ? DropBack(object) : absl::OkStatus();
}

bool DoubleBufferedEngine::HasOutdatedCopy(std::string_view object) const {
  return alternates_.contains(object) && base_->Applied(Back(object)) != EntryId();
}

absl::Status DoubleBufferedEngine::DropOutdatedCopy(std::string_view object) {
  return HasOutdatedCopy(object) ? DropBack(object) : absl::OkStatus();
}

absl::Status DoubleBufferedEngine::DropBack(std::string_view object) {
  const std::string_view back = Back(object);
  RETURN_IF_ERROR(base_->Drop(back));
  if (back != object) alternates_.erase(alternates_.find(object));
  return absl::OkStatus();
}

absl::Status DoubleBufferedEngine::Drop(std::string_view object) {
  if (const auto alternate = alternates_.find(object); alternate != alternates_.end()) {
    RETURN_IF_ERROR(base_->Drop(alternate->second));
    alternates_.erase(alternate);
  }
  return base_->Drop(object);
}

void DoubleBufferedEngine::Visit(
    std::string_view after, size_t limit,
    absl::FunctionRef<void(std::string_view object, EntryId applied)> visit) const {
  if (alternates_.empty()) return base_->Visit(after, limit, visit);
  std::set<std::string> objects;
  VisitNamesWhile(*base_, std::string(after), [&](const std::string& name) {
    if (!name.starts_with(kAlternateMarker)) objects.insert(name);
    return objects.size() < limit;
  });
  auto alternate = after.empty() ? alternates_.begin() : alternates_.upper_bound(after);
  for (size_t added = 0; alternate != alternates_.end() && added < limit; ++alternate) {
    if (Front(alternate->first) != alternate->second) continue;
    objects.insert(alternate->first);
    ++added;
  }
  for (auto object = objects.begin(); object != objects.end() && limit > 0; ++object, --limit)
    visit(*object, Applied(*object));
}

}  // namespace paxosstore
