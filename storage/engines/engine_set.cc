#include "storage/engines/engine_set.h"

#include <algorithm>

namespace paxosstore::storage {

bool EngineSet::Holds(const StorageEngine& engine, std::string_view object) const {
  return engine.Applied(object) != EntryId() || !engine.ImportProgress(object).empty();
}

EngineKind EngineSet::KindOf(std::string_view object) const {
  const EngineKind home = ChooseEngine(rules_, otherwise_, object);
  if (Holds(engine(home), object)) return home;
  for (size_t i = 0; i < kKinds; ++i) {
    if (i != Index(home) && Holds(*engines_[i], object)) return static_cast<EngineKind>(i);
  }
  return home;
}

EntryId EngineSet::Applied(std::string_view object) const { return Of(object).Applied(object); }

absl::Status EngineSet::Apply(std::string_view object, EntryId entry, const ElementBatch& batch) {
  empty_ranges_.OnBatch(object, batch);
  return Of(object).Apply(object, entry, batch);
}

absl::Status EngineSet::Drop(std::string_view object) { return Of(object).Drop(object); }

absl::StatusOr<bool> EngineSet::Get(std::string_view object, std::string_view name,
                                    std::string* value) const {
  return Of(object).Get(object, name, value);
}

std::unique_ptr<ElementView> EngineSet::Snapshot(std::string_view object) const {
  return empty_ranges_.Wrap(object, Of(object).Snapshot(object));
}

absl::StatusOr<StorageEngine::Changes> EngineSet::ReadChanges(std::string_view object,
                                                              EntryId since, std::string_view after,
                                                              size_t bytes_max) const {
  return Of(object).ReadChanges(object, since, after, bytes_max);
}

EntryId EngineSet::ChangesKnownSince(std::string_view object) const {
  return Of(object).ChangesKnownSince(object);
}

absl::Status EngineSet::Import(std::string_view object, const ElementBatch& piece,
                               std::string_view progress) {
  empty_ranges_.OnBatch(object, piece);
  return Of(object).Import(object, piece, progress);
}

std::string EngineSet::ImportProgress(std::string_view object) const {
  return Of(object).ImportProgress(object);
}

void EngineSet::Visit(
    std::string_view after, size_t limit,
    absl::FunctionRef<void(std::string_view object, EntryId applied)> visit) const {
  // Each may give all of the first `limit`.
  std::vector<std::pair<std::string, EntryId>> objects;
  for (const auto& engine : engines_) {
    engine->Visit(after, limit, [&](std::string_view object, EntryId applied) {
      objects.emplace_back(object, applied);
    });
  }
  std::sort(objects.begin(), objects.end());
  if (objects.size() > limit) objects.resize(limit);
  for (const auto& [object, applied] : objects) visit(object, applied);
}

void EngineSet::Flush(Done durable) {
  struct Join {
    Done durable;
    size_t open = kKinds;
    absl::Status status;
  };
  auto join = std::make_shared<Join>();
  join->durable = std::move(durable);
  for (const auto& engine : engines_) {
    engine->Flush([join](absl::Status status) {
      join->status.Update(status);
      if (--join->open == 0) std::move(join->durable)(join->status);
    });
  }
}

EngineStats EngineSet::stats() const {
  EngineStats sum;
  for (const auto& engine : engines_) AddAll(kEngineCounters, engine->stats(), &sum);
  return sum;
}

}  // namespace paxosstore::storage
