// Keeps the cost of scans independent of past removals, for all engines.
//
// Every engine keeps an entry for a removed element until a merge drops it, which can take long.
// This class remembers the runs of such entries that scans have passed, so that later scans skip
// them (core/elements/removed_run.h). It is only a cache in memory: after a start, or when it has
// outgrown its limit, the next scan passes each run once more.
#ifndef PAXOSSTORE_STORAGE_ENGINES_EMPTY_RANGES_H_
#define PAXOSSTORE_STORAGE_ENGINES_EMPTY_RANGES_H_

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "core/elements/element_batch.h"
#include "core/elements/element_view.h"
#include "core/elements/name_ranges.h"

namespace paxosstore::storage {

class EmptyRanges {
 public:
  // Returns a view of the same elements whose cursors use and extend the object's ranges.
  // `snapshot` must show the current elements of `object`. The result must not outlive this.
  std::unique_ptr<ElementView> Wrap(std::string_view object, std::unique_ptr<ElementView> snapshot);
  // Must be called for every batch that changes the elements of `object`.
  void OnBatch(std::string_view object, const ElementBatch& batch);

  // Returns the number of entries, live or removed, that all cursors have visited.
  uint64_t entries_visited() const { return entries_visited_; }

 private:
  class View;
  // The ranges stay when their object is cleared or dropped: an engine may still hold the removed
  // entries when the object gets new elements.
  struct Known {
    std::shared_ptr<NameRanges> ranges;  // shared with the views of the current elements
    uint64_t bytes = 0;                  // its part of bytes_
  };
  using Objects = std::map<std::string, Known, std::less<>>;

  // Updates bytes_, and erases what is not needed or does not fit.
  void Reweigh(Objects::iterator object);

  Objects objects_;
  uint64_t bytes_ = 0;
  uint64_t entries_visited_ = 0;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENGINES_EMPTY_RANGES_H_
