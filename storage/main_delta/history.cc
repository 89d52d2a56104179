#include "storage/main_delta/history.h"

#include <algorithm>

#include "core/base/threshold.h"

namespace paxosstore::storage::main_delta {
namespace {

constexpr uint64_t kNameOverhead = 32;

}  // namespace

void History::Reset(EntryId since) {
  since_ = since;
  names_.clear();
  bytes_ = 0;
}

// Which elements a range has deleted is known only while what it hid is there: the merge ends that.
void History::Remember(const DeltaLayers& layers, EntryId entry, uint64_t bytes_max) {
  if (entry <= since_) return;
  for (const auto& layer : layers) {
    if (!layer->ranges().empty()) return Reset(entry);
    for (const auto& [name, change] : layer->points()) {
      if (change.entry <= since_) continue;
      EntryId& newest = names_[name];
      if (newest == EntryId()) bytes_ += kNameOverhead + name.size();
      newest = std::max(newest, change.entry);
      if (CROSSES(kHistoryBytes, bytes_ > bytes_max)) return Reset(entry);
    }
  }
}

}  // namespace paxosstore::storage::main_delta
