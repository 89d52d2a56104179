// Lets a replica import a new copy of an object beside the complete copy that it has. The old copy
// may be the only one that is left if the donor's disk is lost, so it has to stay until the new one
// is complete and durable.
//
// The underlying engine stores an object under its own name, under its *alternate name*, or under
// both. The copy with the higher applied entry is the *front copy*, which all reads and writes use.
// The other one, the *back copy*, is an import in progress or is outdated. So the write that ends
// an import also swaps the two, atomically and without moving any data.
#ifndef PAXOSSTORE_CORE_ELEMENTS_DOUBLE_BUFFERED_ENGINE_H_
#define PAXOSSTORE_CORE_ELEMENTS_DOUBLE_BUFFERED_ENGINE_H_

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "core/elements/storage_engine.h"

namespace paxosstore {

// The first data format in which an engine may store an object under its alternate name.
inline constexpr uint32_t kDataFormatOfAlternateNames = 15;

// Returns the alternate name of `object`. No object has such a name of its own.
std::string AlternateNameOf(std::string_view object);
// Returns the object that an underlying engine stores under `name`, as a view into `name`.
std::string_view ObjectStoredAs(std::string_view name);

class DoubleBufferedEngine final : public StorageEngine {
 public:
  // `base` must be open, and must outlive this. Its hooks still report the names that it stores.
  explicit DoubleBufferedEngine(StorageEngine* base);

  // Unlike in other engines, the object may have an applied entry. The piece then goes into the
  // back copy. REQUIRES: !HasOutdatedCopy(object).
  [[nodiscard]] absl::Status Import(std::string_view object, const ElementBatch& piece,
                                    std::string_view progress) override;
  std::string ImportProgress(std::string_view object) const override;
  // Applies the last batch of an import, whose result becomes the front copy as of `entry`.
  // REQUIRES: an import is in progress, and entry > Applied(object).
  [[nodiscard]] absl::Status FinishImport(std::string_view object, EntryId entry,
                                          const ElementBatch& batch);
  // Drops the back copy if it is an unfinished import.
  [[nodiscard]] absl::Status CancelImport(std::string_view object);

  // Returns whether the back copy is complete, which means that an import has replaced it.
  bool HasOutdatedCopy(std::string_view object) const;
  // Drops such a copy, if there is one. REQUIRES: the import that has replaced it is durable.
  [[nodiscard]] absl::Status DropOutdatedCopy(std::string_view object);
  // Drops both copies.
  [[nodiscard]] absl::Status Drop(std::string_view object) override;

  EntryId Applied(std::string_view object) const override { return base_->Applied(Front(object)); }
  [[nodiscard]] absl::Status Apply(std::string_view object, EntryId entry,
                                   const ElementBatch& batch) override {
    return base_->Apply(Front(object), entry, batch);
  }
  void Stage(const std::string& object, EntryId entry, ElementBatch& batch) override {
    base_->Stage(std::string(Front(object)), entry, batch);
  }
  [[nodiscard]] absl::StatusOr<bool> Get(std::string_view object, std::string_view name,
                                         std::string* value) const override {
    return base_->Get(Front(object), name, value);
  }
  std::unique_ptr<ElementView> Snapshot(std::string_view object) const override {
    return base_->Snapshot(Front(object));
  }
  [[nodiscard]] absl::StatusOr<Changes> ReadChanges(std::string_view object, EntryId since,
                                                    std::string_view after,
                                                    size_t bytes_max) const override {
    return base_->ReadChanges(Front(object), since, after, bytes_max);
  }
  EntryId ChangesKnownSince(std::string_view object) const override {
    return base_->ChangesKnownSince(Front(object));
  }
  void Visit(
      std::string_view after, size_t limit,
      absl::FunctionRef<void(std::string_view object, EntryId applied)> visit) const override;
  void Flush(Done durable) override { base_->Flush(std::move(durable)); }
  EngineStats stats() const override { return base_->stats(); }

 private:
  // These functions return names in `base_`. Back requires that the object is in `alternates_`.
  std::string_view Front(std::string_view object) const;
  std::string_view Back(std::string_view object) const;
  std::string_view ImportTarget(std::string_view object) const;
  absl::Status DropBack(std::string_view object);

  StorageEngine* const base_;
  // Maps each object that may have data under its alternate name to that name.
  std::map<std::string, std::string, std::less<>> alternates_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_ELEMENTS_DOUBLE_BUFFERED_ENGINE_H_
