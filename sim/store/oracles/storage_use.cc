// The part of the oracle "budgets kept" (sim/store/oracles/budgets.h) that asks the stores of a
// replica what they hold, each time that it learns an entry.
//
// 1. The changes that an engine keeps only in memory stay in proportion to `backlog_bytes_max`.
// 2. On a nearly full disk the replica stores at once which entry is chosen, so that the log can
//    free the value before that entry.
#include <algorithm>
#include <string>

#include "core/elements/element_batch.h"
#include "sim/store/oracles/budgets.h"
#include "sim/store/oracles/monitors.h"
#include "sim/store/shards/fault_free.h"

namespace paxosstore::sim {
namespace {

// An engine may exceed the backlog limit by this factor and this slack. It counts more bytes for a
// change than the backlog does, and one batch may be large.
constexpr uint64_t kUnflushedFactor = 4, kUnflushedSlackBytes = 16 << 10;

// Returns about how many bytes of memory a storage engine needs for the changes of one log entry.
// An engine applies an entry as a whole, and may store the object's name with each element.
uint64_t BytesInEngine(std::string_view object, const Value& value) {
  constexpr uint64_t kOverheadPerElement = 64;
  const absl::StatusOr<ElementBatch> batch = DecodeElementBatch(value.effects);
  const uint64_t elements = batch.ok() ? batch->ops.size() : 0;
  return value.effects.size() + elements * (object.size() + kOverheadPerElement);
}

class StorageUseMonitor final : public Monitor {
 public:
  explicit StorageUseMonitor(World* world) : world_(*world), options_(world->options()) {}

  void OnChosen(NodeId node, std::string_view object, EntryId entry, const Value& value) override {
    const bool is_nearly_full = options_.disk.free_bytes < options_.store.free_bytes_min * 2;
    const bool limits_engine = value.elements != Value::Elements::kNone &&
                               options_.shard.backlog_bytes_max < ShardOptions().backlog_bytes_max;
    if ((!is_nearly_full && !limits_engine) || value.skips() || options_.initial_members > 0)
      return;
    if (!WasNeverDisturbed(world_)) return;
    if (limits_engine) largest_entry_ = std::max(largest_entry_, BytesInEngine(object, value));
    world_.AfterEvent([=, this, name = std::string(object)] {
      // Rule 1 does not apply on a nearly full disk. A replica does not wait for its engines there,
      // because they may need further deletions before they can flush.
      is_nearly_full ? CheckMarked(node, name, entry) : CheckEngine(node, name);
    });
  }

 private:
  void CheckMarked(NodeId node, const std::string& object, EntryId entry) {
    const auto stored = world_.HostOf(node, object).entries().SummaryOf(object);
    if (!stored.has_value() || stored->chosen >= entry) return;
    world_.judge().Fail(kBudgetsName,
                        "n" + ToString(node) +
                            " has a nearly full disk, but has not stored that entry " +
                            ToString(entry) + " of " + object + " is chosen");
  }

  void CheckEngine(NodeId node, const std::string& object) {
    const uint64_t unflushed = world_.HostOf(node, object).engine().stats().unflushed_bytes;
    const uint64_t limit = options_.shard.backlog_bytes_max;
    if (unflushed <= limit * kUnflushedFactor + std::max(kUnflushedSlackBytes, largest_entry_))
      return;
    world_.judge().Fail(kBudgetsName,
                        "the engines of n" + ToString(node) + " keep " + std::to_string(unflushed) +
                            " bytes only in memory, and the limit is " + std::to_string(limit));
  }

  World& world_;
  uint64_t largest_entry_ = 0;  // The maximum of BytesInEngine over all chosen entries.
  const WorldOptions& options_;
};

}  // namespace

std::unique_ptr<Monitor> MakeStorageUseMonitor(World* world) {
  return std::make_unique<StorageUseMonitor>(world);
}

}  // namespace paxosstore::sim
