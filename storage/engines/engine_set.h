// Offers several engines as one. Each object lives in one of them. The configuration chooses the
// engine of an object that has no elements yet. After that the object stays in its engine, even if
// the configuration changes, until it is dropped. A move between two engines would not be atomic.
#ifndef PAXOSSTORE_STORAGE_ENGINES_ENGINE_SET_H_
#define PAXOSSTORE_STORAGE_ENGINES_ENGINE_SET_H_

#include <array>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/elements/storage_engine.h"
#include "storage/engines/empty_ranges.h"
#include "storage/engines/engine_kind.h"

namespace paxosstore::storage {

class EngineSet final : public StorageEngine {
 public:
  // One engine of each kind, in the order of EngineKind.
  static constexpr size_t kKinds = 3;
  using Engines = std::array<std::unique_ptr<StorageEngine>, kKinds>;
  EngineSet(Engines engines, std::vector<EngineRule> rules, EngineKind otherwise)
      : engines_(std::move(engines)), rules_(std::move(rules)), otherwise_(otherwise) {}

  // For statistics and tools.
  const StorageEngine& engine(EngineKind kind) const { return *engines_[Index(kind)]; }
  StorageEngine& engine(EngineKind kind) { return *engines_[Index(kind)]; }
  // The engine that has the object, or would get it.
  EngineKind KindOf(std::string_view object) const;
  // Returns the number of entries, live or removed, that the cursors of snapshots have visited.
  uint64_t entries_visited() const { return empty_ranges_.entries_visited(); }

  EntryId Applied(std::string_view object) const override;
  [[nodiscard]] absl::Status Apply(std::string_view object, EntryId entry,
                                   const ElementBatch& batch) override;
  void Stage(const std::string& object, EntryId entry, ElementBatch& batch) override {
    Of(object).Stage(object, entry, batch);
  }
  [[nodiscard]] absl::Status Drop(std::string_view object) override;
  [[nodiscard]] absl::StatusOr<bool> Get(std::string_view object, std::string_view name,
                                         std::string* value) const override;
  std::unique_ptr<ElementView> Snapshot(std::string_view object) const override;
  [[nodiscard]] absl::StatusOr<Changes> ReadChanges(std::string_view object, EntryId since,
                                                    std::string_view after,
                                                    size_t bytes_max) const override;
  EntryId ChangesKnownSince(std::string_view object) const override;
  [[nodiscard]] absl::Status Import(std::string_view object, const ElementBatch& piece,
                                    std::string_view progress) override;
  std::string ImportProgress(std::string_view object) const override;
  void Visit(
      std::string_view after, size_t limit,
      absl::FunctionRef<void(std::string_view object, EntryId applied)> visit) const override;
  void Flush(Done durable) override;
  EngineStats stats() const override;

 private:
  static size_t Index(EngineKind kind) { return static_cast<size_t>(kind); }
  StorageEngine& Of(std::string_view object) const { return *engines_[Index(KindOf(object))]; }
  bool Holds(const StorageEngine& engine, std::string_view object) const;

  Engines engines_;
  const std::vector<EngineRule> rules_;
  const EngineKind otherwise_;
  mutable EmptyRanges empty_ranges_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENGINES_ENGINE_SET_H_
