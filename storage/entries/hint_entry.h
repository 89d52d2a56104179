// The part of a hint about one object: its state after the segment, if the segment changes it, and
// the effect of the segment on the earlier entries that are kept.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_HINT_ENTRY_H_
#define PAXOSSTORE_STORAGE_ENTRIES_HINT_ENTRY_H_

#include <optional>
#include <string>
#include <vector>

#include "core/base/codec.h"
#include "storage/entries/directory.h"
#include "storage/log/entry_codec.h"

namespace paxosstore::storage {

struct HintEntry {
  StateRecord state;  // names its values by place; views into the decoded bytes
  Location newest;    // segment 0: only `kept` is set
  // Drops everything that was kept before the segment, and the newest entry too.
  bool dropped_earlier = false;
  std::vector<KeptEntry> kept;
};

// `directory` is the result of replaying only this segment, or has the same state for `object`.
void EncodeHintEntry(const Directory& directory, const Directory::Object& object,
                     std::string& bytes);
// nullopt if it is malformed.
std::optional<HintEntry> DecodeHintEntry(SegmentNumber segment, Decoder& in);
// False if the entry does not go on from the earlier segments. It is wrong then, or its object was
// removed and written anew: only the segment itself tells which.
bool MayApply(const HintEntry& entry, const Directory& directory);
// `directory` is the state after the earlier segments. Changes it as a replay of the segment's
// records would. Returns what MayApply would.
[[nodiscard]] bool ApplyHintEntry(const HintEntry& entry, Directory& directory);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_HINT_ENTRY_H_
