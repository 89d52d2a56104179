// The bytes of a hint file. A hint belongs to the segment in one slot, and contains what a replay
// of that segment results in. storage/FORMAT.md has the byte map.
//
// A hint only saves time. It names the exact use of its slot. Each of its blocks repeats this and
// has a checksum. If anything does not match, the whole hint is ignored.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_HINT_FORMAT_H_
#define PAXOSSTORE_STORAGE_ENTRIES_HINT_FORMAT_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/codec.h"
#include "storage/entries/directory.h"
#include "storage/log/entry_codec.h"
#include "storage/log/format.h"

namespace paxosstore::storage {

inline constexpr uint32_t kHintVersion = 1;
inline constexpr uint32_t kHintHeaderBytes = 96;
inline constexpr uint32_t kHintBlockHeaderBytes = 24;
// From this data format on, the entries of a hint have fingerprints.
inline constexpr uint32_t kDataFormatOfFingerprints = 15;

struct HintHeader {
  // The use of the slot that this hint describes.
  LogMark mark;
  uint64_t slot = 0;
  SegmentNumber segment;
  Sequence first, last;
  Incarnation first_incarnation, last_incarnation;  // of its first and last group
  uint32_t last_group = 0;                          // its offset
  uint32_t end = 0;                                 // of the last group
  // What else recovery needs from the segment.
  SegmentNumber oldest;
  // About the rest of the file.
  Incarnation writer;
  uint32_t blocks = 0;
  uint32_t objects = 0;
  friend bool operator==(const HintHeader&, const HintHeader&) = default;
};

std::string EncodeHintHeader(const HintHeader& header);
// nullopt unless `bytes` begins with a whole, sound header of this version.
std::optional<HintHeader> DecodeHintHeader(std::string_view bytes);

// Identifies a block of a hint, and which writing of the hint it belongs to.
struct HintBlockId {
  SegmentNumber segment;
  Incarnation writer;
  uint32_t index = 0;
};
// Fills in the block's header, in the first kHintBlockHeaderBytes of `block`.
void SealHintBlock(const HintBlockId& id, std::string& block);
// Removes the first block from `*bytes` and returns its payload; nullopt if it is damaged or
// another block.
std::optional<std::string_view> TakeHintBlock(const HintBlockId& id, std::string_view* bytes);

// The part of a hint about one object: its state after the segment, if the segment changes it, and
// the effect of the segment on the earlier entries that are kept.
struct HintEntry {
  StateRecord state;  // names its values by place; views into the decoded bytes
  Location newest;    // segment 0: only `kept` is set
  // Drops everything that was kept before the segment, and the newest entry too.
  bool dropped_earlier = false;
  std::vector<KeptEntry> kept;
  uint64_t fingerprint = 0;  // This is 0 if the entry has none.
};

// `directory` is the result of replaying only this segment, or has the same state for `object`.
void EncodeHintEntry(const Directory& directory, const Directory::Object& object,
                     uint32_t data_format, std::string& bytes);
// Reads one entry of the hint for `segment`. Returns nullopt if the entry is malformed.
std::optional<HintEntry> DecodeHintEntry(SegmentNumber segment, Decoder& in);
// Returns true if `entry` would have a fingerprint, had it been written in the newest data format.
bool LacksFingerprint(const HintEntry& entry);
// Returns true if `entry` continues its object's state in `directory`. Otherwise the hint is wrong,
// or the object was removed and written again; only a replay of the segment can tell which.
bool MayApply(const HintEntry& entry, const Directory& directory);
// Applies `entry` to `directory`, which holds the state after all earlier segments, with the same
// effect as a replay of the object's records. Returns false if MayApply rejects the entry.
[[nodiscard]] bool ApplyHintEntry(const HintEntry& entry, Directory& directory);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_HINT_FORMAT_H_
