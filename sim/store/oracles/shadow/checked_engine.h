// Oracle "an engine returns what it was given": a StorageEngine that forwards every call to a real
// one, and compares the answer with the shadow, a simple model of the engine (engine_shadow.h). So
// a wrong answer is a failure at once, even if the other replicas would repair it or no client
// would see it.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_CHECKED_ENGINE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_CHECKED_ENGINE_H_

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "core/elements/storage_engine.h"
#include "sim/store/oracles/shadow/checked_view.h"
#include "sim/store/oracles/shadow/engine_shadow.h"
#include "sim/store/oracles/shadow/shadow_context.h"

namespace paxosstore::sim {

class CheckedEngine final : public StorageEngine {
 public:
  // Callbacks that run after each successful Apply and before each Drop. Either may be empty.
  struct Hooks {
    std::function<void(std::string_view object, const ElementBatch& batch)> after_apply;
    std::function<void(std::string_view object)> before_drop;
  };

  // Wraps `engine`, which must have just been opened. Checks against the model `shadow`, without
  // reading the disk, that a crash could have left each object as it is now. All pointers must
  // outlive this object and its snapshots.
  CheckedEngine(StorageEngine* engine, EngineShadow* shadow, const ShadowContext* context,
                Hooks hooks = {});

  EntryId Applied(std::string_view object) const override;
  [[nodiscard]] absl::Status Apply(std::string_view object, EntryId entry,
                                   const ElementBatch& batch) override;
  void Stage(const std::string& object, EntryId entry, ElementBatch& batch) override {
    engine_->Stage(object, entry, batch);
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
  EngineStats stats() const override { return engine_->stats(); }

 private:
  // Returns the engine's applied entry and import progress for the object, and fails if the model
  // `shadow_` expects others. If the engine has dropped the object because of disk damage, the
  // model drops it too.
  EngineShadow::Label CheckLabel(std::string_view object) const;
  ExpectedElements Expected(std::string_view object) const;
  void CheckChanges(const ExpectedElements& expected, EntryId since, std::string_view after,
                    const Changes& piece) const;

  StorageEngine* const engine_;
  EngineShadow* const shadow_;
  const ShadowContext* const context_;
  const Hooks hooks_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_CHECKED_ENGINE_H_
