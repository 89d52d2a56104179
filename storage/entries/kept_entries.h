// The earlier chosen entries of one object that are still kept, with their places, ascending. With
// log-and-object, the object's engine may still have to apply them. A running store keeps few.
// Releases are not logged, so replay keeps all that the log still has: up to millions.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_KEPT_ENTRIES_H_
#define PAXOSSTORE_STORAGE_ENTRIES_KEPT_ENTRIES_H_

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/ids.h"
#include "storage/log/format.h"

namespace paxosstore::storage {

struct KeptEntry {
  EntryId entry;
  Location at;
};

class KeptEntries {
 public:
  const std::vector<KeptEntry>& list() const { return list_; }
  bool empty() const { return list_.empty(); }

  // nullptr if the entry is not kept. Valid until the next change.
  const Location* Find(EntryId entry) const {
    const auto at = std::lower_bound(list_.begin(), list_.end(), entry, IsBefore);
    return at != list_.end() && at->entry == entry ? &at->at : nullptr;
  }
  // Returns its earlier place, if the entry was kept already.
  std::optional<Location> Put(const KeptEntry& kept) {
    const auto at = std::lower_bound(list_.begin(), list_.end(), kept.entry, IsBefore);
    if (at != list_.end() && at->entry == kept.entry) return std::exchange(at->at, kept.at);
    list_.insert(at, kept);
    return std::nullopt;
  }
  // Removes the entries for which `gone(kept)` is true, and calls `tell` for each of them.
  template <typename Gone, typename Tell>
  void RemoveIf(Gone gone, Tell tell) {
    const auto removed = std::remove_if(list_.begin(), list_.end(), [&](const KeptEntry& kept) {
      const bool goes = gone(kept);
      if (goes) tell(kept);
      return goes;
    });
    list_.erase(removed, list_.end());
  }

 private:
  static bool IsBefore(const KeptEntry& kept, EntryId entry) { return kept.entry < entry; }

  std::vector<KeptEntry> list_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_KEPT_ENTRIES_H_
