// What the engine answers.
#include <utility>

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "storage/bitcask/bitcask_engine.h"

namespace paxosstore::storage {

using bitcask::Element;
using bitcask::Object;

EntryId BitcaskEngine::Applied(std::string_view object) const {
  const Object* found = directory_->Find(object);
  return found == nullptr ? EntryId() : found->applied;
}

Object& BitcaskEngine::Existing(std::string_view name) const {
  Object* object = directory_->Find(name);
  CHECK(object != nullptr && (object->applied > EntryId() || !object->progress.empty()));
  return *object;
}

absl::StatusOr<bool> BitcaskEngine::Get(std::string_view object, std::string_view name,
                                        std::string* value) const {
  const Element* element = Existing(object).index->Find(name);
  if (element == nullptr || !element->state().live) return false;
  RETURN_IF_ERROR(reader_.Read(name, element->state(), value));
  return true;
}

std::unique_ptr<ElementView> BitcaskEngine::Snapshot(std::string_view object) const {
  const Object& existing = Existing(object);
  return std::make_unique<bitcask::Snapshot>(existing.index, existing.version, &reader_,
                                             loaded_.keeps_damaged);
}

EntryId BitcaskEngine::ChangesKnownSince(std::string_view object) const {
  const Object* found = directory_->Find(object);
  return found == nullptr ? EntryId() : found->known_since;
}

absl::StatusOr<StorageEngine::Changes> BitcaskEngine::ReadChanges(std::string_view name,
                                                                  EntryId since,
                                                                  std::string_view after,
                                                                  size_t bytes_max) const {
  const Object& object = Existing(name);
  const bool image = since == EntryId();
  if (!image && since < object.known_since) {
    return absl::FailedPreconditionError("deletions since entry " + ToString(since) +
                                         " are not known");
  }
  Changes piece;
  piece.version = object.applied;
  const bitcask::Version known = image ? 0 : object.VersionOf(since);
  size_t bytes = 0;
  const auto& names = object.index->names();
  for (auto at = after.empty() ? names.begin() : names.Behind(after); at != names.end(); ++at) {
    const Element::State& state = (*at)->state();
    if (image ? !state.live : state.version <= known) continue;
    if (!piece.changes.empty() && bytes >= bytes_max) return piece;
    StorageEngine::Change change{std::string((*at)->name()), std::nullopt};
    if (state.live) {
      RETURN_IF_ERROR(reader_.ReadFromDisk(change.name, state, &change.value.emplace()));
    }
    bytes += change.name.size() + (state.live ? change.value->size() : 0);
    piece.changes.push_back(std::move(change));
  }
  piece.finished = true;
  return piece;
}

std::string BitcaskEngine::ImportProgress(std::string_view object) const {
  const Object* found = directory_->Find(object);
  return found == nullptr ? std::string() : found->progress;
}

void BitcaskEngine::Visit(
    std::string_view after, size_t limit,
    absl::FunctionRef<void(std::string_view object, EntryId applied)> visit) const {
  const auto& objects = directory_->objects();
  auto at = after.empty() ? objects.begin() : objects.Behind(after);
  for (; at != objects.end() && limit > 0; ++at) {
    if (!(*at)->present()) continue;
    visit((*at)->name(), (*at)->applied);
    --limit;
  }
}

}  // namespace paxosstore::storage
