// Hint files: the content of a closed segment's records without the values. A hint only saves time:
// if it is missing or damaged, a start reads the segment.
#ifndef PAXOSSTORE_STORAGE_BITCASK_HINT_H_
#define PAXOSSTORE_STORAGE_BITCASK_HINT_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/threshold.h"
#include "storage/bitcask/segment_scan.h"

namespace paxosstore::storage::bitcask {

// "bitcask-hint-000017" belongs to segment 17.
inline constexpr std::string_view kHintKind = "hint-";

// A hint file consists of blocks. The first contains this header, the others the entries.
inline constexpr auto kHintBlockBytes = THRESHOLD(kBitcaskHintBytes, uint64_t{128} << 10);
struct HintHeader {
  SegmentNumber segment;
  uint64_t end = 0;    // end of the segment's last group
  uint64_t bytes = 0;  // size of all entries
};
std::string EncodeHintHeader(const HintHeader& header);
// `at` is the block's offset in the file.
std::string EncodeHintBlock(SegmentNumber segment, uint64_t at, std::string_view payload);

// Calls `tell` for each record in the hint file of `segment`. If anything in the file is wrong,
// returns nullopt without calling it.
std::optional<HintHeader> ReadHint(std::string_view file, SegmentNumber segment,
                                   TellHintEntry tell);

}  // namespace paxosstore::storage::bitcask

#endif  // PAXOSSTORE_STORAGE_BITCASK_HINT_H_
