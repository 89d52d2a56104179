// Read access to one object's data in the storage engine.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_ENGINE_ELEMENTS_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_ENGINE_ELEMENTS_H_

#include <memory>
#include <string>
#include <string_view>

#include "core/elements/storage_engine.h"

namespace paxosstore {

// A read-only view of one object's elements (hash fields, table rows and so on) in the storage
// engine. An ElementOverlay adds uncommitted changes on top of it.
class EngineElements final : public ElementView {
 public:
  // `engine` and the string behind `object` must outlive this view.
  EngineElements(const StorageEngine* engine, std::string_view object)
      : engine_(engine), object_(object) {}

  [[nodiscard]] absl::StatusOr<bool> Get(std::string_view name, std::string* value) const override {
    return engine_->Get(object_, name, value);
  }
  // Returns a cursor over a snapshot of the object's data in the storage engine. The cursor is
  // valid until Forget is called.
  std::unique_ptr<ElementCursor> NewCursor() const override {
    if (snapshot_ == nullptr) snapshot_ = engine_->Snapshot(object_);
    return snapshot_->NewCursor();
  }
  // Releases the snapshot that the cursors use. Call this before the engine changes, and when the
  // current reads are done: a snapshot prevents the engine from freeing old data.
  void Forget() { snapshot_.reset(); }

 private:
  const StorageEngine* engine_;
  std::string_view object_;
  mutable std::unique_ptr<ElementView> snapshot_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_ENGINE_ELEMENTS_H_
