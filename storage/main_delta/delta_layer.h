// A part of one object's delta, in memory. It lies over the object's main part and over older
// layers of the delta.
//
// An object changes a layer only while nobody else holds it. When a snapshot or a merge holds the
// layer, it does not change any more, and the object begins a new layer on top.
//
// Invariants: ranges do not touch each other. A point overrides the range over it. A deleted
// element keeps its point, so that ReadChanges still knows the deletion.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_DELTA_LAYER_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_DELTA_LAYER_H_

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/btree_map.h"
#include "core/base/ids.h"
#include "core/elements/element_batch.h"

namespace paxosstore::storage::main_delta {

class DeltaLayer {
 public:
  struct Change {
    std::optional<std::string> value;  // empty: deleted
    EntryId entry;                     // the last entry that changed it; 0: an import
  };
  // Hides everything below this layer from the key up to here (empty: to the end).
  struct Range {
    std::string to;
    EntryId entry;
  };
  using Points = absl::btree_map<std::string, Change, std::less<>>;
  using Ranges = absl::btree_map<std::string, Range, std::less<>>;

  void Apply(EntryId entry, const ElementBatch& batch);
  void ApplyOp(EntryId entry, const ElementOp& op);
  // Adds the changes of `newer`, which are later than those of this layer.
  void Absorb(const DeltaLayer& newer);

  const Points& points() const { return points_; }
  const Ranges& ranges() const { return ranges_; }
  // The range that hides `name` in what is below this layer; null if there is none.
  const Ranges::value_type* RangeOver(std::string_view name) const;
  // Whether it may change anything with from <= name < to (empty: to the end).
  bool Touches(std::string_view from, std::string_view to) const;

  // A batch that makes the same changes.
  ElementBatch AsBatch() const;
  uint64_t bytes() const { return bytes_; }
  bool empty() const { return points_.empty() && ranges_.empty(); }

 private:
  void Put(std::string_view name, std::optional<std::string> value, EntryId entry);
  void DeleteRange(std::string_view from, std::string_view to, EntryId entry);
  void AddRange(std::string from, std::string to, EntryId entry);

  Points points_;
  Ranges ranges_;
  uint64_t bytes_ = 0;
};
// Oldest first. Each layer lies on top of the layers before it.
using DeltaLayers = std::vector<std::shared_ptr<const DeltaLayer>>;

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_DELTA_LAYER_H_
